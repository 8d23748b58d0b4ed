// Connects a scenario to SQLite (docs/decisions/0071). SQLite turns a history into a list of events
// for each action, and the scenario's world only emits those lists:
//
//     content/recorded/sqlite/ ──┐
//     preload ──► worker ────────┴──► Results ──► Replay ──► player

import { WorkerClient } from '../../../kit/page/worker-client.ts';
import type { AnyAction, Context } from '../../../kit/play/scenario.ts';

/** The events of each history's last action, by the history's key. */
export type Recording<E> = Readonly<Record<string, readonly E[]>>;

/** Runs a history on SQLite, and returns the events of each action. */
export type Execute<A, E> = (actions: readonly A[]) => E[][];

/** Every press runs its whole history, so the length is limited. */
const ACTIONS_MAX = 200;

/** Returns a recording of a history and all of its prefixes. */
export function recordingOf<E>(actions: readonly AnyAction[], events: E[][]): Recording<E> {
  return Object.fromEntries(events.map((own, last) => [keyOf(actions.slice(0, last + 1)), own]));
}

function keyOf(actions: readonly AnyAction[]): string {
  return actions.map((action) => Object.values(action).join(' ')).join(', ');
}

export class Results<A extends AnyAction, E> {
  /** Takes the place of the worker in Node. The build omits it, so every cue must be recorded. */
  execute: Execute<A, E> | undefined;
  readonly #known: Recording<E>;
  readonly #worker: WorkerClient<{ execute: Execute<A, E> }>;
  #hasLoaded = false;

  constructor(recording: Recording<E>, createWorker: () => Worker) {
    this.#known = { ...recording };
    this.#worker = new WorkerClient(createWorker);
  }

  /** Returns the members of a scenario whose every history implicitly begins with `setup`. */
  startingWith(setup: A) {
    return {
      create: ({ trace }: Context<E>) => new Replay(this, trace, setup),
      preload: (actions: readonly A[], report: (progress: string) => void) =>
        this.#preload([setup, ...actions.slice(0, ACTIONS_MAX)], report),
    };
  }

  /** Returns the events of the last action. */
  eventsOf(actions: readonly A[]): readonly E[] {
    const events = this.#known[keyOf(actions)] ?? this.execute?.(actions).at(-1);
    if (events) return events;
    throw new Error(
      `"${keyOf(actions)}" is not recorded; list it in histories.ts, and use npm run record`,
    );
  }

  #preload(actions: readonly A[], report: (progress: string) => void): Promise<void> | undefined {
    if (this.execute || keyOf(actions) in this.#known) return undefined;
    if (!this.#hasLoaded) report('Loading SQLite, which will run in your browser…');
    return this.#worker.call('execute', actions).then(
      (events) => {
        this.#hasLoaded = true;
        Object.assign(this.#known, recordingOf(actions, events));
      },
      (error) => {
        this.#worker.stop(); // the next press starts a new worker, which retries the download
        throw error;
      },
    );
  }
}

export class Replay<A extends AnyAction, E> {
  readonly #results: Results<A, E>;
  readonly #trace: (event: E) => void;
  readonly #actions: A[] = [];

  constructor(results: Results<A, E>, trace: (event: E) => void, setup: A) {
    this.#results = results;
    this.#trace = trace;
    this.apply(setup);
  }

  apply(action: A): void {
    if (this.#actions.length > ACTIONS_MAX)
      throw new Error(`It has reached the limit of ${ACTIONS_MAX} actions.`);
    this.#actions.push(action);
    for (const event of this.#results.eventsOf(this.#actions)) this.#trace(event);
  }
}
