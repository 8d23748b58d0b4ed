// A run of a reader's program, as data: what was called, what the disk did, and the line of the
// reader's code that made it do so. The page replays it in its figures.

import type { EngineEvent } from '../../engine/index.ts';

/** What a run says beside the events of its disk. */
export type ProgramEvent =
  /** The program starts: all its variables are new. */
  | { readonly type: 'program.start' }
  /** It is called: `put("ada", "5")`. */
  | { readonly type: 'program.call'; readonly call: string }
  /** The call returned this, in words. */
  | { readonly type: 'program.return'; readonly call: string; readonly value: string }
  /** The call threw, or was cut short by the loss of power. */
  | { readonly type: 'program.throw'; readonly call: string; readonly message: string }
  /** What is wrong with it; the last event of a run. */
  | { readonly type: 'program.wrong'; readonly say: string };

export interface RunEntry {
  readonly event: EngineEvent | ProgramEvent;
  /** Line of the reader's code, counted from 1. */
  readonly line?: number;
}

export type RecordedRun = readonly RunEntry[];
