// Replays a winning run with the safeguard on, and finds the moment at which it saves the bank.

import type { Safeguard } from '../../kit/engine.ts';
import type { Challenge } from './challenges.ts';
import { BOB, CHECK, laptopOf, type Move, nameOf, partOf, REPAIR, transferOf } from './moves.ts';
import { Rehearsal } from './rehearsal.ts';
import { type BankScenario, bankScenario } from './scenario.ts';
import { type BankState, holdersOf, isDeposed, needsRepair, projectBank } from './state.ts';
import { type Entry, narrateMove } from './story.ts';

export interface Replay {
  /** Its script is the moves, and its poster is the event in which the safeguard first acts. */
  readonly scenario: BankScenario;
  /** The result of the last check. Undefined if the bank can no longer serve one. */
  readonly balances: readonly number[] | undefined;
  /** Set if the faults had to be repaired before that check could finish. */
  readonly wasRepaired: boolean;
}

/** Returns a sentence if the safeguard acts in this event. */
type Rescue = (entry: Entry, before: BankState) => string | undefined;

const RESCUES: Readonly<Record<Safeguard, Rescue>> = {
  'conflict detection': ({ event, node }) =>
    event.type === 'bank.decision' && !event.isConfirmed
      ? `Bob’s balance changed after it was read, so ${nameOf(node)} aborts ${transferOf(event.payer)}. The laptop will read the new balance and try again.`
      : undefined,
  sync: ({ event, node }, { logs, moves }) => {
    const last = logs[node]?.findLast(({ storage }) => storage === 'durable');
    const lostPower = moves.some(
      (move) => move.do === 'blackout' || (move.do === 'unplug' && move.node === node),
    );
    return event.type === 'node.start' && last && lostPower
      ? `${nameOf(node)} restarts and finds ${transferOf(last.payer)} on its disk, because it synced its log before it acknowledged the transfer.`
      : undefined;
  },
  majority: ({ event, node }) =>
    event.type === 'bank.decision' && event.isConfirmed
      ? `${nameOf(node)} confirms ${transferOf(event.payer)} only now that a majority has it on disk, so it survives the loss or isolation of any one coordinator.`
      : undefined,
  deduplication: ({ event, node }, state) =>
    event.type === 'bank.decision' &&
    holdersOf(state, event.attempt).filter((holder) => holder === node).length > 1
      ? `${nameOf(node)} recognizes the retry by its session and sequence number, and repeats its decision without moving ${transferOf(event.payer)} again.`
      : undefined,
  'leadership check': ({ event }, state) =>
    event.type === 'net.deliver' && event.from === laptopOf(BOB) && isDeposed(state, event.to)
      ? `Bob asks ${nameOf(event.to)}, which must first hear from a majority that it is still the leader. It cannot, so it gives Bob no old balance.`
      : undefined,
  checksums: ({ event, node }, { stores }) =>
    event.type === 'node.start' && stores[node]?.some(({ isFlipped }) => isFlipped)
      ? `${nameOf(node)} reads its disk, and the damaged record does not match its checksum. ${nameOf(node)} rejects the record instead of serving it.`
      : undefined,
};

export function replayOf({ id, safeguard, name }: Challenge, moves: readonly Move[]): Replay {
  const rehearsal = new Rehearsal(undefined);
  rehearsal.run(...moves);
  let balances = finalBalances(rehearsal);
  const wasRepaired = balances === undefined && needsRepair(rehearsal.state);
  if (wasRepaired) rehearsal.run(REPAIR);
  balances ??= finalBalances(rehearsal) ?? finalBalances(rehearsal);

  const plain = bankScenario(`keep-${id}`, undefined, `The same moves, with ${name} on.`);
  const rescue = RESCUES[safeguard];
  const scenario: BankScenario = {
    ...plain,
    script: rehearsal.state.moves,
    narrate(passage) {
      const sentenceAt = (entry: Entry) => rescue(entry, passage.stateBefore(entry));
      const at = passage.entries.find(sentenceAt);
      const step = at && { at, caption: sentenceAt(at) ?? '', focus: partOf(subjectOf(at)) };
      return narrateMove(passage, step);
    },
    poster(entries) {
      let state = plain.initial;
      for (const entry of entries) {
        if (rescue(entry, state)) return entry.index + 1;
        state = projectBank(state, entry);
      }
      return entries.length;
    },
  };
  return { scenario, balances, wasRepaired };
}

/**
 * Lets the requests finish, and returns the result of a check that ends after all of them. With
 * other timing, the reader's own check may time out or end before a payment, and is then repeated.
 */
function finalBalances(rehearsal: Rehearsal): readonly number[] | undefined {
  const lastResult = () =>
    rehearsal.state.requests.toSorted((a, b) => (a.endedAt ?? 0) - (b.endedAt ?? 0)).at(-1)
      ?.balances;
  rehearsal.finish();
  if (!rehearsal.isBusy && lastResult() === undefined) rehearsal.run(CHECK);
  return rehearsal.isBusy ? undefined : lastResult();
}

function subjectOf({ event, node }: Entry): number {
  return event.type === 'net.deliver' ? event.to : node;
}
