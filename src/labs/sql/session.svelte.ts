// The reader's session in the lab: the figure's player, the worker that its scenario preloads from,
// and the files that the reader has opened. Presses and files wait in one queue, so none is lost or
// reordered while the worker is busy.

import { Player, type PlayerOf } from '../../kit/play/player.svelte.ts';
import { WorkerClient } from '../../kit/play/worker-client.ts';
import { type LabAction, startsCluster } from './actions.ts';
import type { LabEvent } from './events.ts';
import { checksumsOf, type FileContents, readFiles } from './files.ts';
import type { Calls } from './run/worker.ts';
import { Recording, sqlLab } from './scenario.ts';

/** The control that started a task, next to which its progress and its problem are shown. */
type Origin = 'editor' | 'file bar';

export class Session {
  readonly player: PlayerOf<ReturnType<typeof sqlLab>>;
  /** The worker's current task. Empty while it is idle. */
  progress = $state('');
  /** The reason that the latest task had no effect. */
  problem = $state('');
  origin: Origin = $state('editor');
  readonly #recording: Recording;
  readonly #files = new Map<number, FileContents>();
  readonly #worker = new WorkerClient<Calls, string>(
    () => new Worker(new URL('./run/worker.ts', import.meta.url), { type: 'module' }),
    (progress) => (this.progress = progress),
  );
  #queue: Promise<void> = Promise.resolve();
  #isRunningTask = false;

  constructor(opening: readonly LabEvent[]) {
    this.#recording = new Recording(opening);
    this.player = new Player({
      ...sqlLab(this.#recording),
      preload: (actions) => this.#preload(actions),
    });
  }

  /** Resolves once the action is on the timeline or has failed. */
  act(action: LabAction): Promise<void> {
    if (action.do === 'import') return this.#enqueue('file bar', () => this.#load(action));
    const timed = action.do === 'run' ? { ...action, timeMs: Date.now() } : action;
    return this.#enqueue('editor', () => this.#press(timed));
  }

  /** Opens a database, imports a CSV file, or supplies the file that a share link lacks. */
  openFile(files: readonly File[]): Promise<void> {
    const { player } = this;
    return this.#enqueue('file bar', async () => {
      const { strips, schema } = player.stateAt(player.length);
      const taken = [...strips, ...schema].map(({ name }) => name);
      const { action, contents } = await readFiles(files, taken);
      this.#files.set(action.checksum, contents);
      const missing = checksumsOf({ action, contents }).find((checksum) =>
        player.entries.some(
          ({ event }) => event.type === 'lab.rejected' && event.missing === checksum,
        ),
      );
      if (missing === undefined) return this.#load(action);
      this.#files.set(missing, contents);
      return this.#rerun();
    });
  }

  /** Abandons the action that the worker is running. */
  stop(): void {
    this.#worker.stop('Stopped. The action had no effect.');
  }

  async #press(action: LabAction): Promise<void> {
    if (this.player.playing) this.player.seek(this.player.length);
    await this.player.act(action);
  }

  /** Shows the contents of a file without playback. */
  async #load(action: LabAction): Promise<void> {
    const { run } = this.player;
    await this.#press(action);
    if (this.player.run !== run) this.player.seek(this.player.length);
  }

  /** Runs the history on a new worker, because the current one has run it without a file. */
  async #rerun(): Promise<void> {
    const history = { ...this.player.run.history };
    this.#worker.stop();
    await this.#simulate(history.actions, 0);
    this.player.replace(history, 'linked', Number.POSITIVE_INFINITY);
  }

  #enqueue(origin: Origin, task: () => Promise<void>): Promise<void> {
    this.problem = '';
    this.#queue = this.#queue.then(async () => {
      this.origin = origin;
      this.#isRunningTask = true;
      await task().catch((error: Error) => (this.problem = error.message));
      this.#isRunningTask = false;
    });
    return this.#queue;
  }

  #preload(history: readonly LabAction[]): Promise<void> {
    // Clusters are independent, so those before the last are run only if they lack a recording.
    const start = Math.max(history.findLastIndex(startsCluster), 0);
    const first = this.#recording.has(history.slice(0, start)) ? start : 0;
    const preloaded = this.#simulate(history, first).catch((error: Error) => {
      // The player shows a failure in the caption, which is too short for the reason.
      this.problem = error.message;
      throw new Error('Nothing has changed. The message below gives the reason.');
    });
    // The player opens a share link by itself, and later presses must wait for that too.
    if (!this.#isRunningTask) void this.#enqueue('editor', () => preloaded.catch(() => {}));
    return preloaded;
  }

  /** Records the events of the actions from index `first` on. */
  async #simulate(history: readonly LabAction[], first: number): Promise<void> {
    if (history.length === 0) return;
    const isFileTask = this.#isRunningTask && this.origin === 'file bar';
    this.progress = isFileTask ? 'Reading the file…' : 'Running…';
    try {
      const request = { actions: history.slice(first), files: this.#files };
      this.#recording.add(history, await this.#worker.call('run', request));
    } finally {
      this.progress = '';
    }
  }
}
