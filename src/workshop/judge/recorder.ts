// Records a failing run for its replay: calls, disk events and console output, in order, each with
// the line of the reader's code that caused it.

import { type Program, shortened } from '../../tools/runner/harness.ts';
import type { RunEntry } from '../../tools/runner/recorded-run.ts';

/** Limits the events recorded from an infinite loop. */
const EVENTS_MAX = 5_000;
/** Reads do not change the disk, so the replay stays consistent without the later ones. */
const READS_PER_CALL_MAX = 100;
/** Limits console output per call, so that one noisy call does not hide the output of the next. */
const LOGS_PER_CALL_MAX = 30;
const LOGS_MAX = 600;

export class Recorder {
  readonly entries: RunEntry[] = [];
  readonly #program: Program;
  #logs = 0;
  #logsInCall = 0;
  #readsInCall = 0;

  constructor(program: Program) {
    this.#program = program;
  }

  /** Calls `act`, and records the program's console output until it returns. */
  capture<T>(act: () => T): T {
    const { ambient } = this.#program;
    this.#program.ambient = { log: (text) => this.#log(text) };
    try {
      return act();
    } finally {
      this.#program.ambient = ambient;
    }
  }

  /** Records an event of the judge, such as the start of a call. */
  add(entry: RunEntry): void {
    this.#logsInCall = 0;
    this.#readsInCall = 0;
    this.entries.push(entry);
  }

  /** Records an event with the line of the reader's code that is executing. */
  readonly trace = (event: RunEntry['event']): void => {
    if (this.entries.length >= EVENTS_MAX) return;
    const readsMax = this.entries.length < EVENTS_MAX / 10 ? READS_PER_CALL_MAX : 0;
    if (event.type === 'file.read' && ++this.#readsInCall > readsMax) return;
    const line = this.#program.line();
    this.entries.push({ event, ...(line !== undefined && { line }) });
  };

  #log(text: string): void {
    if (this.#logs > LOGS_MAX || this.#logsInCall > LOGS_PER_CALL_MAX) return;
    this.#logs++;
    this.#logsInCall++;
    if (this.#logs > LOGS_MAX) this.trace({ type: 'program.mute', scope: 'run' });
    else if (this.#logsInCall > LOGS_PER_CALL_MAX)
      this.trace({ type: 'program.mute', scope: 'call' });
    else this.trace({ type: 'program.log', text: shortened(text) });
  }
}
