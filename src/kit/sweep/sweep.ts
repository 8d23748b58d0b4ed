// Parameter sweeps: a scenario is run once for each point on one or two axes, and each run is
// measured.
//
//     (scenario, axes, measures)
//          |  one history for each point on the axes
//          v
//     worker: run, measure ---> values ---> plot: every point links to its run
//
// The reader should be able to find out why any point is where it is. Each point is therefore an
// ordinary history (src/kit/play/history.ts), and the plot links to that history in the scenario's
// figure.
//
// 1. A point (a `place` in the code) is identified by its coordinates: one number for each axis and
//    for each setting. `actions` derives the history from the coordinates alone, and the seed is
//    the scenario's, so a point has the same run in a worker, in Node, in the figure and behind a
//    link.
// 2. Measurements depend only on the run's events. They are plain numbers; omit a missing value
//    instead of using NaN.
// 3. Histories are short (see LINK_ACTIONS_MAX) and end within EVENTS_MAX events. A scenario for
//    sweeps therefore has one action for a whole workload, not one per client.
// 4. A worker runs the points in order and reports each result (`serve.ts`). Canceling terminates
//    the worker, so there is no flag to poll. The worker is loaded only when the reader requests a
//    measurement, so it adds nothing to the page's weight.
// 5. Until then, the page shows the results of the same code (`measureAll`), from recorded.ts.
//    The reader's results are compared with those, value by value.
//
// To add a sweep, define a `Sweep` in a file without Svelte, add a two-line worker, and use it:
//
//     <XSweep client:use known={KNOWN_X} />      which is a SweepPlot with its worker

import type { EngineEvent, Recorded } from '../engine.ts';
import { type History, run, scriptOf } from '../play/history.ts';
import type { AnyAction, AnyScenario } from '../play/scenario.ts';

/** A parameter that varies from point to point. */
export interface Axis {
  /** The name of its coordinate. */
  readonly id: string;
  readonly label: string;
  readonly values: readonly number[];
  /** Formats a value. By default, it is shown as a plain number. */
  readonly show?: (value: number) => string;
}

/** A parameter that the reader sets for the whole sweep. */
export interface Setting extends Axis {
  readonly initial: number;
}

/** A quantity measured in each run. */
export interface Measure {
  readonly id: string;
  readonly label: string;
  readonly show: (value: number) => string;
}

/** A number for each axis and setting. */
export type Coordinates = Readonly<Record<string, number>>;

/** The measurements of one run, by measure ID. A measure without a value is absent. */
export type Values = Readonly<Record<string, number>>;

export interface Sweep {
  /** Lower-case letters, digits and hyphens; unique on its page. */
  readonly id: string;
  readonly scenario: AnyScenario;
  readonly x: Axis;
  /** A second axis, which turns the plot into a heat map. */
  readonly y?: Axis;
  readonly settings?: readonly Setting[];
  /** A line chart draws all measures on one scale; a heat map shows one at a time. */
  readonly measures: readonly Measure[];
  /** Additional measures, shown only for the selected point. */
  readonly asides?: readonly Measure[];
  actions(at: Coordinates): readonly AnyAction[];
  // biome-ignore lint/suspicious/noExplicitAny: a scenario has events of its own
  measure(entries: readonly Recorded<EngineEvent | any>[], at: Coordinates): Values;
}

/** Returns the default value of each setting. */
export function initialSettings({ settings = [] }: Sweep): Coordinates {
  return Object.fromEntries(settings.map(({ id, initial }) => [id, initial]));
}

/** Returns every point in row-major order: `x` varies fastest. */
export function placesOf(sweep: Sweep, settings: Coordinates): Coordinates[] {
  const { x, y } = sweep;
  const rows = y ? y.values.map((value) => ({ ...settings, [y.id]: value })) : [settings];
  return rows.flatMap((row) => x.values.map((value) => ({ ...row, [x.id]: value })));
}

/** Returns the history of a point's run. */
export function historyAt(sweep: Sweep, at: Coordinates): History<AnyAction> {
  return { ...scriptOf(sweep.scenario), actions: sweep.actions(at) };
}

/**
 * Runs a point's history and measures it.
 * @throws if the run ends with an error
 */
export function measureAt(sweep: Sweep, at: Coordinates): Values {
  const { entries, error } = run(sweep.scenario, historyAt(sweep, at));
  if (error) throw new Error(`${sweep.id} at ${JSON.stringify(at)}: ${error.message}`);
  return sweep.measure(entries, at);
}

/** Measures every point with the default settings. Pages show a recording of the result. */
export function measureAll(sweep: Sweep): Values[] {
  return placesOf(sweep, initialSettings(sweep)).map((at) => measureAt(sweep, at));
}
