// The scenario of a challenge, for the ordinary figure player.

import { DATABASE_BEHAVIOR_VERSION, type Safeguard } from '../../kit/engine.ts';
import { type ActionButton, defineScenario, type Scenario } from '../../kit/play/scenario.ts';
import { LOOK_EVENTS } from '../../kit/worlds/database/look-events.ts';
import { Bank, type BankEvent } from './bank.ts';
import type { Challenge } from './challenges.ts';
import { AMOUNTS, BOB, MOVES, type Move, SERVERS } from './moves.ts';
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
import { BANK_EVENTS, narrateMove } from './story.ts';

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
  return defineScenario<Bank, Move, BankState, BankEvent>({
    id,
    version: DATABASE_BEHAVIOR_VERSION,
    actions: MOVES,
    create(context) {
      let isOpen = false;
      const trace = (event: BankEvent): void => {
        isOpen ||= event.type === 'bank.open';
        if (isOpen) context.trace(event);
      };
      return new Bank({ ...context, trace }, off);
    },
    ticksPerMs: TICKS_PER_PLAYED_MS,
    initial: opened,
    project: projectBank,
    opening,
    narrate: narrateMove,
    events: { ...LOOK_EVENTS, ...BANK_EVENTS, 'bank.open': () => opening },
    buttons,
  });
}

export function challengeScenario({ id, safeguard, opening }: Challenge): BankScenario {
  return bankScenario(`break-${id}`, safeguard, `${opening} Time stands still between moves.`);
}

/** Returns the first finding that meets the challenge's goal. */
export function winOf({ anomaly }: Challenge, { findings }: BankState): Finding | undefined {
  return findings.find((finding) => finding.anomaly.kind === anomaly);
}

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
