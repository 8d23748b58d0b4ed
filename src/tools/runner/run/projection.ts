// The state of a recorded run: the files, and the call and line that the program is executing.

import type { EngineEvent, Recorded } from '../../../kit/engine.ts';
import { type FilesState, NO_FILES, projectFiles } from '../../../systems/disk/projection.ts';
import type { ProgramEvent } from '../recorded-run.ts';

/** An event, and the line of the reader's code that caused it. */
export type RunEvent = (EngineEvent | ProgramEvent) & { readonly line?: number };

export interface RunState {
  readonly files: FilesState;
  /** The current call, such as `put("ada", "5")`. */
  readonly call: string;
  /** The line that caused the most recent event since the program started. */
  readonly line: number | undefined;
  /** The most recently used file. */
  readonly file: string | undefined;
  /** The call that made each append, in order. */
  readonly appendedBy: readonly string[];
  /** Deleted files that may reappear, because the directory has not been synced since. */
  readonly deleted: readonly string[];
  /** Number of times the program has started. */
  readonly starts: number;
}

export const NOT_STARTED: RunState = {
  files: NO_FILES,
  call: '',
  line: undefined,
  file: undefined,
  appendedBy: [],
  deleted: [],
  starts: 0,
};

export function project(state: RunState, entry: Recorded<RunEvent>): RunState {
  const { event } = entry;
  const files = projectFiles(state.files, entry as Recorded<EngineEvent>);
  const next = { ...state, files, line: event.line ?? state.line };
  if (event.type === 'program.start')
    return { ...next, call: '', line: undefined, starts: state.starts + 1 };
  // At the cut, `state.files` still holds the files as the program saw them.
  if (event.type === 'power.cut') return { ...next, deleted: deletedIn(state.files) };
  if (event.type === 'program.call') return { ...next, call: event.call };
  if (event.type === 'file.append')
    return { ...next, file: event.file, appendedBy: [...state.appendedBy, state.call] };
  return 'file' in event ? { ...next, file: event.file } : next;
}

function deletedIn({ files }: FilesState): string[] {
  return files.filter(({ named }) => named === 'deleted').map(({ name }) => name);
}
