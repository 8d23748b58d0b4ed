// The scenario of a challenge, for the ordinary figure player.

import { DATABASE_BEHAVIOR_VERSION, type Safeguard } from '../../kit/engine.ts';
import { describeEvent } from '../../kit/events/describe.ts';
import { captionOf } from '../../kit/play/caption.ts';
import type { ActionButton, Scenario } from '../../kit/play/scenario.ts';
import { LOOK_EVENTS } from '../../kit/worlds/database/look-events.ts';
import { Bank, type BankEvent, SEED } from './bank.ts';
import type { Challenge } from './challenges.ts';
import { AMOUNTS, BOB, type Move, moveLabel, nameOf, parseMove, SERVERS } from './moves.ts';
import { Rehearsal } from './rehearsal.ts';
import {
  type BankState,
  type Finding,
  isDown,
  leadersIn,
  needsRepair,
  pendingRequest,
  projectBank,
} from './state.ts';
import { type Entry, eventStep, narrateMove } from './story.ts';

export type BankScenario = Scenario<Bank, Move, BankState, BankEvent>;

const TICKS_PER_PLAYED_MS = 60;

/** The opening of the accounts is the same in every run, and is not part of any run's events. */
let opened: BankState | undefined;

export function bankScenario(
  id: string,
  off: Safeguard | undefined,
  opening: string,
): BankScenario {
  opened ??= new Rehearsal(undefined).state;
  return {
    id,
    version: DATABASE_BEHAVIOR_VERSION,
    seed: SEED,
    script: [],
    create(context) {
      let isOpen = false;
      const trace = (event: BankEvent): void => {
        isOpen ||= event.type === 'bank.open';
        if (isOpen) context.trace(event);
      };
      return new Bank({ ...context, trace }, off);
    },
    apply: (bank, move) => bank.apply(move),
    ticksPerMs: TICKS_PER_PLAYED_MS,
    initial: opened,
    project: projectBank,
    opening: [opening],
    narrate: (passage) => narrateMove(passage),
    caption: (entry, state) => captionOf(eventText(entry, state) ?? opening),
    mark: ({ event }) =>
      event.type === 'bank.move' && event.move.do !== 'wait'
        ? { kind: isRequest(event.move) ? 'write' : 'crash', label: moveLabel(event.move) }
        : undefined,
    label: moveLabel,
    buttons,
    parse: parseMove,
  };
}

export function challengeScenario({ id, safeguard, opening }: Challenge): BankScenario {
  return bankScenario(`break-${id}`, safeguard, `${opening} Time stands still between moves.`);
}

/** Returns the first finding that meets the challenge's goal. */
export function winOf({ anomaly }: Challenge, { findings }: BankState): Finding | undefined {
  return findings.find((finding) => finding.anomaly.kind === anomaly);
}

const isRequest = (move: Move): boolean => move.do === 'pay' || move.do === 'check';

function buttons(state: BankState): ActionButton<Move>[] {
  const busy = (account: number): string | undefined =>
    pendingRequest(state, account) && 'This customer’s request is still in progress.';
  const [leader] = leadersIn(state);
  const lastEnded = state.requests.findLast(({ account }) => account !== BOB)?.endedAt;
  const isChecked = state.requests.some(
    ({ account, beganAt }) => account === BOB && beganAt > (lastEnded ?? 0),
  );
  const isBusy = state.requests.some(({ outcome }) => outcome === 'pending');
  const isDark = SERVERS.every((node) => isDown(state, node));
  const isStuck = isDark || (isBusy && state.isStalled && needsRepair(state));
  return [
    ...[...AMOUNTS.keys()].map((account) => ({
      action: { do: 'pay', account } as const,
      unavailable: busy(account),
    })),
    {
      action: { do: 'check' },
      unavailable: busy(BOB),
      isSuggested: !isBusy && !isStuck && lastEnded !== undefined && !isChecked,
    },
    { action: { do: 'wait' }, isSuggested: isBusy && !isStuck },
    {
      action: { do: 'kill', node: leader ?? 1 },
      label: 'Kill the leader',
      kind: 'fault',
      unavailable: leader === undefined ? 'There is no leader.' : undefined,
    },
    {
      action: { do: 'blackout' },
      kind: 'fault',
      unavailable: isDark ? 'The power is off.' : undefined,
    },
    {
      action: { do: 'repair' },
      unavailable: needsRepair(state) ? undefined : 'Nothing is broken.',
      isSuggested: isStuck,
    },
  ];
}

/** Returns the caption of a single event, or undefined for the opening. */
function eventText(entry: Entry, state: BankState) {
  const { event, node } = entry;
  switch (event.type) {
    case 'bank.open':
      return undefined;
    case 'bank.move':
      return `Your move: ${moveLabel(event.move)}.`;
    case 'bank.pause':
      return 'The clock stops until your next move.';
    case 'bank.log':
      return `The transfers in ${nameOf(node)}’s log change.`;
    case 'bank.balances':
      return `The balances on ${nameOf(node)} change.`;
    case 'bank.commit':
    case 'bank.decision':
    case 'bank.drop':
      return (
        eventStep(entry, { stateBefore: () => state, stateAfter: () => state })?.caption ??
        `${nameOf(node)} has had no response, so it sends the same commit again.`
      );
    default:
      return describeEvent({ ...entry, event }, [], { events: LOOK_EVENTS });
  }
}
