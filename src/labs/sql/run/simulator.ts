// Runs histories. It keeps the cluster of the latest one, so appending an action runs only that
// action. Any other history starts over on a new cluster.

import { type LabAction, type StartAction, startsCluster } from '../actions.ts';
import type { LabEvent } from '../events.ts';
import { LabCluster, type LabFiles, type OnProgress } from './cluster.ts';

export class Simulator {
  readonly #files: LabFiles;
  readonly #onProgress: OnProgress | undefined;
  #cluster: LabCluster | undefined;
  /** The actions that the cluster has run, as JSON, and their events. */
  #applied: string[] = [];
  #events: LabEvent[][] = [];

  constructor(files: LabFiles = new Map(), onProgress?: OnProgress) {
    this.#files = files;
    this.#onProgress = onProgress;
  }

  /** Returns the events of each action. @throws the reason that a database file was not loaded */
  run(actions: readonly LabAction[]): LabEvent[][] {
    const start = actions.findLastIndex(startsCluster);
    if (start > 0) return [...this.run(actions.slice(0, start)), ...this.run(actions.slice(start))];
    const wanted = actions.map((action) => JSON.stringify(action));
    const continues = this.#applied.every((action, index) => action === wanted[index]);
    const cluster = (continues && this.#cluster) || this.#start(actions.find(startsCluster));
    // A cluster is not reused after an action has thrown.
    this.#cluster = undefined;
    for (const action of actions.slice(this.#events.length))
      this.#events.push(cluster.apply(action));
    if (actions.length > 0) this.#cluster = cluster;
    this.#applied = wanted;
    return [...this.#events];
  }

  /** If this throws, the previous cluster remains usable. */
  #start(action: StartAction | undefined): LabCluster {
    const source = action?.do === 'open' ? action : undefined;
    const cluster = new LabCluster(this.#files, this.#onProgress, source);
    const events = cluster.open();
    this.#events = action ? [events] : [];
    return cluster;
  }
}
