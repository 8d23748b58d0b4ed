// The timing and the limits of a live run, and the actions with which the reader breaks it.

import { FIRST_CLIENT } from '../../sim/events.ts';

export const SEED = 1;
export const CLIENTS = [FIRST_CLIENT, FIRST_CLIENT + 1, FIRST_CLIENT + 2];

/** The cluster runs this long before it is shown, so that it has a leader and a chart. */
export const OPENING_MS = 2_000;
/** The reader's log is never compacted and is saved whole, so a run has to end. */
export const RUN_MS_MAX = 30_000;
/** The length of one throughput and latency sample. */
export const SAMPLE_MS = 40;
/** The number of samples that the chart shows and that the reader can rewind through. */
export const SAMPLES_MAX = 120;

export type Link = readonly [number, number];

export type Action =
  /** Crashes the leader of the highest term, if there is one. */
  | { readonly do: 'kill' }
  | { readonly do: 'crash' | 'start'; readonly node: number }
  /** Cuts a server off from the other servers, but not from the clients. */
  | { readonly do: 'isolate'; readonly node: number }
  | { readonly do: 'link'; readonly between: Link; readonly isCut: boolean }
  /** Starts every server and restores every link. */
  | { readonly do: 'repair' };

export interface TimedAction {
  readonly atMs: number;
  readonly action: Action;
}
