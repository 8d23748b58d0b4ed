// Explains why a check found the correct balances although a safeguard is off. Each safeguard has
// its own explanation, which looks up in the run's journal how the reader's latest attempt ended.

import { type Recorded, type Safeguard, TICKS_PER_MS } from '../../kit/engine.ts';
import { STEPS_MAX, type StepDrafts } from '../../kit/play/steps.ts';
import { listText } from '../../kit/text/format.ts';
import { audit, hasEndedBefore, type Request } from './audit.ts';
import { type BankEvent, NETWORK_MS } from './bank.ts';
import type { Challenge } from './challenges.ts';
import { anomalyText } from './check-story.ts';
import { hasLoadedFlip } from './holdings.ts';
import {
  AMOUNTS,
  BOB,
  isFault,
  laptopOf,
  NODES,
  nameOf,
  ownerOf,
  partOf,
  SERVERS,
  transferOf,
} from './moves.ts';
import { type BankState, findingOf, hasMajority, holdersOf, isDown, leadersIn } from './state.ts';
import { type BankPassage, CHECKING, checksIn, type Entry } from './story.ts';

type EntryOf<T> = Recorded<Extract<BankEvent, { type: T }>>;

/** A clause that completes the verdict "The bank survived:" or another, and the machines that it is about. */
type Reason = readonly [text: string, nodes: readonly number[], verdict?: string];

/** A run up to a correct check. */
interface Attempt {
  readonly state: BankState;
  readonly check: Request;
  readonly stateBefore: (entry: Entry) => BankState;
}

/** The latest payment that was confirmed before the check. */
interface Payment {
  readonly payer: number;
  /** `Ann’s $30`. */
  readonly transfer: string;
  /** Its commits, including retries, and the confirmation that reached the payer. */
  readonly commits: readonly EntryOf<'bank.commit'>[];
  readonly confirmation: EntryOf<'bank.decision'>;
}

const namesOf = (nodes: readonly number[]): string => listText([...new Set(nodes)].map(nameOf));

/** Follows a check that does not win with the reason that it does not. */
export function withVerdict(
  { safeguard, anomaly: goal }: Challenge,
  passage: BankPassage,
  steps: StepDrafts,
): StepDrafts {
  const end = checksIn(passage).at(-1);
  const state = passage.after;
  const check = state.requests.find(({ endedAt }) => end && endedAt === end.index);
  if (check?.balances === undefined) return steps;
  const anomalies = audit(check, state.requests);
  if (anomalies.some(({ kind }) => kind === goal)) return steps;
  const finding = findingOf(state, check);
  if (finding) {
    const caption = `${anomalyText(finding)} That is an error, but the goal asks for a different one.`;
    const others = steps.filter((step) => !step || step.at !== end);
    return [...others, { caption, phrase: CHECKING, focus: partOf(laptopOf(BOB)), code: end }];
  }
  const attempt = { state, check, stateBefore: (entry: Entry) => passage.stateBefore(entry) };
  const [text, nodes, verdict = 'The bank survived'] = REASONS[safeguard](attempt);
  const reason = { caption: `${verdict}: ${text}.`, focus: nodes.map(partOf), code: 'summary' };
  return [...steps.filter(Boolean), { ...reason, motionMs: 0 }].slice(-STEPS_MAX);
}

const REASONS: Readonly<Record<Safeguard, (attempt: Attempt) => Reason>> = {
  'conflict detection': aboutPayment(noOverlap),
  sync: aboutPayment(keptInMemory),
  majority: aboutPayment(replicated),
  deduplication: aboutPayment(sentOnce),
  'leadership check': (attempt) => oldLeaderIsRight(attempt) ?? aboutPayment(noOldLeader)(attempt),
  checksums: flipUnread,
};

/** These errors all need a confirmed payment, so its absence is the first reason to consider. */
function aboutPayment(explain: (payment: Payment, attempt: Attempt) => Reason) {
  return (attempt: Attempt): Reason => {
    const { state, check } = attempt;
    const request = paymentsIn(state).at(-1);
    if (request === undefined)
      return ['no customer has paid yet, so there was no transfer to go wrong', NODES.clients];
    const { account: payer, beganAt, outcome } = request;
    const [transfer, laptop] = [transferOf(payer), laptopOf(payer)];
    // The payment may have gone wrong after the version that Bob read.
    if (!hasEndedBefore(request, check))
      return [
        `he started his check while ${transfer} was still in progress. ${outcome === 'pending' ? 'Continue until it ends, and check again' : 'It has now ended, so check again'}`,
        [laptop, laptopOf(BOB)],
        'Bob checked too early',
      ];
    const own = <T extends 'bank.commit' | 'bank.decision'>(type: T) =>
      entriesOf(state, type, beganAt).filter(({ event }) => (event as Payment).payer === payer);
    const confirmation = own('bank.decision').findLast(({ event }) => event.isConfirmed);
    if (outcome !== 'confirmed' || confirmation === undefined)
      return [
        `${nameOf(laptop)} gave up before it got a confirmation, so the bank has promised nothing about ${transfer}`,
        [laptop],
      ];
    return explain({ payer, transfer, commits: own('bank.commit'), confirmation }, attempt);
  };
}

function noOverlap({ payer, transfer, commits }: Payment, { state }: Attempt): Reason {
  const laptops = [laptopOf(payer)];
  if (paymentsIn(state).filter(({ outcome }) => outcome === 'confirmed').length === 1)
    return [
      `${transfer} was the only transfer, so nothing changed Bob’s balance between its read and its commit`,
      laptops,
    ];
  const [, written = 0] = commits.at(-1)?.event.writes.find(([account]) => account === BOB) ?? [];
  const read = written - (AMOUNTS.get(payer) ?? 0);
  return [
    `the transfers did not overlap. ${nameOf(laptopOf(payer))} read $${read} for Bob, which already included the earlier payment`,
    laptops,
  ];
}

function keptInMemory({ transfer, commits, confirmation }: Payment, attempt: Attempt): Reason {
  const { state, stateBefore } = attempt;
  const moves = entriesOf(state, 'bank.move', confirmation.index);
  const killed = moves.flatMap(({ event: { move } }) => (move.do === 'kill' ? [move.node] : []));
  const unplugged = moves.flatMap((entry) =>
    SERVERS.filter((node) => cutsPower(entry, node) && !isDown(stateBefore(entry), node)),
  );
  const powered = SERVERS.filter((node) => !unplugged.includes(node));
  if (killed.length > 0)
    return [
      `killing ${namesOf(killed)} did not cut its power, so the operating system still wrote ${transfer} to disk`,
      killed,
    ];
  if (unplugged.length === 0) {
    const earlier = entriesOf(state, 'bank.move', commits[0]?.index);
    return earlier.some((entry) => SERVERS.some((node) => cutsPower(entry, node)))
      ? [
          `the power failed before ${transfer} was confirmed, so the laptop was still trying, and succeeded afterward`,
          [confirmation.node],
        ]
      : [
          `no server has lost power since ${transfer} was confirmed, so the transfer is still in memory`,
          SERVERS,
        ];
  }
  const holders = powered.filter((node) => holds(state, node, confirmation.event.attempt));
  return holders.length > 0
    ? [`${namesOf(holders)} never lost power, and so kept ${transfer} in memory`, holders]
    : [
        `the servers did not all lose power at once, so one that restarted could copy ${transfer} from another`,
        SERVERS,
      ];
}

function replicated({ payer, transfer, commits, confirmation }: Payment, attempt: Attempt): Reason {
  const { state, stateBefore } = attempt;
  const { node: leader, index, timeTicks, event } = confirmation;
  const name = nameOf(leader);
  const copies = entriesOf(state, 'bank.log', commits[0]?.index).filter(
    (copy) =>
      copy.node !== leader && copy.event.transfers.some((one) => one.attempt === event.attempt),
  );
  const followers = copies.map(({ node }) => node).toSorted();
  const [fault] = faultsSince(state, index);
  const copiedAt = copies[0]?.index ?? index;
  if (copies.length > 0 && fault && fault.index > copiedAt) {
    const holders = holdersOf(stateBefore(fault), event.attempt).filter((node) => node !== leader);
    return [
      `${name} had already copied ${transfer} to ${namesOf(holders)} before the fault, so a new leader would have it too`,
      holders,
    ];
  }
  const isPrompt = (copies[0]?.timeTicks ?? Infinity) - timeTicks <= NETWORK_MS * TICKS_PER_MS;
  const hasCrashed = entriesOf(state, 'node.crash', index).some(
    (crash) => crash.node === leader && crash.index < copiedAt,
  );
  if (isPrompt && hasCrashed)
    return [
      `${name}’s copies of ${transfer} were already on the cables when ${name} went down, and they still reached ${namesOf(followers)}`,
      followers,
    ];
  if (!isPrompt)
    return [
      `no leader was elected without ${transfer}, so ${name} was able to copy it to the others later`,
      [leader],
    ];
  return commits.length > 1 && fault === undefined
    ? [
        `${ownerOf(payer)} had no confirmation when the fault came, so the laptop sent the transfer again, and ${name} copied it to ${namesOf(followers)}`,
        followers,
      ]
    : [
        `just after ${name} confirmed ${transfer}, its copies reached ${namesOf(followers)}, because nothing stopped them`,
        followers,
      ];
}

function sentOnce({ payer, commits, confirmation }: Payment, { state }: Attempt): Reason {
  const laptop = laptopOf(payer);
  if (commits.length > 1)
    return [
      `${nameOf(laptop)} retried, but its first commit had never taken effect, so only the retry moved money`,
      [laptop],
    ];
  const { endedAt = 0 } = paymentsIn(state).at(-1) ?? {};
  const [fault] = faultsSince(state, confirmation.index);
  return fault && fault.index < endedAt
    ? [
        `the confirmation was already on ${ownerOf(payer)}’s cable, and it still arrived, so the laptop had no reason to retry`,
        [laptop],
      ]
    : [
        `${nameOf(laptop)} received the confirmation of its first commit, so it had no reason to retry`,
        [laptop],
      ];
}

/** Explains a check that reached a leader without a majority. */
function oldLeaderIsRight({ state, check }: Attempt): Reason | undefined {
  const asked = state.contacts[laptopOf(BOB)] ?? 0;
  if (hasMajority(state, asked)) return undefined;
  const stuck = paymentsIn(state).findLast(
    (one) => one.outcome !== 'confirmed' || !hasEndedBefore(one, check),
  );
  const name = nameOf(asked);
  return stuck && state.contacts[laptopOf(stuck.account)] === asked
    ? [
        `Bob asked ${name}, but so did ${ownerOf(stuck.account)}. Without a majority, ${name} cannot confirm ${transferOf(stuck.account)}, so the old balance is still correct`,
        [asked, laptopOf(stuck.account)],
      ]
    : [
        `Bob asked ${name}, which has no majority, but no newer leader had confirmed a transfer, so ${name} was not out of date`,
        [asked],
      ];
}

function noOldLeader({ transfer }: Payment, { state }: Attempt): Reason {
  const asked = state.contacts[laptopOf(BOB)] ?? 0;
  const name = nameOf(asked);
  const rival = leadersIn(state).find((node) => node !== asked);
  if (rival !== undefined)
    return [
      `${nameOf(rival)} also acts as the leader, but Bob’s laptop asked ${name}, which has ${transfer}`,
      [asked],
    ];
  const { event, node = asked } =
    state.journal.findLast((one) => !one.event.type.startsWith('bank.')) ?? {};
  if (node === asked)
    return [
      `Bob asked ${name}, which is the only leader and has ${transfer}. No leader was out of date`,
      [asked],
    ];
  const cause =
    event?.type !== 'raft.role'
      ? 'went down, and a server that is down or restarted no longer leads'
      : event.reason === 'lost quorum'
        ? 'stepped down when its clock showed that the others had gone silent'
        : 'stepped down when it heard of the election over its cables';
  return [`${nameOf(node)} ${cause}. Bob asked the new leader, ${name}`, [node]];
}

function flipUnread({ state }: Attempt): Reason {
  const used = nameOf(state.replica);
  const flipped = NODES.storage.filter((node) => state.stores[node]?.some((one) => one.isFlipped));
  const node = flipped.find((one) => one === state.replica) ?? flipped[0];
  if (node === undefined) return [noFlipText(state), NODES.storage];
  const name = nameOf(node);
  if (isDown(state, node))
    return [
      `${name} has the wrong balance on its disk, but it is off, so Bob read from ${used}`,
      [node],
    ];
  return hasLoadedFlip(state.stores[node])
    ? [
        `${name} has a wrong balance in its memory, but Bob’s laptop can use either replica, and it used ${used}`,
        [node],
      ]
    : [
        `${name} has a wrong balance on its disk, but it serves reads from its memory, which is intact`,
        [node],
      ];
}

function noFlipText(state: BankState): string {
  if (!state.moves.some((move) => move.do === 'flip'))
    return 'no bit has been flipped, so both replicas are intact';
  return paymentsIn(state).length > 0
    ? 'a payment has written a newer record of the flipped balance, which replaces the damaged one'
    : 'the second flip restored the bit, so both replicas are intact';
}

/** Returns the journal's entries of one type that follow a position in the run. */
function entriesOf<T extends BankEvent['type']>(
  { journal }: BankState,
  type: T,
  after = 0,
): EntryOf<T>[] {
  return journal.filter(({ event, index }) => event.type === type && index > after) as EntryOf<T>[];
}

function faultsSince(state: BankState, index: number): EntryOf<'bank.move'>[] {
  return entriesOf(state, 'bank.move', index).filter(
    ({ event: { move } }) => isFault(move) && move.do !== 'repair' && move.do !== 'start',
  );
}

/** Returns the payments that could have moved money, in the order in which they ended. */
function paymentsIn({ requests }: BankState): Request[] {
  const endOf = ({ endedAt = Number.MAX_SAFE_INTEGER }: Request): number => endedAt;
  return requests
    .filter(({ account, outcome }) => account !== BOB && outcome !== 'declined')
    .sort((a, b) => endOf(a) - endOf(b));
}

function cutsPower({ event: { move } }: EntryOf<'bank.move'>, node: number): boolean {
  return move.do === 'blackout' || (move.do === 'unplug' && move.node === node);
}

/** True if a coordinator's log has a commit, or a storage server has the balances in memory. */
function holds(state: BankState, node: number, attempt: number): boolean {
  return NODES.storage.includes(node)
    ? state.stores[node]?.[BOB]?.inMemory !== undefined
    : holdersOf(state, attempt).includes(node);
}
