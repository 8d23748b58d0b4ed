// Computes a figure's captions in Node, so that a test can expect a sentence without repeating it.
//
//     await expect(captionOf(figure)).toHaveText(captionFor(memtable, { play: [FLUSH], step: 1 }));

import { planCue } from '../../src/kit/cue/cue.ts';
import { Fold } from '../../src/kit/engine.ts';
import { Narration } from '../../src/kit/play/narration.ts';
import type { AnyAction, AnyEvent, AnyScenario, Scenario } from '../../src/kit/play/scenario.ts';
import { captionOf, captionText } from '../../src/kit/text/caption.ts';

/** A position in a run. The default is the end of the last action. */
export interface Position<A> {
  /** The actions that set the figure up. Default: those that have begun when the figure opens. */
  readonly given?: readonly A[];
  /** The actions that follow `given`. */
  readonly play?: readonly A[];
  /** A step of the last action, including details. The first is 1, and the last is -1. */
  readonly step?: number;
  /** A cursor, which selects the step that ends there, or else the event. */
  readonly at?: number;
}

/**
 * Returns the caption at a position. Without any actions, the run is that of the script.
 *
 * @throws if an action is invalid, the run fails, or the step does not exist
 */
export function captionFor<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  { step = -1, at, ...actions }: Position<NoInfer<A>> = {},
): string {
  const { run, narration } = narrate(scenario, actions);
  if (at !== undefined)
    return captionText(narration.endingAt(at)?.caption ?? narration.captionAt(at));
  const steps = narration.stepsOf(run.spans.length - 1);
  const found = steps.at(step > 0 ? step - 1 : step);
  if (!found) throw new Error(`The last action has ${steps.length} steps`);
  return captionText(found.caption);
}

/** Returns the caption that asks for the first press. */
export function promptOf(scenario: AnyScenario): string {
  const { prompt } = scenario;
  if (!prompt) throw new Error(`The scenario ${scenario.id} has no prompt`);
  const { plan, fold } = narrate(scenario, {});
  return captionText(
    captionOf(typeof prompt === 'function' ? prompt(fold.at(plan.cursor)) : prompt),
  );
}

/**
 * Returns a pattern for a caption that contains these facts, such as numbers and keys, as whole
 * words in any order. It serves the figures whose captions cannot be computed from a scenario.
 */
export function mentioning(...facts: readonly (string | number)[]): RegExp {
  const escaped = facts.map((fact) => RegExp.escape(String(fact)));
  return new RegExp(escaped.map((fact) => `(?=.*(?<![\\w,])${fact}(?!,?\\w))`).join(''), 's');
}

function narrate(scenario: AnyScenario, actions: Pick<Position<AnyAction>, 'given' | 'play'>) {
  const { plan, run } = planCue({ of: scenario, ...actions, outcome: () => true });
  const fold = new Fold(scenario.initial, scenario.project, run.entries);
  return { plan, run, fold, narration: new Narration(scenario, run, (cursor) => fold.at(cursor)) };
}
