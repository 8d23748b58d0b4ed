// Narrates the runs of an edited engine. A scenario's own sentences assume a correct engine, so they
// are used only for a run whose events the edit did not change.
//
//     a failing run      each action's label, then the broken rule, then the harm
//     a changed run      the descriptions of its events
//     an unchanged run   the scenario's narration

import type { Caption } from '../../play/caption.ts';
import type { Run } from '../../play/history.ts';
import { Narration } from '../../play/narration.ts';
import type { AnyAction, AnyEvent, AnyScenario } from '../../play/scenario.ts';
import { narrateEvents, type Step } from '../../play/steps.ts';
import type { Failure, Finding } from '../trial.ts';

type AnyRun = Run<AnyAction, AnyEvent>;
type Draft = Pick<Step, 'end' | 'caption' | 'focus' | 'describesMotion'>;

/** The replay of a failure shows at most this many actions before the one that breaks a rule. */
const LEADING_ACTIONS_MAX = 4;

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

export class FailureNarration extends EventNarration {
  /** The steps of each action, starting with those of the events that precede all actions. */
  readonly #steps: readonly (readonly Step[])[];

  constructor(
    scenario: AnyScenario,
    run: AnyRun,
    stateAt: (cursor: number) => unknown,
    failure: Failure,
  ) {
    super(scenario, run, stateAt);
    this.#steps = Array.from({ length: run.spans.length + 1 }, (_, place) =>
      draftsOf(scenario, run, failure, place - 1).map((draft, index, { length: count }) => ({
        ...draft,
        action: place - 1,
        index,
        count,
        motionMs: undefined,
      })),
    );
  }

  override stepsOf(action: number): readonly Step[] {
    return this.#steps[action + 1] ?? [];
  }
}

export function findingsOf({ broken, harm }: Failure): Finding[] {
  return harm && harm.sentence !== broken.sentence ? [broken, harm] : [broken];
}

/** Returns the index of the action at which the replay of a failure starts. */
export function firstActionOf(run: AnyRun, { broken }: Failure): number {
  return Math.max(actionOf(run, broken) - LEADING_ACTIONS_MAX, -1);
}

function draftsOf(scenario: AnyScenario, run: AnyRun, failure: Failure, action: number): Draft[] {
  const findings = findingsOf(failure);
  const own = findings.filter((finding) => actionOf(run, finding) === action);
  const drafts = own.map(
    (finding): Draft => ({
      end: Math.min(finding.cursor, run.entries.length),
      caption: [finding.sentence],
      focus: finding.focus ?? [],
      describesMotion: false,
    }),
  );
  const span = run.spans[action];
  if (!span || (span.first === span.end && action < run.spans.length - 1)) return drafts;

  const last = findings.at(-1) as Finding;
  const label = `Action ${action + 1}: ${scenario.label(run.history.actions[action])}.`;
  const caption = [
    action > actionOf(run, last) ? `${label} Earlier in this run: ${last.sentence}` : label,
  ];
  const end = drafts[0] ? Math.max(drafts[0].end - 1, span.first) : span.end;
  return [{ end, caption, focus: [], describesMotion: true }, ...drafts];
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
