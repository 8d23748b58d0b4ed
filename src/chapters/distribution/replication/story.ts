// The buttons, message labels and narration of the replication drawing, which follows the latest write.

import { FIRST_CLIENT, majority } from '../../../kit/engine.ts';
import type { ActionButton } from '../../../kit/play/scenario.ts';
import type { StepDraft } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/text/format.ts';
import { letterOf, lettersText } from '../../../kit/text/nodes.ts';
import { ms } from '../../../kit/text/time.ts';
import type { RaftAction, Timed } from '../../../systems/raft/actions.ts';
import type { Labeler } from '../../../systems/raft/draw/view.ts';
import { withEnding } from '../../../systems/raft/ending.ts';
import {
  eventSteps,
  narrateRaft,
  outcomeCode,
  type RaftPassage,
} from '../../../systems/raft/narrate.ts';
import type { OperationView } from '../../../systems/raft/projection/clients.ts';
import type { LogEntry } from '../../../systems/raft/projection/log.ts';
import type { NodeView } from '../../../systems/raft/projection/node.ts';
import {
  type CommandView,
  leadersOf,
  type RaftState,
} from '../../../systems/raft/projection/state.ts';
import { confirmedBy, confirmsEntries, restartButton } from '../../../systems/raft/scene.ts';
import { partsOf, situationOf } from '../../../systems/raft/situation.ts';

export interface Write {
  /** For example, `x = 3`. */
  readonly text: string;
  readonly operation: OperationView;
  /** The entries that leaders have appended for it. A retry adds another. */
  readonly entries: readonly CommandView[];
  /** The servers whose copies the leader has counted. An acknowledged write outlasts that count. */
  readonly confirmed: readonly number[];
}

export function latestWrite(state: RaftState): Write | undefined {
  const operation = state.operations.findLast(({ call }) => call === 'put');
  if (!operation) return undefined;
  const { key, value, client, request } = operation;
  const entries = state.commands.filter((one) =>
    one.isApplied
      ? one.client === client && one.request === request
      : one.call.endsWith(`"${value}"`),
  );
  const [leader] = leadersOf(state);
  const held = leader && entryOn(leader, { entries });
  const counted = held ? confirmedBy(leader, held.index) : [];
  const isForgotten = operation.outcome === 'ok' && counted.length < majority(state.nodes.length);
  const confirmed = isForgotten
    ? state.nodes.filter((node) => copyOn(node, { entries }) === 'durable').map(({ id }) => id)
    : counted;
  return { text: `${key} = ${value}`, operation, entries, confirmed };
}

type Entries = Pick<Write, 'entries'> | undefined;

/** Returns the first entry of a server's log that holds the write. */
export function entryOn({ log }: NodeView, write: Entries): LogEntry | undefined {
  return log.entries.find(({ index, term }) =>
    write?.entries.some((one) => one.index === index && one.term === term),
  );
}

/** Returns the state of a server's copy of the write. */
export function copyOn(node: NodeView, write: Entries): 'none' | 'volatile' | 'durable' {
  const entry = entryOn(node, write);
  if (entry?.persisted) return 'durable';
  return entry && node.machine !== 'down' ? 'volatile' : 'none';
}

export const labelOf: Labeler = (message, state) => {
  // A follower can confirm an entry twice at once, and the two labels would cover each other.
  const first = state.network.messages.find(
    (one) => one.from === message.from && one.fate === 'flying' && confirmsEntries(one, state),
  );
  if (message === first) return 'stored';
  if (message.name === 'reply') return message.note.endsWith('ok') ? 'OK' : 'retry';
  if (message.name !== 'request' && message.name !== 'append') return undefined;
  const write = latestWrite(state);
  if (message.name === 'request') return message.note.replace(/^put |"/g, '');
  const last = Number(/(\d+), commit/.exec(message.note)?.[1]);
  return write?.entries.some(({ index }) => index === last) ? write.text : 'entry';
};

/** A write that stops at its acknowledgment, so that the figure rests on the copies it needed. */
export function put(value: string, forTicks = ms(200)): RaftAction {
  return {
    do: 'put',
    client: FIRST_CLIENT,
    key: 'x',
    value,
    stopsAtResponse: true,
    forTicks,
  };
}

/** Brief, so that the reader can crash several followers during one write. */
const CRASH_TICKS = ms(50);
/** No unsynced data survives, so the drawing knows what a crashed server's disk holds. */
export const crash = (node: number) =>
  ({ do: 'crash', node, survive: 'nothing', forTicks: CRASH_TICKS }) as const;

/** Longer than a write takes on the other disks, but shorter than an election timeout. */
const SLOW_SYNC_TICKS = ms(60);
export const slowDisk = (node: number) =>
  ({ do: 'disk', node, fault: 'slow', syncTicks: SLOW_SYNC_TICKS }) as const;

/** Enough for an election, or for a restarted server to catch up. */
const SETTLE_TICKS = ms(600);
/** Enough for the client to time out on crashed servers, and to find a new leader. */
const SEARCH_TICKS = ms(3000);

/** Returns the actions on one server. */
export function serverButtons(state: RaftState, node: number): ActionButton<RaftAction>[] {
  const name = letterOf(node);
  const { machine, role, diskSlowTicks } = state.nodes[node - 1] as NodeView;
  const upCount = state.nodes.filter((one) => one.machine === 'up').length;
  const keepsQuorum = upCount + (machine === 'down' ? 1 : -1) >= majority(state.nodes.length);
  const isWaiting = state.operations.some(({ outcome }) => outcome === 'open');
  const briefTicks = machine === 'down' || role === 'leader' ? SETTLE_TICKS : CRASH_TICKS;
  const timing: Timed =
    isWaiting && keepsQuorum
      ? { until: 'answered', forTicks: SEARCH_TICKS }
      : { forTicks: briefTicks };
  if (machine === 'down')
    return [{ label: `Restart ${name}`, action: { do: 'restart', node, ...timing } }];
  return [
    { label: `Crash ${name}`, action: { ...crash(node), ...timing }, kind: 'fault' },
    diskSlowTicks > 0
      ? { label: 'Repair its disk', action: { do: 'disk', node, fault: 'well' } }
      : { label: 'Slow its disk', action: slowDisk(node), kind: 'fault' },
  ];
}

export function buttonsOf(state: RaftState): ActionButton<RaftAction>[] {
  const { nodes, operations } = state;
  const victim = nodes.findLast(({ role, machine }) => role !== 'leader' && machine === 'up');
  const isWaiting = operations.some(({ outcome }) => outcome === 'open');
  const hasQuorum =
    nodes.filter(({ machine }) => machine === 'up').length >= majority(nodes.length);
  const isStalled = isWaiting && !hasQuorum;
  const hasFailedOver = hasQuorum && state.terms.length > 1;
  const restart = { ...restartButton(state, SETTLE_TICKS), isSuggested: isStalled };
  return [
    {
      action: put(String(operations.length + 1), hasFailedOver ? SEARCH_TICKS : undefined),
      unavailable: isStalled ? 'The client is still waiting for its previous write.' : undefined,
    },
    {
      label: 'Crash a follower',
      action: crash(victim?.id ?? 0),
      kind: 'fault',
      isSuggested: hasQuorum && operations.length === 1 && !isWaiting,
      unavailable: victim ? undefined : 'All followers are down.',
    },
    ...(restart.unavailable ? [] : [restart]),
  ];
}

export function narrate(passage: RaftPassage): StepDraft[] {
  const { action, before, after } = passage;
  const write = latestWrite(after);
  const earlier = latestWrite(before)?.operation;
  const wasDone = earlier?.request === write?.operation.request && earlier?.outcome !== 'open';
  if (!write || wasDone || action.do === 'tell') return narrateRaft(passage);
  // The starts of an election would displace the retry.
  const omitted = ['client.return', 'candidate', 'rival', 'split'];
  const steps =
    writeSteps(passage, write) ?? eventSteps(passage, ({ topic }) => !omitted.includes(topic));
  const isApplied = steps.at(-1)?.name === 'Commit' && write.operation.outcome === 'ok';
  const phrase = isApplied ? 'The leader applies it, and responds' : undefined;
  const result =
    retryResultOf(after, write) ?? resultOf(after, write, slowCopiesOf(passage, write));
  const code = resultCode(passage, write);
  return withEnding(passage, [...steps, { name: 'Result', phrase, code, ...result }]);
}

/** Returns the servers with slow disks that the commit of the write had to count. */
function slowCopiesOf(passage: RaftPassage, { entries }: Write): number[] {
  const index = entries[0]?.index ?? Infinity;
  const commit = passage.find('raft.commit', ({ event }) => event.index >= index);
  const state = commit && passage.stateAfter(commit);
  const confirmed = (state && latestWrite(state)?.confirmed) ?? [];
  return confirmed.filter((id) => (state?.nodes[id - 1]?.diskSlowTicks ?? 0) > 0);
}

function resultCode(passage: RaftPassage, write: Write): StepDraft['code'] {
  const { operation, entries } = write;
  if (operation.outcome !== 'open') return outcomeCode(passage, operation);
  const { nodes } = passage.after;
  const copies = nodes.filter((node) => copyOn(node, write) === 'durable').length;
  const leader = leadersOf(passage.after)[0]?.id;
  const counted = passage.find(
    'raft.persisted',
    ({ node, event }) => node === leader && event.lastIndex === entries.at(-1)?.index,
  );
  return counted && copies < majority(nodes.length) ? 'minority' : 'summary';
}

/** Follows a write from the client to its commit, if it went straight to the leader. */
function writeSteps(passage: RaftPassage, write: Write): StepDraft[] | undefined {
  const { text, operation } = write;
  const [entry] = write.entries;
  const appended = passage.find('raft.append', ({ event }) => event.firstIndex === entry?.index);
  const isOnly = passage.all('client.invoke').length === 1 && operation.attempts.length === 1;
  if (passage.action.do !== 'put' || !appended || !isOnly) return undefined;
  const leader = letterOf(appended.node);
  const commit = passage.find(
    'raft.commit',
    ({ event }) => event.index >= appended.event.firstIndex,
  );
  const confirmed = (commit && latestWrite(passage.stateAfter(commit))?.confirmed) ?? [];
  const { nodes } = passage.after;
  const copies = passage
    .all('raft.append')
    .filter(({ index, event }) => index > appended.index && event.firstIndex === entry?.index);
  // The code is shown on a follower that the drawing shows as still waiting for its disk, if any.
  const drawn = commit ? passage.stateAfter(commit).nodes : nodes;
  const waiting = drawn.find(
    (node) => node.id !== appended.node && copyOn(node, write) === 'volatile',
  );
  const copied = copies.find(({ node }) => node === waiting?.id) ?? copies[0];
  const steps: StepDraft[] = [
    {
      caption: [
        'The client sends ',
        { code: text },
        ` to the leader, ${leader}, which appends it to its log.`,
      ],
      name: 'Send',
      phrase: 'The write goes to the leader',
      at: appended,
      motionMs: 2000,
      code: appended,
      focus: partsOf([appended.node]),
    },
    {
      caption: `${leader} sends the entry to its followers. Each one confirms it only when it is on disk.`,
      name: 'Copy',
      phrase: copied
        ? 'Each follower stores it, and then confirms'
        : `${leader} tries to reach its followers`,
      at: commit?.index ?? passage.end,
      motionMs: 4500,
      code: copied ? { name: 'confirm', at: copied } : appended,
      focus: partsOf(nodes.map(({ id }) => id).filter((id) => id !== appended.node)),
    },
  ];
  if (confirmed.length === 0) return steps;
  const caption = `${lettersText(confirmed)} have the entry on disk. That is a majority, so the write is `;
  return [
    ...steps,
    {
      caption: [caption, { concept: 'committed' }, '.'],
      name: 'Commit',
      phrase: 'A majority commits the write',
      at: commit,
      focus: ['tally', ...partsOf(confirmed)],
    },
  ];
}

/** Tells how a write was acknowledged, if its client had to find the winner of a later election. */
function retryResultOf(state: RaftState, { operation, entries }: Write): StepDraft | undefined {
  const { outcome, attempts } = operation;
  const won = state.terms.findLast(({ leader }) => leader === attempts.at(-1)?.to);
  if (outcome !== 'ok' || attempts.length === 1 || !won || won.term === 1) return undefined;
  const detail = entries.some(({ duplicate }) => duplicate)
    ? '. It already had the write, and applies it only once'
    : ' now that a majority has it';
  const caption = `The client had to retry. ${letterOf(won.leader)} won the election for term ${won.term}, and acknowledges the write${detail}.`;
  return { caption, focus: partsOf([FIRST_CLIENT, won.leader]) };
}

function resultOf(state: RaftState, write: Write, slow: readonly number[]): StepDraft {
  const { text, operation } = write;
  const needed = majority(state.nodes.length);
  const stored = state.nodes.filter((node) => copyOn(node, write) === 'durable');
  const missing = state.nodes.filter((node) => !stored.includes(node));
  const focus = partsOf([FIRST_CLIENT]);
  const code = { code: text };
  if (operation.outcome === 'ok' && slow.length > 0) {
    const caption = `The client gets its acknowledgment, but late: the majority included ${lettersText(slow)}, so the write waited for a slow disk.`;
    return { caption, focus: partsOf([FIRST_CLIENT, ...slow]) };
  }
  if (operation.outcome === 'ok') {
    const names = lettersText(missing.map(({ id }) => id));
    const isSlow = missing.some(({ machine }) => machine !== 'down');
    const early = missing.length > 0 ? ` without ${isSlow ? 'waiting for ' : ''}${names}` : '';
    return {
      caption: `The client gets its acknowledgment${early}. With ${stored.length} copies on disk, the write survives losing any two disks.`,
      focus,
    };
  }
  if (operation.outcome !== 'open')
    return { caption: ['The client gave up on ', code, ' without an acknowledgment.'], focus };
  if (leadersOf(state).length === 0) return situationOf(state);
  const reason =
    stored.length < needed
      ? ` and needs ${needed}, so the client gets no acknowledgment yet`
      : ', but the acknowledgment hasn’t reached the client yet';
  const caption = [code, ` is on ${plural(stored.length, 'disk')}${reason}.`];
  return { caption, focus: [...focus, 'tally'] };
}
