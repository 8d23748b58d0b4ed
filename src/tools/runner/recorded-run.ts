// A recorded run of the reader's program: its calls, disk events and console output, and the source
// line that caused each event. The page replays the recording in a figure.

import type { EngineEvent } from '../../kit/engine.ts';

/** Program events, recorded alongside the disk events. */
export type ProgramEvent =
  /** The program starts with fresh variables. */
  | { readonly type: 'program.start' }
  /** A call into the program, such as `put("ada", "5")`. */
  | { readonly type: 'program.call'; readonly call: string }
  /** The call returned. `value` is formatted for display. */
  | { readonly type: 'program.return'; readonly call: string; readonly value: string }
  /** The call threw, or was interrupted by a power cut. */
  | { readonly type: 'program.throw'; readonly call: string; readonly message: string }
  /** One call of `console.log` or a similar method. */
  | { readonly type: 'program.log'; readonly text: string }
  /** The remaining console output of the call or the run exceeds the limit and is not recorded. */
  | { readonly type: 'program.mute'; readonly scope: 'call' | 'run' }
  /** The failure message, which is the last event of a run. */
  | { readonly type: 'program.wrong'; readonly message: string };

export interface RunEntry {
  readonly event: EngineEvent | ProgramEvent;
  /** The 1-based line of the reader's code. */
  readonly line?: number;
}

export type RecordedRun = readonly RunEntry[];
