// Narrates a move in steps. The sentences describe the state of the run. Only the reason for a
// correct check (survival.ts) depends on the safeguard that is off.

import type { Recorded } from '../../kit/engine.ts';
import type { Descriptions } from '../../kit/events/description.ts';
import { keySteps, type Passage, type StepDraft, type StepDrafts } from '../../kit/play/steps.ts';
import { GLANCE_MS } from '../../kit/text/caption.ts';
import { listText } from '../../kit/text/format.ts';
import type { Request } from './audit.ts';
import type { BankEvent } from './bank.ts';
import { anomalyText, balancesText } from './check-story.ts';
import { faultText } from './fault-story.ts';
import {
  AMOUNTS,
  accountOf,
  BOB,
  isFault,
  laptopOf,
  MOVES,
  type Move,
  NODES,
  nameOf,
  ownerOf,
  partOf,
  transferOf,
} from './moves.ts';
import {
  type BankState,
  type Finding,
  findingOf,
  hasMajority,
  holdersOf,
  isDeposed,
  isDown,
  leaderFor,
  leadersIn,
  pendingRequest,
  reaches,
  serverIn,
} from './state.ts';

export type Entry = Recorded<BankEvent>;
export type BankPassage = Passage<Move, BankState, BankEvent>;
type OwnEvent = Extract<BankEvent, { type: `bank.${string}` }>;
type WeightedStep = StepDraft & { readonly weight: number };

/** A stage at which the clock may stop outweighs the other events of a move. */
const STAGE = 3;
/** The reader needs such an event's sentence to choose a move, so no phrase replaces it. */
const SETBACK = { weight: 2, motionMs: GLANCE_MS };
export const CHECKING = 'Bob checks the balances';

const namesOf = (nodes: readonly number[]): string => listText([...new Set(nodes)].map(nameOf));

/** The scenario describes `bank.open` with the opening of its challenge. */
export const BANK_EVENTS: Omit<Descriptions<OwnEvent, BankState>, 'bank.open'> = {
  'bank.move': ({ move }) => `Your move: ${MOVES.label(move)}.`,
  'bank.pause': () => 'The clock stops until your next move.',
  'bank.log': (_, { node }) => `The transfers in ${nameOf(node)}’s log change.`,
  'bank.balances': (_, { node }) => `The balances on ${nameOf(node)} change.`,
  'bank.commit'({ isRetry, to, writes }, { node }) {
    if (isRetry) return `${nameOf(node)} has had no response, so it sends the same commit again.`;
    const balances = writes.map(([account, value]) => `${ownerOf(account)} $${value}`);
    return `${nameOf(node)} has read two balances. Its commit is on the way to ${nameOf(to)}: set ${listText(balances)}.`;
  },
  'bank.decision': (event, { node, state }) => decisionText(event, node, state),
  'bank.drop'({ payer, isConfirmation }) {
    const laptop = nameOf(laptopOf(payer));
    return isConfirmation
      ? `The confirmation is lost, so ${laptop} cannot tell whether the transfer happened.`
      : `The commit from ${laptop} is lost before it reaches any log, so the laptop will send it again.`;
  },
};

/** @param special a step that replaces the ordinary step of its event, and is never omitted */
export function narrateMove(passage: BankPassage, special?: StepDraft): StepDrafts {
  const { action: move, before, after } = passage;
  const [first, ...repeats] = checksIn(passage);
  const stepAt = (entry: Entry): WeightedStep | undefined => {
    if (entry === special?.at) return { ...special, ...SETBACK, weight: STAGE + 1 };
    if (entry === first && repeats.length > 0) return missStep(passage.stateAfter(entry));
    return repeats.slice(0, -1).includes(entry) ? undefined : eventStep(entry, passage);
  };
  const steps = keySteps(passage, stepAt);
  if (isFault(move)) {
    const focus = 'node' in move ? partOf(move.node) : undefined;
    const caption = faultText(move, before, after);
    const firstEffect = (steps[0]?.at as Entry | undefined)?.index ?? passage.end;
    return [{ caption, focus, at: firstEffect, motionMs: 0, code: 'fault' }, ...steps];
  }
  // If the clock stopped at a stage, the step for that stage is the result.
  const isAtStage = passage.all('bank.pause').at(-1)?.event.isAtStage;
  return [...steps, !isAtStage && { ...statusStep(after), code: 'summary', phrase: 'Time passes' }];
}

/** Returns the events in which a check of the balances ends. */
export function checksIn(passage: BankPassage): Entry[] {
  return passage.all('transaction.end').filter(({ node }) => node === laptopOf(BOB));
}

/** The step for a check that Bob repeats. */
function missStep({ replica }: BankState): WeightedStep {
  const caption = `Bob’s laptop picks either replica, and it got ${nameOf(replica)}, which is intact. Bob checks again.`;
  return { ...SETBACK, weight: STAGE, caption, focus: partOf(replica) };
}

/** Returns the step for a notable event. */
function eventStep(entry: Entry, passage: BankPassage): WeightedStep | undefined {
  const caption = serverText(entry, passage);
  if (caption === undefined) return requestStep(entry, passage);
  const { event, node } = entry;
  const step = { ...SETBACK, caption, focus: partOf(node) };
  if (event.type !== 'raft.role') return step;
  const isElected = event.role === 'leader';
  if (isElected && missingText(node, passage.stateAfter(entry))) return { ...step, weight: 1 };
  const phrase = isElected
    ? 'An election needs a majority'
    : `${nameOf(node)} still acts as the leader`;
  return { weight: 1, caption, phrase, focus: step.focus };
}

function requestStep(entry: Entry, passage: BankPassage): WeightedStep | undefined {
  const { event, node } = entry;
  const described = (subject = node) => ({
    caption: passage.describe(entry),
    focus: partOf(subject),
  });
  const stage = (phrase: string) => ({ ...described(), weight: STAGE, phrase });
  switch (event.type) {
    case 'bank.commit':
      return event.isRetry ? undefined : stage(`${nameOf(node)} prepares its commit`);
    case 'bank.decision':
      return event.isConfirmed
        ? stage('The commit awaits the leader’s decision')
        : { ...described(), ...SETBACK };
    case 'bank.drop':
      return { ...described(laptopOf(event.payer)), ...SETBACK };
    case 'transaction.version': {
      const state = passage.stateAfter(entry);
      const coordinator = state.contacts[node] ?? 0;
      if (node !== laptopOf(BOB) || !isDeposed(state, coordinator)) return undefined;
      const caption = `Bob asks ${nameOf(coordinator)}, which does not know that it has been replaced. It sends him to the newest version that it knows.`;
      return { ...SETBACK, caption, focus: partOf(coordinator) };
    }
    case 'transaction.end': {
      if (event.outcome === 'conflict') return undefined;
      const caption = resultText(accountOf(node), passage.stateAfter(entry));
      const phrase = node === laptopOf(BOB) ? CHECKING : `${nameOf(node)} waits for a response`;
      return { weight: STAGE, caption, phrase, focus: partOf(node) };
    }
    default:
      return undefined;
  }
}

function serverText(entry: Entry, passage: BankPassage): string | undefined {
  const { event, node } = entry;
  const name = nameOf(node);
  switch (event.type) {
    case 'bank.log': {
      const had = passage.stateBefore(entry).logs[node] ?? [];
      const gone = had.find(
        ({ attempt }) => !event.transfers.some((one) => one.attempt === attempt),
      );
      if (gone === undefined || gone.storage === 'lost') return undefined;
      return `${name} deletes ${transferOf(gone.payer)} from its log, because the new leader’s log does not have it.`;
    }
    case 'raft.role':
      if (event.role === 'leader')
        return `${name} is elected leader.${missingText(node, passage.stateAfter(entry))}`;
      if (!leadersIn(passage.stateBefore(entry)).includes(node)) return undefined;
      return event.reason === 'lost quorum'
        ? `${name}’s clock shows that it has not heard from a majority for too long, so ${name} stops acting as the leader.`
        : `${name} hears of a newer election, and stops acting as the leader.`;
    case 'node.fail':
      return event.message.includes('log loss')
        ? `${name} shuts down, because its log lacks an entry that it had acknowledged to the leader.`
        : `${name} shuts down, because its log and the leader’s log disagree about which entries have been committed.`;
    case 'storage.corrupt':
      return event.reason.includes('the log has lost')
        ? `${name} has a transfer that the coordinators’ log has lost, so it stops serving balances.`
        : `${name} finds that its store is damaged, and stops serving it.`;
    case 'storage.trimmed':
      return `${name} has lost writes that the log no longer holds, so it discards its balances.`;
    default:
      return undefined;
  }
}

function decisionText(
  { payer, attempt, isConfirmed }: Extract<BankEvent, { type: 'bank.decision' }>,
  node: number,
  state: BankState,
): string {
  const [name, transfer] = [nameOf(node), transferOf(payer)];
  const holders = holdersOf(state, attempt);
  const isFormer = (holder: number): boolean =>
    serverIn(state, holder).term < serverIn(state, node).term;
  const isRetry = holders.filter((holder) => holder === node).length > 1;
  if (!isConfirmed)
    return isRetry
      ? `Leader ${name} treats the retry as a new commit, which conflicts with the first. The laptop runs the whole transfer again.`
      : `Leader ${name} aborts ${transfer}, because a balance that it read has changed. The laptop runs the transfer again.`;
  if (isRetry)
    return `Leader ${name} receives ${transfer} a second time, and sends a confirmation.`;
  // A former leader may have its own copy, which this confirmation does not rely on.
  const replicas = holders.filter((holder) => holder === node || !isFormer(holder));
  const disks = replicas.filter((holder) =>
    state.logs[holder]?.some((one) => one.attempt === attempt && one.storage === 'durable'),
  );
  const place =
    disks.length === 0
      ? `in memory on ${namesOf(replicas)}, but on no disk`
      : `on disk on ${namesOf(disks)}${disks.length === 1 ? ' only' : ''}`;
  return `Leader ${name} confirms ${transfer}, which is ${place}. The confirmation is on the way.`;
}

/** Names a confirmed transfer that a new leader lacks, if another coordinator's log shows one. */
export function missingText(leader: number, state: BankState): string {
  const lacked = Object.values(state.logs)
    .flat()
    .find(({ attempt, isVoid }) => !isVoid && !holdersOf(state, attempt).includes(leader));
  return lacked ? ` Its log does not have ${transferOf(lacked.payer)}.` : '';
}

function resultText(account: number, state: BankState): string {
  const request = state.requests.findLast((one) => one.account === account);
  const owner = ownerOf(account);
  if (request?.balances !== undefined) return checkText(request, state);
  if (request?.outcome === 'confirmed')
    return `${owner} sees the confirmation. The bank has now promised that Bob has the $${AMOUNTS.get(account)}.`;
  if (request?.outcome === 'declined')
    return `${owner} does not have enough money for this transfer. Start over to refill the accounts.`;
  return request?.outcome === 'unknown'
    ? `${owner}’s laptop gives up, without knowing whether the transfer happened. The bank has promised nothing.`
    : `${owner}’s laptop gives up after ten seconds without a response.`;
}

function checkText(check: Request, state: BankState): string {
  const { balances = [] } = check;
  const { replica } = state;
  const finding = findingOf(state, check);
  if (finding?.isStale) return staleText(finding, state);
  const verdict = finding ? anomalyText(finding) : 'That result is correct.';
  return `Bob reads ${balancesText(balances) || 'no accounts'} from ${nameOf(replica)}. ${verdict}`;
}

function staleText(
  { anomaly, balances }: Finding,
  { stores, replica, contacts }: BankState,
): string {
  const read = balances[BOB] ?? 0;
  const newest = stores[replica]?.[BOB]?.inMemory ?? 0;
  const leader = `the old leader, ${nameOf(contacts[laptopOf(BOB)] ?? 0)},`;
  const cause =
    newest > read
      ? `${nameOf(replica)} has $${newest}, but ${leader} told him to read an earlier version`
      : `The $${anomaly.amount} is safe in the newer log, but ${leader} is behind that log, and so is ${nameOf(replica)}`;
  return `Bob reads an old balance, $${read}. ${cause}.`;
}

/** Explains why a request is still pending after a whole turn. */
function statusStep(state: BankState): StepDraft {
  const account = [...AMOUNTS.keys(), BOB].find((one) => pendingRequest(state, one));
  if (account === undefined)
    return {
      caption: 'No request is in progress. Make a payment, break something or check the balances.',
    };
  const laptop = laptopOf(account);
  return {
    caption: `${nameOf(laptop)} is still waiting. ${obstacleText(laptop, state)}`,
    focus: partOf(laptop),
  };
}

function obstacleText(laptop: number, state: BankState): string {
  const leader = leaderFor(state, laptop);
  if (NODES.coordinators.filter((node) => !isDown(state, node)).length < 2)
    return 'Fewer than two coordinators are running, so there can be no leader.';
  if (leader === undefined)
    return 'There is no leader, and an election needs two connected coordinators.';
  if (!reaches(state, laptop, leader))
    return `It keeps retrying, but its cable to the leader, ${nameOf(leader)}, is cut.`;
  if (!hasMajority(state, leader))
    return `It keeps asking ${nameOf(leader)}, which still responds as the leader but cannot commit without a majority.`;
  const isServing = (node: number): boolean =>
    reaches(state, leader, node) && state.stores[node]?.[BOB]?.inMemory !== undefined;
  return NODES.storage.some(isServing)
    ? 'Continue to give it more time.'
    : 'No storage server that can serve the balances is connected to the leader.';
}
