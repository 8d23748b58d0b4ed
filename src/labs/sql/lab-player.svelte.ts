// A player that has a worker simulate each history before it shows it. Presses wait in a queue, so
// none is lost while the worker is busy.

import { crc32, utf8 } from '../../kit/engine.ts';
import { actionsAt } from '../../kit/play/history.ts';
import { Player } from '../../kit/play/player.svelte.ts';
import { WorkerClient } from '../../kit/play/worker-client.ts';
import { CSV_BYTES_MAX, type LabAction, tableNameOf } from './actions.ts';
import type { LabEvent } from './events.ts';
import type { Calls } from './run/worker.ts';
import { Recording, type Replay, sqlLab } from './scenario.ts';
import type { LabState } from './state.ts';

export class LabPlayer extends Player<Replay, LabAction, LabState, LabEvent> {
  /** The worker's current task. Empty while it is idle. */
  progress = $state('');
  /** The reason that the latest press had no effect. */
  problem = $state('');
  readonly #recording: Recording;
  readonly #files = new Map<number, string>();
  readonly #worker = new WorkerClient<Calls, string>(
    () => new Worker(new URL('./run/worker.ts', import.meta.url), { type: 'module' }),
    (progress) => (this.progress = progress),
  );
  #queue: Promise<void> = Promise.resolve();

  constructor(opening: readonly LabEvent[]) {
    const recording = new Recording(opening);
    super(sqlLab(recording));
    this.#recording = recording;
  }

  override act(action: LabAction): void {
    void this.#enqueue(() => this.#act(action));
  }

  override open(fragment: string): Promise<void> {
    return this.#enqueue(async () => {
      const { decodeLink } = await import('../../kit/play/link.ts');
      const link = decodeLink(fragment, this.scenario);
      if (link.ok) await this.#simulate(link.shared.history.actions);
      await super.open(fragment);
    });
  }

  /** Imports a CSV file as a table, or supplies the file that a share link lacks. */
  importFile(file: File): Promise<void> {
    return this.#enqueue(async () => {
      if (file.size > CSV_BYTES_MAX)
        throw new Error(`The file was not imported: it is larger than ${CSV_BYTES_MAX / 1e6} MB.`);
      const text = await file.text();
      const checksum = crc32(utf8(text));
      this.#files.set(checksum, text);
      const { missing, strips } = this.stateAt(this.length);
      if (missing?.checksum === checksum) return this.#rerun();
      const taken = strips.map(({ name }) => name);
      await this.#act({ do: 'import', table: tableNameOf(file.name, taken), checksum });
    });
  }

  /** Abandons the action that the worker is running. */
  stop(): void {
    this.#worker.stop('Stopped. The action had no effect.');
  }

  override destroy(): void {
    super.destroy();
    this.#worker.stop();
  }

  async #act(action: LabAction): Promise<void> {
    if (this.playing) this.seek(this.length);
    const { place } = this;
    await this.#simulate(actionsAt(this.run, this.cursor, action));
    // The reader may have moved on the timeline in the meantime.
    this.restore(place);
    super.act(action);
  }

  async #rerun(): Promise<void> {
    const history = { ...this.run.history };
    this.#worker.stop();
    await this.#simulate(history.actions);
    this.replace(history, 'linked', Number.POSITIVE_INFINITY);
  }

  #enqueue(task: () => Promise<void>): Promise<void> {
    this.problem = '';
    this.#queue = this.#queue.then(task).catch((error: Error) => {
      this.problem = error.message;
    });
    return this.#queue;
  }

  async #simulate(actions: readonly LabAction[]): Promise<void> {
    if (actions.length === 0) return;
    this.progress = 'Running…';
    try {
      this.#recording.add(actions, await this.#worker.call('run', { actions, files: this.#files }));
    } catch (error) {
      this.#worker.stop();
      throw error;
    } finally {
      this.progress = '';
    }
  }
}
