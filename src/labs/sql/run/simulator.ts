// Runs histories. It keeps the cluster of the latest one, so appending an action runs only that
// action. Any other history starts over on a new cluster.

import type { LabAction } from '../actions.ts';
import type { LabEvent } from '../events.ts';
import { type CsvFiles, LabCluster, type OnProgress } from './cluster.ts';

export class Simulator {
  readonly #files: CsvFiles;
  readonly #onProgress: OnProgress | undefined;
  #cluster: LabCluster | undefined;
  /** The actions that the cluster has run, as JSON, and their events. */
  #applied: string[] = [];
  #events: LabEvent[][] = [];

  constructor(files: CsvFiles = new Map(), onProgress?: OnProgress) {
    this.#files = files;
    this.#onProgress = onProgress;
  }

  /** Returns the events of each action. */
  run(actions: readonly LabAction[]): LabEvent[][] {
    const wanted = actions.map((action) => JSON.stringify(action));
    if (!this.#cluster || this.#applied.some((action, index) => action !== wanted[index])) {
      this.#cluster = new LabCluster(this.#files, this.#onProgress);
      this.#cluster.open();
      this.#events = [];
    }
    for (const action of actions.slice(this.#events.length))
      this.#events.push(this.#cluster.apply(action));
    this.#applied = wanted;
    return [...this.#events];
  }
}
