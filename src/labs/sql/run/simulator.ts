// Runs histories. It keeps the database of the latest one, so appending an action runs only that
// action. Any other history starts over on a new database.
//
// An action runs in slices, between which the worker can receive a request to stop. The stopped
// action records the step at which it ended, so that a replay keeps the same commits.

import { yieldIfDue } from '../../../kit/engine.ts';
import { type LabAction, type StartAction, startsDatabase } from '../actions.ts';
import type { LabEvent, OnProgress } from '../events.ts';
import type { FileContents } from '../files.ts';
import type { Work } from './backend.ts';
import { LabDatabase } from './database.ts';
import { openDatabaseFile, Stopped } from './database-file.ts';

export interface Simulation {
  /** The events of each action. */
  readonly events: readonly LabEvent[][];
  /** Replaces the last action, if that was stopped. */
  readonly stopped?: LabAction;
}

export class Simulator {
  readonly #files: ReadonlyMap<number, FileContents>;
  readonly #onProgress: OnProgress;
  #database: LabDatabase | undefined;
  /** The actions that the database has run, as JSON, and their events. */
  #applied: string[] = [];
  #events: LabEvent[][] = [];
  #isStopping = false;

  /** @param files the reader's files, by checksum */
  constructor(
    files: ReadonlyMap<number, FileContents> = new Map(),
    onProgress: OnProgress = () => {},
  ) {
    this.#files = files;
    this.#onProgress = onProgress;
  }

  /** @throws Stopped, or the reason that a database file was not loaded */
  run(actions: readonly LabAction[]): Promise<Simulation> {
    this.#isStopping = false;
    return this.#run(actions, true);
  }

  /** Stops a load or a statement on a store. A statement on a cluster cannot be stopped. */
  stop(): void {
    this.#isStopping = true;
  }

  async #run(actions: readonly LabAction[], mayAmend: boolean): Promise<Simulation> {
    const start = actions.findLastIndex(startsDatabase);
    if (start > 0) {
      const { events } = await this.#run(actions.slice(0, start), false);
      const later = await this.#run(actions.slice(start), mayAmend);
      return { ...later, events: [...events, ...later.events] };
    }
    const continues = this.#applied.every((json, index) => json === JSON.stringify(actions[index]));
    const isReusable = continues && (this.#applied.length > 0 || start < 0);
    const database =
      (isReusable && this.#database) || (await this.#start(actions.find(startsDatabase)));
    let stopped: LabAction | undefined;
    for (const action of actions.slice(this.#applied.length)) {
      if (stopped) throw new Stopped();
      // A database is not reused after an action has thrown.
      this.#database = undefined;
      const planned = 'stoppedAt' in action ? action.stoppedAt : undefined;
      const { value, stoppedAt } = await this.#drive(database.apply(action), planned);
      if (stoppedAt !== planned) stopped = { ...action, stoppedAt } as LabAction;
      this.#events.push(value);
      this.#applied.push(JSON.stringify(stopped ?? action));
      this.#database = database;
    }
    if (stopped && !mayAmend) throw new Stopped();
    return { events: [...this.#events], ...(stopped && { stopped }) };
  }

  /** If this throws, the previous database remains usable. */
  async #start(action: StartAction | undefined): Promise<LabDatabase> {
    const file = action?.do === 'open' ? action : undefined;
    const blobs = file && this.#files.get(file.checksum);
    const isKnown = file && blobs && !(blobs instanceof Uint8Array);
    if (isKnown) this.#onProgress({ text: 'Reading and checking the file…' });
    const source = isKnown
      ? await openDatabaseFile(blobs, file, () => this.#throwIfStopping())
      : undefined;
    const database = new LabDatabase(this.#files, this.#onProgress, file, source?.pool);
    const { value } = await this.#drive(database.open(source)).finally(() => source?.close());
    this.#database = database;
    this.#events = action ? [value] : [];
    this.#applied = action ? [JSON.stringify(action)] : [];
    return database;
  }

  /** @param planned the step from which the work must stop, whether or not the reader asks */
  async #drive<T>(
    work: Work<T>,
    planned?: number,
  ): Promise<{ value: T; stoppedAt: number | undefined }> {
    let stoppedAt = planned;
    let step = work.next(false);
    for (let count = 1; !step.done; count++) {
      const pause = yieldIfDue();
      if (pause) await pause;
      if (this.#isStopping) stoppedAt = Math.min(stoppedAt ?? count, count);
      step = work.next(stoppedAt !== undefined && count >= stoppedAt);
    }
    return { value: step.value, stoppedAt };
  }

  #throwIfStopping(): void {
    if (this.#isStopping) throw new Stopped();
  }
}
