// A player that has a worker simulate each history before it shows it. Presses wait in a queue, so
// none is lost while the worker is busy.

import { actionsAt } from '../../kit/play/history.ts';
import { Player } from '../../kit/play/player.svelte.ts';
import { WorkerClient } from '../../kit/play/worker-client.ts';
import { type LabAction, startsCluster } from './actions.ts';
import type { LabEvent } from './events.ts';
import { checksumsOf, type FileContents, readFiles } from './files.ts';
import type { Calls } from './run/worker.ts';
import { Recording, type Replay, sqlLab } from './scenario.ts';
import type { LabState } from './state.ts';

export class LabPlayer extends Player<Replay, LabAction, LabState, LabEvent> {
  /** The worker's current task. Empty while it is idle. */
  progress = $state('');
  /** The reason that the latest press had no effect. */
  problem = $state('');
  /** Whether `progress` and `problem` are about a file that the reader has chosen. */
  isAboutFile = $state(false);
  readonly #recording: Recording;
  readonly #files = new Map<number, FileContents>();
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
    void this.perform(action);
  }

  /** Like `act`, but resolves once the action is on the timeline or has failed. */
  perform(action: LabAction): Promise<void> {
    const timed = action.do === 'run' ? { ...action, timeMs: Date.now() } : action;
    return this.#enqueue(async () => {
      this.isAboutFile = action.do === 'import';
      await this.#act(timed);
      if (this.isAboutFile) this.seek(this.length);
    });
  }

  override open(fragment: string): Promise<void> {
    return this.#enqueue(async () => {
      const { decodeLink } = await import('../../kit/play/link.ts');
      const link = decodeLink(fragment, this.scenario);
      if (link.ok) await this.#simulate(link.shared.history.actions);
      await super.open(fragment);
    });
  }

  /** Opens a database, imports a CSV file, or supplies the file that a share link lacks. */
  openFile(files: readonly File[]): Promise<void> {
    return this.#enqueue(async () => {
      this.isAboutFile = true;
      const { strips, schema } = this.stateAt(this.length);
      const taken = [...strips, ...schema].map(({ name }) => name);
      const { action, contents } = await readFiles(files, taken);
      this.#files.set(action.checksum, contents);
      const missing = checksumsOf({ action, contents }).find((checksum) =>
        this.entries.some(
          ({ event }) => event.type === 'lab.rejected' && event.missing === checksum,
        ),
      );
      if (missing !== undefined) {
        this.#files.set(missing, contents);
        return this.#rerun();
      }
      await this.#act(action);
      this.seek(this.length);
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
    const actions = actionsAt(this.run, this.cursor, action);
    await this.#simulate(actions, Math.max(0, actions.findLastIndex(startsCluster)));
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
    this.#queue = this.#queue
      .then(() => {
        this.isAboutFile = false;
        return task();
      })
      .catch((error: Error) => {
        this.problem = error.message;
      });
    return this.#queue;
  }

  /** Records the events of the actions from index `first` on. */
  async #simulate(actions: readonly LabAction[], first = 0): Promise<void> {
    if (actions.length === 0) return;
    this.progress = this.isAboutFile ? 'Reading the file…' : 'Running…';
    try {
      const request = { actions: actions.slice(first), files: this.#files };
      this.#recording.add(actions, await this.#worker.call('run', request));
    } finally {
      this.progress = '';
    }
  }
}
