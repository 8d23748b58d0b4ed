// Narrates the runs of an edited engine. A scenario's own sentences assume a correct engine, so they
// are used only for events that the edit did not change.
//
//     a failing run      the scenario's steps until the events differ, then each action's label,
//                        the broken rule and the harm
//     a changed run      the descriptions of its events
//     an unchanged run   the scenario's narration

import { Fold } from '../../../kit/engine.ts';
import type { Run } from '../../../kit/play/history.ts';
import { Narration } from '../../../kit/play/narration.ts';
import type { AnyAction, AnyEvent, AnyScenario } from '../../../kit/play/scenario.ts';
import { type HashMemory, stateHash } from '../../../kit/play/state-hash.ts';
import { narrateEvents, type Step } from '../../../kit/play/steps.ts';
import type { Failure, Finding } from '../../../kit/play/trial.ts';
import type { Caption } from '../../../kit/text/caption.ts';
import { capitalize } from '../../../kit/text/format.ts';

type AnyRun = Run<AnyAction, AnyEvent>;
type Draft = Omit<Step, 'action' | 'index' | 'count'>;

/** A replay starts with the action that is this many steps before the broken rule. */
const LEADING_STEPS = 4;

/** Returns a copy of the scenario whose functions do not throw on events that should not occur. */
export function tolerant(scenario: AnyScenario): AnyScenario {
  return {
    ...scenario,
    project: (state, entry) => attempt(() => scenario.project(state, entry), state),
    buttons: (state) => attempt(() => scenario.buttons(state), []),
    ended: (state) => attempt(() => scenario.ended?.(state), undefined),
  };
}

/** Narrates a run that passed the checks, but differs from the original engine's. */
export class EventNarration extends Narration<unknown, AnyAction, unknown, AnyEvent> {
  constructor(scenario: AnyScenario, run: AnyRun, stateAt: (cursor: number) => unknown) {
    super({ ...scenario, narrate: narrateEvents, prologue: narrateEvents }, run, stateAt);
  }

  override draftsOf(action: number) {
    return attempt(() => super.draftsOf(action), []);
  }

  override captionAt(cursor: number): Caption {
    return attempt(() => super.captionAt(cursor), ['This event has no description.']);
  }
}

/** Narrates a failing run with the steps that `replayOf` returns. */
export class FailureNarration extends EventNarration {
  readonly #replay: readonly Step[];

  constructor(
    scenario: AnyScenario,
    run: AnyRun,
    stateAt: (cursor: number) => unknown,
    replay: readonly Step[],
  ) {
    super(scenario, run, stateAt);
    this.#replay = replay;
  }

  override stepsOf(action: number): readonly Step[] {
    return this.#replay.filter((step) => step.action === action);
  }
}

export function findingsOf({ broken, harm }: Failure): Finding[] {
  return harm && harm.sentence !== broken.sentence ? [broken, harm] : [broken];
}

/** Returns the index of the action at which the replay of a failure starts. */
export function firstActionOf(replay: readonly Step[], { broken, context }: Failure): number {
  const leading = replay.filter(({ end }) => end < broken.cursor).slice(-LEADING_STEPS);
  return (context ? replay : leading)[0]?.action ?? -1;
}

/** Returns the steps of a failing run. `original` is the same history on the original engine. */
export function replayOf(
  scenario: AnyScenario,
  run: AnyRun,
  original: AnyRun,
  failure: Failure,
): Step[] {
  const { broken, harm = broken, context } = failure;
  const findings = [...(context ?? []), ...findingsOf(failure)].sort((a, b) => a.cursor - b.cursor);
  const shared = context ? [] : attempt(() => sharedSteps(scenario, run, original, broken), []);
  const steps: Step[] = [];
  for (let action = -1; action < run.spans.length; action++) {
    const own = findings.filter((finding) => actionOf(run, finding) === action);
    const drafts: Draft[] = shared.filter((step) => step.action === action);
    const span = run.spans[action];
    const isAfterHarm = action > actionOf(run, harm);
    const isVisible = span && (span.first < span.end || action === run.spans.length - 1);
    if (isVisible && (isAfterHarm || (!context && drafts.length === 0))) {
      const label = scenario.label(run.history.actions[action]);
      const sentence = isAfterHarm
        ? `${capitalize(label)}. Earlier in this run: ${harm.sentence}`
        : `The next action is “${label}”.`;
      const cursor = own[0] ? own[0].cursor - 1 : span.end;
      drafts.push({ ...draftOf(run, { cursor, sentence }), phrase: sentence });
    }
    drafts.push(...own.map((finding) => draftOf(run, finding)));
    steps.push(
      ...drafts.map((draft, index) => ({ ...draft, action, index, count: drafts.length })),
    );
  }
  return steps;
}

/** Returns the scenario's own steps, up to the first event that differs or breaks a rule. */
function sharedSteps(
  scenario: AnyScenario,
  run: AnyRun,
  original: AnyRun,
  broken: Finding,
): Step[] {
  const hashes: HashMemory = new WeakMap();
  const sharedCount = run.entries.findIndex(
    (entry, index) =>
      index + 1 >= Math.min(broken.cursor, run.entries.length) ||
      stateHash(entry, hashes) !== stateHash(original.entries[index], hashes),
  );
  const fold = new Fold(scenario.initial, scenario.project, original.entries);
  const narration = new Narration(scenario, original, (cursor) => fold.at(cursor));
  const steps: Step[] = [];
  let step = narration.firstFrom(-1);
  while (step && step.end <= sharedCount && step.action <= actionOf(run, broken)) {
    steps.push(step);
    step = narration.after(step);
  }
  return steps;
}

function draftOf({ entries }: AnyRun, { cursor, sentence, focus = [] }: Finding): Draft {
  const end = Math.min(cursor, entries.length);
  return { end, caption: [sentence], focus, motionMs: undefined };
}

function actionOf({ spans }: AnyRun, { cursor }: Finding): number {
  return spans.findLastIndex(({ first }) => first < cursor);
}

function attempt<T>(compute: () => T, fallback: T): T {
  try {
    return compute();
  } catch {
    return fallback;
  }
}
