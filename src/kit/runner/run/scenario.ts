// Wraps a recorded run of the reader's program as a scenario, so that the standard player can step
// through it. The program is not rerun: the scenario's only action emits the recorded events.

import type { EngineEvent, Recorded } from '../../engine.ts';
import type { Mark, Scenario } from '../../play/scenario.ts';
import { type FilesState, NO_FILES, projectFiles } from '../../worlds/projections/files.ts';
import type { ProgramEvent, RecordedRun } from '../recorded-run.ts';
import { caption } from './captions.ts';
import { narrate } from './story.ts';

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

type Replay = { readonly do: 'replay' };
type Trace = (event: RunEvent) => void;

const REPLAY: Replay = { do: 'replay' };

export function scenarioOf(run: RecordedRun): Scenario<Trace, Replay, RunState, RunEvent> {
  return {
    id: 'your-run',
    version: 1,
    seed: 0,
    script: [REPLAY],
    create: ({ trace }) => trace,
    apply(trace) {
      for (const { event, line } of run) trace(line === undefined ? event : { ...event, line });
    },
    initial: {
      files: NO_FILES,
      call: '',
      line: undefined,
      file: undefined,
      appendedBy: [],
      deleted: [],
      starts: 0,
    },
    project,
    opening: ['An empty disk, and your program.'],
    narrate,
    caption,
    mark,
    label: () => 'Replay',
    buttons: () => [],
    parse: () => undefined,
    poster: (entries) => momentOf(entries.map(({ event }) => event.type)),
  };
}

/** Returns the initial cursor position: the last power cut, or else the last operation. */
function momentOf(types: readonly string[]): number {
  const cut = types.lastIndexOf('power.cut');
  return cut < 0 ? types.length - 1 : cut + 1;
}

function project(state: RunState, entry: Recorded<RunEvent>): RunState {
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

function mark({ event }: Recorded<RunEvent>): Mark | undefined {
  if (event.type === 'file.append') return { kind: 'write', label: 'bytes are appended' };
  if (event.type === 'file.durable') return { kind: 'sync', label: 'a file is durable' };
  if (event.type === 'power.cut') return { kind: 'crash', label: 'the power is cut' };
  if (event.type === 'program.wrong') return { kind: 'error', label: 'the test fails' };
  return undefined;
}
