// The sentences of the opening commit figure.

import type { Recorded } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import {
  keySteps,
  type Passage,
  type StepDraft,
  type StepDrafts,
} from '../../../kit/play/steps.ts';
import { letterOf, lettersText } from '../../../kit/text/nodes.ts';
import { sentence } from '../../../kit/text/sentence.ts';
import { crashCaption, isDown } from '../../../systems/database/outage.ts';
import type { DatabaseState } from '../../../systems/database/state.ts';
import { auditedTotal, commitVersion, outageCause, PAYER } from './bank.ts';
import type { CrashState } from './crash-projection.ts';
import { hasEntry, type StepName, type TransferStep } from './recorder.ts';

type CrashPassage = Passage<unknown, CrashState, TransferStep>;

/** The time that a coin takes to cross a cable, and the time for which a phrase is shown. */
const HOP_MS = 1_000;
const PHRASE_MS = 2_000;

export function narrate(passage: CrashPassage): StepDrafts {
  const last = passage.entries.at(-1);
  if (last === undefined) return [];
  const drafts = keySteps(passage, (entry) => keyStep(passage, entry));
  if (drafts.at(-1)?.at !== last)
    drafts.push({ caption: passage.describe(last), at: last, focus: 'total' });
  let first = passage.first;
  return drafts.map((draft) => {
    const { index } = draft.at as Recorded<TransferStep>;
    const played = passage.slice(first, index + 1);
    const legs = played.entries;
    first = index + 1;
    const [name, phrase] = phaseOf(played);
    if (name === 'Result' && legs.length === 1) return { ...draft, name };
    return { ...draft, name, phrase, legs, motionMs: Math.max(legs.length * HOP_MS, PHRASE_MS) };
  });
}

/** Crashes can come in any order, so a step's name and phrase follow from the events that it plays. */
function phaseOf(played: CrashPassage): readonly [name: string, phrase: string] {
  const { type, node } = (played.entries.at(-1) as Recorded<TransferStep>).event;
  const who = node === PAYER ? 'The client' : letterOf(node);
  const has = (name: StepName) => played.find(`transfer.${name}`) !== undefined;
  const phases: Partial<Record<typeof type, readonly [string, string]>> = {
    'transfer.request': ['Request', 'The client sends both new balances'],
    'transfer.replicate': [
      'Replicate',
      has('request') ? 'The client tries again' : 'One entry carries both balances',
    ],
    'transfer.crash': ['Crash', `${who} ${has('replicate') ? 'sends the entry, and ' : ''}crashes`],
    'transfer.restart': ['Restart', `${who} restarts from its disk`],
    'transfer.commit': [
      'Commit',
      has('elected')
        ? 'The others hold an election, and continue'
        : 'The entry needs copies on a majority',
    ],
    'transfer.applied': [
      'Apply',
      has('request')
        ? 'The client retries; the accounts catch up'
        : 'The committed entry goes to the accounts',
    ],
  };
  return phases[type] ?? ['Result', 'The servers that are up continue'];
}

function keyStep(
  passage: CrashPassage,
  entry: Recorded<TransferStep>,
): (StepDraft & { weight: number }) | undefined {
  const { type, node } = entry.event;
  const name = letterOf(node);
  const focus = node === PAYER ? 'client' : `node-${node}`;
  const neighbor = (offset: number) => passage.entries[entry.index - passage.first + offset];
  switch (type) {
    case 'transfer.request': {
      if (entry.index !== passage.first) return undefined;
      const text = `The client sends both new balances to the leader, ${name}.`;
      return { caption: text, focus: 'client', weight: 1, code: 'database.transfer' };
    }
    case 'transfer.crash':
    case 'transfer.restart': {
      const previous = neighbor(-1);
      const isMidway =
        previous?.event.type === 'transfer.replicate' && previous.event.node === node;
      const text = isMidway
        ? `${name} crashes just after sending both new balances to the followers.`
        : passage.describe(entry);
      const code = isMidway ? { name: 'lastSend', at: previous } : entry;
      return { caption: text, focus, weight: 4, code };
    }
    case 'transfer.replicate': {
      if (neighbor(1)?.event.type === 'transfer.crash') return undefined;
      const text = `The leader, ${name}, sends both new balances to the followers in one log entry.`;
      return { caption: text, focus, weight: 1 };
    }
    case 'transfer.commit': {
      const isNew = passage.entries.some(
        ({ event, index }) => event.type === 'transfer.elected' && index < entry.index,
      );
      const text = isNew
        ? `${name}, the newly elected leader, has the transfer’s log entry and finds no conflict, so the transfer commits.`
        : `Once a majority stores the entry, ${name} finds no conflict, so the transfer is committed.`;
      return { caption: text, focus: isNew ? focus : 'entry', weight: 3, code: 'validate' };
    }
    case 'transfer.applied': {
      const { database } = passage.after;
      const had = serversWithTransfer(passage.before.database);
      const [late, ...others] = serversWithTransfer(database).filter((one) => !had.includes(one));
      if (late !== undefined && others.length === 0) {
        const text = `${letterOf(late)} gets the entry from the log, and applies it.`;
        return { caption: text, focus: `node-${late}`, weight: 2 };
      }
      const up = database.storage.some(({ node }) => isDown(database, node)) ? ' that are up' : '';
      const text = `The storage servers${up} apply the entry to their accounts.`;
      return { caption: text, focus: 'accounts', weight: 2 };
    }
    default:
      return undefined;
  }
}

export const TRANSFER_EVENTS: Descriptions<TransferStep, CrashState> = {
  'transfer.ready': () =>
    'Ann’s account is on S1 and S2, and Bob’s is on S3 and S4. No server has both.',
  'transfer.request': ({ node }, { state }) => requestText(state, letterOf(node)),
  'transfer.replicate': ({ node }) =>
    `${letterOf(node)} writes the whole transfer as one log entry, and sends it to the followers.`,
  'transfer.stored': (_, { state }) => storedText(state),
  'transfer.commit': () =>
    sentence`A majority has the entry, so the transfer is ${{ concept: 'committed' }}. No crash can undo it now, although no balance has changed yet.`,
  'transfer.respond': ({ node }) =>
    `${letterOf(node)} tells the client that the transfer has committed.`,
  'transfer.deliver': () =>
    'Each storage server that is behind gets its half of the transfer from the log.',
  'transfer.applied': () => 'Every storage server that is up has applied the transfer.',
  'transfer.counted': (_, { state }) => countedText(state),
  'transfer.crash': ({ node }, { state }) =>
    node === PAYER
      ? 'The client crashes, but its request is already in flight and holds both new balances.'
      : crashCaption(node, state.database),
  'transfer.restart': ({ node }) =>
    `${letterOf(node)} restarts from its disk, and will get anything that it missed from the log.`,
  'transfer.elected': ({ node }) =>
    sentence`${letterOf(node)} wins an election and takes over as ${{ concept: 'leader' }}.`,
  'transfer.blocked': (_, { state }) =>
    `Clients have to wait, because ${outageCause(state.database) ?? 'the cluster is still recovering'}. No money is lost. Press a server that is off to restart it.`,
};

function requestText({ requests, database }: CrashState, leader: string): string {
  if (requests === 1)
    return `The client sends both new balances to the leader, ${leader}, in a single request.`;
  return commitVersion(database) === undefined
    ? `The client got no response, so it sends the same request again, to ${leader}.`
    : `The client got no response, so it retries. ${leader} will recognize the request, so Ann won’t pay twice.`;
}

function storedText({ database, entry }: CrashState): string {
  const holders = database.coordinators
    .filter(({ node }) => hasEntry(database, node, entry) && !isDown(database, node))
    .map(({ node }) => node);
  return holders.length === 1
    ? `Of the coordinators that are up, only ${lettersText(holders)} has the entry, which is not a majority.`
    : `The entry is now in the logs of ${lettersText(holders)}, so it doesn’t depend on a single server.`;
}

function serversWithTransfer(database: DatabaseState): number[] {
  const version = commitVersion(database) ?? Number.POSITIVE_INFINITY;
  return database.storage.filter(({ applied }) => applied >= version).map(({ node }) => node);
}

function countedText({ database, isClientDown }: CrashState): string {
  const total = `Another client reads a total of $${auditedTotal(database)}.`;
  if (commitVersion(database) === undefined)
    return `No money was lost, because neither account has changed. ${total}`;
  const current = serversWithTransfer(database);
  const missed = database.storage.map(({ node }) => node).filter((one) => !current.includes(one));
  if (missed.length > 0)
    return `${lettersText(missed)} missed the transfer, but the other replicas have it. ${total}`;
  return isClientDown
    ? `The transfer committed, although its client crashed. ${total}`
    : `No money was lost, because one log entry holds both new balances. ${total}`;
}
