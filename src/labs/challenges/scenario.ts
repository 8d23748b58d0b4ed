// The scenario of a challenge, for the ordinary figure player.

import type { Safeguard } from '../../kit/engine.ts';
import { defineScenario, type Scenario } from '../../kit/play/scenario.ts';
import { LOOK_EVENTS } from '../../systems/database/look-events.ts';
import type { BankEvent } from './bank.ts';
import { buttonsOf } from './buttons.ts';
import type { Challenge } from './challenges.ts';
import { MOVES, type Move, nameOf } from './moves.ts';
import { openedState, takeBank } from './opening.ts';
import { type BankWorld, type Recording, recordedBank } from './recording.ts';
import { type BankState, type Finding, projectBank } from './state.ts';
import { withCode } from './step-code.ts';
import { BANK_EVENTS, narrateMove } from './story.ts';
import { withVerdict } from './survival.ts';

export type BankScenario = Scenario<BankWorld, Move, BankState, BankEvent>;

/** An attempt is the reader's work, so its link opens even after the servers have changed. */
const CHALLENGE_VERSION = 3;

export function bankScenario(
  id: string,
  off: Safeguard | undefined,
  opening: string,
  recording?: Recording,
): BankScenario {
  return defineScenario<BankWorld, Move, BankState, BankEvent>({
    id,
    version: CHALLENGE_VERSION,
    actions: MOVES,
    create: (context) =>
      recording && !context.isInspected ? recordedBank(recording, context) : takeBank(context, off),
    isInVirtualTime: true,
    initial: recording?.initial ?? openedState(),
    project: projectBank,
    opening,
    narrate: narrateMove,
    nodeName: nameOf,
    events: { ...LOOK_EVENTS, ...BANK_EVENTS, 'bank.open': () => opening },
    buttons: () => [],
  });
}

export function challengeScenario(challenge: Challenge, recording?: Recording): BankScenario {
  const { id, safeguard, opening } = challenge;
  return {
    ...bankScenario(`break-${id}`, safeguard, opening, recording),
    narrate: (passage) =>
      withCode(safeguard, passage, withVerdict(challenge, passage, narrateMove(passage))),
    buttons: (state) => buttonsOf(challenge, state),
  };
}

/** Returns the first finding that meets the challenge's goal. */
export function winOf({ anomaly }: Challenge, { findings }: BankState): Finding | undefined {
  return findings.find((finding) => finding.anomaly.kind === anomaly);
}
