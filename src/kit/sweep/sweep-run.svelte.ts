// The page's state for a sweep: the measurements so far, their source, and the worker's status.
//
//     known (the build) --start--> running --end--> done (this browser)
//                          ^          | cancel
//                          +----------+  partial results are kept
//
// Each run has its own worker, which is terminated when the run ends or is canceled, when the
// settings change, and when the component unmounts.

import { WorkerJob } from '../play/worker-job.ts';
import type { SweepMessage, SweepRequest } from './serve.ts';
import { type Coordinates, initialSettings, placesOf, type Sweep, type Values } from './sweep.ts';

export type SweepPhase = 'known' | 'running' | 'done' | 'cancelled' | 'failed';

export class SweepRun {
  readonly sweep: Sweep;
  readonly #known: readonly Values[];
  readonly #job: WorkerJob<SweepRequest, SweepMessage>;
  #settings: Coordinates = $state.raw({});
  #values: readonly (Values | undefined)[] = $state.raw([]);
  #phase: SweepPhase = $state('known');
  #failure = $state('');

  /** @param known the build-time measurements of every point, with the initial settings */
  constructor(sweep: Sweep, known: readonly Values[], createWorker: () => Worker) {
    this.sweep = sweep;
    this.#known = known;
    this.#job = new WorkerJob<SweepRequest, SweepMessage>(
      createWorker,
      (message) => this.#onMessage(message),
      () => this.#fail('The worker could not be started.'),
    );
    this.#settings = initialSettings(sweep);
    this.#values = known;
  }

  get settings(): Coordinates {
    return this.#settings;
  }
  readonly places: readonly Coordinates[] = $derived.by(() => placesOf(this.sweep, this.#settings));
  /** The measurements of each point; undefined until it has been measured. */
  get values(): readonly (Values | undefined)[] {
    return this.#values;
  }
  get phase(): SweepPhase {
    return this.#phase;
  }
  get failure(): string {
    return this.#failure;
  }
  readonly measured: number = $derived.by(
    () => this.#values.filter((values) => values !== undefined).length,
  );
  /** True if the current settings are those that the build measured. */
  readonly comparable: boolean = $derived.by(() => this.#isInitial(this.#settings));
  /** The number of points whose measurements differ from those of the build. */
  readonly differing: number = $derived.by(() =>
    this.comparable ? this.#values.filter((values, at) => values && !this.#agrees(at)).length : 0,
  );

  /** Changes a setting, and measures again unless the build-time results apply. */
  choose(setting: string, value: number): void {
    this.#job.stop();
    this.#settings = { ...this.#settings, [setting]: value };
    if (this.#isInitial(this.#settings)) this.#showKnown();
    else this.start();
  }

  #showKnown(): void {
    this.#values = this.#known;
    this.#phase = 'known';
  }

  /** Measures every point in a new worker. */
  start(): void {
    this.#values = this.places.map(() => undefined);
    this.#phase = 'running';
    try {
      const places = this.places.map((place) => ({ ...place }));
      this.#job.start({ sweep: this.sweep.id, places });
    } catch (error) {
      this.#fail((error as Error).message);
    }
  }

  cancel(): void {
    this.#job.stop();
    this.#phase = 'cancelled';
  }

  /** Terminates the worker. */
  destroy(): void {
    this.#job.stop();
  }

  #onMessage(message: SweepMessage): void {
    switch (message.kind) {
      case 'measured':
        this.#values = this.#values.with(message.index, message.values);
        break;
      case 'failed':
        this.#fail(message.message);
        break;
      case 'end':
        this.#job.stop();
        this.#phase = 'done';
    }
  }

  #fail(message: string): void {
    this.#job.stop();
    this.#failure = message;
    this.#phase = 'failed';
  }

  #isInitial(settings: Coordinates): boolean {
    return Object.entries(initialSettings(this.sweep)).every(([id, at]) => settings[id] === at);
  }

  #agrees(at: number): boolean {
    return JSON.stringify(this.#values[at]) === JSON.stringify(this.#known[at]);
  }
}
