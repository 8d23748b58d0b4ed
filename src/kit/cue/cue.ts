// Cues: the words of a chapter that operate a figure (docs/decisions/0065).
//
//     <Cue of={memtable} play={{ do: 'flush' }} outcome="deletes its log">Flush the memtable</Cue>
//
// The build runs each cue, checks its outcome, and reduces it to the `CuePlan` that the page plays.

import { Fold } from '../engine.ts';
import { type History, run, scriptOf } from '../play/history.ts';
import type { Moment, Pose } from '../play/moment.ts';
import { Narration } from '../play/narration.ts';
import type { AnyAction, AnyScenario } from '../play/scenario.ts';
import type { Step } from '../play/steps.ts';
import { captionText } from '../text/caption.ts';

/** A phrase or pattern in the caption at which a cue stops, or a test of the state there. */
export type Outcome = string | RegExp | ((state: never) => boolean);

export interface Cue {
  readonly of: AnyScenario;
  /** The figure's ID, if it differs from the scenario's. */
  readonly figure?: string;
  /** The ID of the tab to select. Default: the first tab. */
  readonly tab?: string;
  /** The actions that set the figure up. Default: those that have begun when the figure opens. */
  readonly given?: readonly AnyAction[];
  /** The actions to play after `given`. Without any, the cue only shows a position. */
  readonly play?: AnyAction | readonly AnyAction[];
  /** Plays only one step of `play`, or only a first to a last step. Steps count from 1. */
  readonly steps?: number | readonly [first: number, last: number];
  /** The cursor of a cue that plays nothing. Default: the end of `given`, or else where the figure opens. */
  readonly at?: number;
  /** The `data-part` names to highlight, separated by spaces. `table-*` names every table. */
  readonly part?: string;
  /** The result that the sentence promises. Only a cue that merely names a part may omit it. */
  readonly outcome?: Outcome | readonly Outcome[];
  /**
   * Overrides the choice of the cues that appear without a press (illustrate.ts): this one is the
   * main cue of its paragraph, or also a still of its section, or neither.
   */
  readonly illustrates?: 'paragraph' | 'section' | 'nothing';
}

/** The part of a cue that the page receives. */
export interface CuePlan extends Moment {
  readonly figure: string;
  readonly part?: string | undefined;
  /** Set if the cue only names a part, so that a press leaves a figure that draws it unchanged. */
  readonly isName?: boolean;
}

export interface PlannedCue {
  readonly cue: Cue;
  readonly plan: CuePlan;
  readonly run: Pose['run'];
  /** The parts that its last step highlights. */
  readonly focus: readonly string[];
  /** Set if it shows the figure as it opens. */
  readonly isOpeningPicture: boolean;
}

/** @throws if the figure cannot perform the cue, or does not reach its outcome */
export function planCue(cue: Cue): PlannedCue {
  const { of: scenario, figure = scenario.id, tab, part } = cue;
  const played = [cue.play ?? []].flat();
  const isOpening = !cue.given && played.length === 0;
  const given = cue.given ?? (isOpening ? scenario.script : openingActions(scenario));
  const actions = [...given, ...played].map(
    (action) => scenario.parse(action) ?? fail(`${JSON.stringify(action)} is not a valid action`),
  );
  const history = { ...scriptOf(scenario), actions };
  const result = runOnce(scenario, history);
  if (result.error) fail(`the run fails: ${result.error.message}`);

  const { entries } = result;
  const fold = new Fold(scenario.initial, scenario.project, entries);
  const narration = new Narration(scenario, result, (cursor) => fold.at(cursor));
  const all = played
    .flatMap((_, nth) => narration.stepsOf(given.length + nth))
    .filter(({ isDetail }) => !isDetail);
  const steps = selectSteps(all, cue.steps);
  const poster = isOpening ? scenario.poster?.(entries) : undefined;
  const cursor = steps.at(-1)?.end ?? cue.at ?? poster ?? entries.length;
  const last = steps.at(-1) ?? narration.endingAt(cursor);
  const caption = captionText(last?.caption ?? narration.captionAt(cursor));

  const outcomes = [cue.outcome ?? []].flat();
  const isName = outcomes.length === 0;
  if (isName && (!part || cue.play)) fail(`it states no outcome. It stops at “${caption}”`);
  for (const outcome of outcomes)
    if (!holds(outcome, caption, fold.at(cursor)))
      fail(`it promises ${outcome}, but stops at “${caption}”${listOf(all)}`);
  const ids = steps.map(({ action, index, count }) => ({ action, index, count }));
  const plan = { figure, tab, history, steps: ids, cursor, part, isName };
  const isOpeningPicture = isOpening && cue.at === undefined && tab === undefined;
  return { cue, plan, run: result, focus: last?.focus ?? [], isOpeningPicture };
}

const runs = new WeakMap<AnyScenario, Map<string, Pose['run']>>();

/** The cues of a list of stages have the same history. */
function runOnce(scenario: AnyScenario, history: History<AnyAction>): Pose['run'] {
  const known = runs.get(scenario) ?? new Map<string, Pose['run']>();
  const key = JSON.stringify(history.actions);
  const result = known.get(key) ?? run(scenario, history);
  runs.set(scenario, known.set(key, result));
  return result;
}

/** Returns the actions of the script that have begun when the figure opens. */
function openingActions(scenario: AnyScenario): readonly AnyAction[] {
  const { entries, spans } = runOnce(scenario, scriptOf(scenario));
  const cursor = scenario.poster?.(entries) ?? entries.length;
  const begun = spans.filter(({ first, end }) => first < cursor || end <= cursor);
  return scenario.script.slice(0, begun.length);
}

function selectSteps(all: readonly Step[], range: Cue['steps']): readonly Step[] {
  if (range === undefined) return all;
  const [first, last] = typeof range === 'number' ? [range, range] : range;
  if (first < 1 || last < first || last > all.length) fail(`it has no step ${range}${listOf(all)}`);
  return all.slice(first - 1, last);
}

/** A phrase must match whole words, so that "5 keys" does not accept "15 keys". */
function holds(outcome: Outcome, caption: string, state: unknown): boolean {
  if (typeof outcome === 'function') return outcome(state as never) === true;
  if (typeof outcome !== 'string') return outcome.test(caption);
  const wordsOf = (text: string) => ` ${text.match(/\d+([.,]\d+)*|\p{L}+|\S/gu)?.join(' ')} `;
  return wordsOf(caption).includes(wordsOf(outcome));
}

function listOf(steps: readonly Step[]): string {
  return steps.map(({ caption }, nth) => `\n  ${nth + 1}. ${captionText(caption)}`).join('');
}

function fail(reason: string): never {
  throw new Error(reason);
}
