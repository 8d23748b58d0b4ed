// The world of a figure that replays a recording of PostgreSQL. An action emits one
// event for each of its statements, with the table as pageinspect showed it afterward.
// `npm run record` writes the recordings, with tests/site/chapters/sql/vacuum/recorder.ts.

import type { Recorded } from '../../../kit/engine.ts';
import type { ActionButton, Context } from '../../../kit/play/scenario.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { EMPTY_HEAP, type Heap } from './heap.ts';
import { pathOf, type Script } from './scripts.ts';

export interface Recording {
  /** The script's SQL at the time of recording, by which a quick test detects a stale file. */
  readonly setup: readonly string[];
  readonly statements: Readonly<Record<string, readonly string[]>>;
  /** By path: the table after each statement of the last action, or of the setup. */
  readonly heaps: Readonly<Record<string, readonly Heap[]>>;
}

export interface StatementEvent<Name extends string> {
  readonly type: 'postgres.statement';
  readonly sql: string;
  readonly heap: Heap;
  /** The actions so far, including the one that this statement belongs to. */
  readonly done: readonly Name[];
}

export interface HeapState<Name extends string> {
  readonly heap: Heap;
  readonly done: readonly Name[];
  /** The statements that lead from an empty database to this state. */
  readonly statements: readonly string[];
}

/** Returns the members that every scenario with a recording has. */
export function replaying<Name extends string>(script: Script<Name>, recording: Recording) {
  type Event = StatementEvent<Name>;
  const initial: HeapState<Name> = { heap: EMPTY_HEAP, done: [], statements: [] };
  return {
    create: ({ trace }: Context<Event>) => new Replay(script, recording, trace),
    initial,
    project: (
      { statements }: HeapState<Name>,
      { event: { heap, done, sql } }: Recorded<Event>,
    ): HeapState<Name> => ({ heap, done, statements: [...statements, sql] }),
    opening: 'The table does not exist yet.',
    events: { 'postgres.statement': ({ sql }: Event) => sentence`PostgreSQL runs ${code(sql)}.` },
  };
}

export class Replay<Name extends string> {
  readonly #script: Script<Name>;
  readonly #recording: Recording;
  readonly #trace: (event: StatementEvent<Name>) => void;
  #done: readonly Name[] = [];

  constructor(
    script: Script<Name>,
    recording: Recording,
    trace: (event: StatementEvent<Name>) => void,
  ) {
    this.#script = script;
    this.#recording = recording;
    this.#trace = trace;
    this.#emit(script.setup);
  }

  /** An action that the script refuses has not been recorded, and has no effect. */
  apply({ do: name }: { readonly do: Name }): void {
    if (this.#script.refusal(name, this.#done)) return;
    this.#done = [...this.#done, name];
    this.#emit(this.#script.statements[name]);
  }

  #emit(statements: readonly string[]): void {
    const done = this.#done;
    for (const [index, sql] of statements.entries())
      this.#trace({
        type: 'postgres.statement',
        sql,
        heap: heapAfter(this.#recording, done, index),
        done,
      });
  }
}

/** Returns the table after a statement of the last action, by default its last one. */
export function heapAfter(recording: Recording, done: readonly string[], statement = -1): Heap {
  const heap = recording.heaps[pathOf(done)]?.at(statement);
  if (!heap) throw new Error(`"${pathOf(done)}" has not been recorded; use npm run record`);
  return heap;
}

/** Returns a button for each of `names`, of which `suggested` is the suggested press. */
export function buttonsOf<Name extends string>(
  script: Script<Name>,
  done: readonly Name[],
  names: readonly Name[],
  suggested: Name | undefined,
): ActionButton<{ readonly do: Name }>[] {
  return names.map((name) => ({
    action: { do: name },
    unavailable: script.refusal(name, done),
    isSuggested: name === suggested,
  }));
}
