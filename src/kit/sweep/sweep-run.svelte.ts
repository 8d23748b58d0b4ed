// The page's state for a sweep: the measurements so far, their source, and the worker's status.
//
//     known (the build) --start--> running --end--> done (this browser)
//                          ^          | cancel
//                          +----------+  partial results are kept
//
// Each run has its own worker, which is terminated when the run ends or is canceled, when the
// settings change, and when the component unmounts.

import { WorkerClient, type WorkerError } from '../page/worker-client.ts';
import type { Measured, SweepCalls } from './serve.ts';
import { type Coordinates, initialSettings, placesOf, type Sweep, type Values } from './sweep.ts';

export type SweepPhase = 'known' | 'running' | 'done' | 'cancelled' | 'failed';

export class SweepRun {
  readonly sweep: Sweep;
  readonly #known: readonly Values[];
  readonly #worker: WorkerClient<SweepCalls, Measured>;
  #settings: Coordinates = $state.raw({});
  #values: readonly (Values | undefined)[] = $state.raw([]);
  #phase: SweepPhase = $state('known');
  #failure = $state('');

  /** @param known the build-time measurements of every point, with the initial settings */
  constructor(sweep: Sweep, known: readonly Values[], createWorker: () => Worker) {
    this.sweep = sweep;
    this.#known = known;
    this.#worker = new WorkerClient(createWorker, ({ index, values }) => {
      this.#values = this.#values.with(index, values);
    });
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
    this.#worker.stop();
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
    const places = this.places.map((place) => ({ ...place }));
    this.#worker.stop();
    this.#worker.call('measure', { id: this.sweep.id, places }).then(
      () => this.#end('done'),
      ({ kind, message }: WorkerError) => {
        if (kind === 'stopped') return;
        this.#failure = kind === 'thrown' ? message : 'The worker could not be started.';
        this.#end('failed');
      },
    );
  }

  cancel(): void {
    this.#end('cancelled');
  }

  /** Terminates the worker. */
  destroy(): void {
    this.#worker.stop();
  }

  #end(phase: SweepPhase): void {
    this.#worker.stop();
    this.#phase = phase;
  }

  #isInitial(settings: Coordinates): boolean {
    return Object.entries(initialSettings(this.sweep)).every(([id, at]) => settings[id] === at);
  }

  #agrees(at: number): boolean {
    return JSON.stringify(this.#values[at]) === JSON.stringify(this.#known[at]);
  }
}
