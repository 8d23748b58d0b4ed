// Helpers for the tests of the challenges.

import { Fold } from '../../../engine/trace/fold.ts';
import { run, scriptOf } from '../../../src/kit/play/history.ts';
import { Narration } from '../../../src/kit/play/narration.ts';
import { captionText } from '../../../src/kit/text/caption.ts';
import type { Challenge } from '../../../src/labs/challenges/challenges.ts';
import type { Move } from '../../../src/labs/challenges/moves.ts';
import { suggestedMoves } from '../../../src/labs/challenges/routine.ts';
import type { BankScenario } from '../../../src/labs/challenges/scenario.ts';

function narrated(scenario: BankScenario, actions: readonly Move[]) {
  const result = run(scenario, { ...scriptOf(scenario), actions });
  const fold = new Fold(scenario.initial, scenario.project, result.entries);
  return { ...result, narration: new Narration(scenario, result, (cursor) => fold.at(cursor)) };
}

/** Returns the sentence at which a replay opens. */
export function rescueOf(scenario: BankScenario) {
  const { narration, entries } = narrated(scenario, scenario.script);
  return narration.after(scenario.poster!(entries) - 1)?.caption ?? [];
}

export function lastSentence(scenario: BankScenario, actions: readonly Move[]): string {
  const { narration, entries } = narrated(scenario, actions);
  return captionText(narration.endingAt(entries.length)?.caption ?? []);
}

export function suggestionsAfter(challenge: Challenge, moves: readonly Move[]): readonly Move[] {
  const search = suggestedMoves(challenge, moves);
  for (;;) {
    const { done, value } = search.next();
    if (done) return value;
  }
}
