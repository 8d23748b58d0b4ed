// The reader's session in the lab: the figure's player, the worker that its scenario preloads from,
// and the files that the reader has opened. Presses and files wait in one queue, so none is lost or
// reordered while the worker is busy.

import { WorkerClient } from '../../kit/page/worker-client.ts';
import { Player, type PlayerOf } from '../../kit/play/player.svelte.ts';
import { filesIn, type LabAction, nameOf, type OpenAction, startsDatabase } from './actions.ts';
import { type LabEvent, type Progress, STOPPED_TEXT } from './events.ts';
import { checksumsOf, type FileContents, readFiles } from './files.ts';
import { endingWith, joined, type Report, reportOf } from './replay.ts';
import type { Calls } from './run/worker.ts';
import { SavedWork } from './saved-work.svelte.ts';
import { Recording, sqlLab } from './scenario.ts';

/** The control that started a task, next to which its progress and its problem are shown. */
type Origin = 'editor' | 'file bar';

/** If the worker has not stopped after this long, the reader can terminate it. */
const STOP_MS_MAX = 3_000;

export class Session {
  readonly player: PlayerOf<ReturnType<typeof sqlLab>>;
  /** The worker's current task, if any. */
  progress: Progress | undefined = $state.raw();
  /** The reason that the latest task had no effect. */
  problem = $state('');
  origin: Origin = $state('editor');
  /** Set from a press on Stop until the task has ended. */
  stopping: 'asked' | 'overdue' | undefined = $state();
  readonly saved = new SavedWork();
  /** The result of the latest replay, until the reader dismisses it. */
  report: Report | undefined = $state.raw();
  readonly #recording: Recording;
  readonly #onReplayed: () => void;
  readonly #files = new Map<number, FileContents>();
  readonly #worker = new WorkerClient<Calls, Progress>(
    () => new Worker(new URL('./run/worker.ts', import.meta.url), { type: 'module' }),
    (progress) => (this.progress = progress),
  );
  #queue: Promise<void> = Promise.resolve();
  #isRunningTask = false;
  /** Whether the worker can stop its current task without losing its database. */
  #isInterruptible = false;
  #stopTimer: ReturnType<typeof setTimeout> | undefined;
  /** The action that the worker ran in place of the latest press, because it was stopped. */
  #stopped: LabAction | undefined;

  constructor(opening: readonly LabEvent[], onReplayed: () => void) {
    this.#recording = new Recording(opening);
    this.#onReplayed = onReplayed;
    this.player = new Player({
      ...sqlLab(this.#recording),
      preload: (actions) => this.#preload(actions),
    });
  }

  /** The saved actions that the reader has neither repeated nor discarded, and the current ones. */
  get work(): readonly LabAction[] {
    const { actions } = this.player.run.history;
    return joined(this.saved.missingFrom(actions), actions);
  }

  /**
   * Resolves once the action is on the timeline or has failed.
   * @param isPlayed whether to narrate the action step by step, instead of showing its result
   */
  act(action: LabAction, isPlayed = false): Promise<void> {
    const isFileTask = action.do === 'import' || startsDatabase(action);
    const timed = action.do === 'run' ? { ...action, timeMs: Date.now() } : action;
    return this.#enqueue(isFileTask ? 'file bar' : 'editor', () => this.#press(timed, isPlayed));
  }

  /** Opens a database, imports a CSV file, or replays the saved or shared work that needs it. */
  openFile(files: readonly File[]): Promise<void> {
    const { player } = this;
    return this.#enqueue('file bar', async () => {
      const { strips, schema } = player.stateAt(player.length);
      const taken = [...strips, ...schema].map(({ name }) => name);
      this.progress = { text: 'Reading the file…' };
      this.#isInterruptible = true;
      const { action, contents } = await readFiles(files, taken);
      if (this.stopping) throw new Error(STOPPED_TEXT);
      const actions = this.work;
      const checksums = checksumsOf({ action, contents });
      const awaited = filesIn(actions).filter(({ checksum }) => !this.#files.has(checksum));
      const same = awaited.findLast(({ checksum }) => checksums.includes(checksum));
      const original = same ?? awaited.findLast((one) => nameOf(one) === nameOf(action));
      const { checksum } = action;
      this.#files.set(checksum, contents);
      if (original === undefined) return this.#press(action, false);
      const supplied = actions.map((one) =>
        'checksum' in one && one.checksum === original.checksum ? { ...one, checksum } : one,
      );
      const ordered = endingWith(supplied, actions.indexOf(original));
      await this.#rerun(ordered, same ? [] : [nameOf(original)]).catch((error: Error) => {
        this.#files.delete(checksum);
        throw error;
      });
    });
  }

  /** Runs the saved actions and the current ones. Like a share link, they ask for their files. */
  restore(): Promise<void> {
    const last = this.saved.earlier.length - 1;
    return this.#enqueue('editor', () => this.#rerun(endingWith(this.work, last), []));
  }

  /** Returns the size of a database file, or 0 if the reader has not supplied it. */
  sizeOf({ checksum }: OpenAction): number {
    const contents = this.#files.get(checksum);
    return contents && 'database' in contents ? contents.database.size : 0;
  }

  /** Ends the current task. Only a worker that cannot end it by itself is terminated. */
  stop(): void {
    if (this.progress === undefined || this.stopping === 'asked') return;
    if (!this.#isInterruptible || this.stopping === 'overdue') {
      this.#worker.stop(`${STOPPED_TEXT} The next statement restores the data before it runs.`);
      return;
    }
    this.stopping = 'asked';
    this.#stopTimer = setTimeout(() => (this.stopping = 'overdue'), STOP_MS_MAX);
    // If the worker fails, the task reports that.
    this.#worker.call('stop', undefined).catch(() => {});
  }

  close(): void {
    this.#worker.stop();
  }

  async #press(action: LabAction, isPlayed: boolean): Promise<void> {
    const { player } = this;
    // A branch would have to load the file again, so a store continues from its latest statement.
    const isOnLiveStore =
      player.state.isOnStore && player.state.file === player.stateAt(player.length).file;
    if (player.playing || isOnLiveStore) player.seek(player.length);
    const { run, cursor } = player;
    await player.act(action);
    const stopped = this.#stopped;
    if (stopped) {
      this.problem = '';
      player.seek(cursor);
      await player.act(stopped);
    }
    if (player.run !== run && (stopped || !isPlayed)) player.seek(player.length);
  }

  /** Runs the actions on a new worker, because the current one may have run them without a file. */
  async #rerun(actions: readonly LabAction[], changed: readonly string[]): Promise<void> {
    const history = { ...this.player.run.history, actions };
    this.#worker.stop();
    await this.#simulate(history.actions, 0);
    this.player.replace(history, 'linked', Number.POSITIVE_INFINITY);
    this.report = reportOf(this.player.run, [...(this.report?.changed ?? []), ...changed]);
    this.#onReplayed();
    this.saved.earlier = [];
  }

  #enqueue(origin: Origin, task: () => Promise<void>): Promise<void> {
    this.problem = '';
    this.#queue = this.#queue.then(async () => {
      this.origin = origin;
      this.#isRunningTask = true;
      await task().catch((error: Error) => (this.problem = error.message));
      this.#isRunningTask = false;
      clearTimeout(this.#stopTimer);
      this.progress = undefined;
      this.stopping = undefined;
      this.#stopped = undefined;
    });
    return this.#queue;
  }

  #preload(history: readonly LabAction[]): Promise<void> | undefined {
    // A link replaces the run, even if only the Back button has led to it.
    if (!this.#isRunningTask) this.saved.earlier = this.work;
    const knownCount = this.#recording.countKnown(history);
    if (knownCount === history.length) return undefined;
    const preloaded = this.#simulate(history, knownCount).catch((error: Error) => {
      // The player shows a failure in the caption, which is too short for the reason.
      this.problem = error.message;
      throw new Error('Nothing has changed. The lab’s message gives the reason.');
    });
    // The player opens a share link by itself, and later presses must wait for that too.
    const onOpened = (): void => {
      this.report = filesIn(history).length > 0 ? reportOf(this.player.run, []) : undefined;
      this.#onReplayed();
    };
    if (!this.#isRunningTask)
      void this.#enqueue('editor', () => preloaded.then(onOpened, () => {}));
    return preloaded;
  }

  /** Records the events of the actions from index `knownCount` on. */
  async #simulate(history: readonly LabAction[], knownCount: number): Promise<void> {
    // Databases are independent, so the actions of an earlier one need not run again.
    const first = Math.max(history.slice(0, knownCount + 1).findLastIndex(startsDatabase), 0);
    const start = history.findLast(startsDatabase);
    this.#isInterruptible =
      start === history.at(-1) || (start?.do === 'open' && start.isOnStore === true);
    this.progress ??= { text: 'Running…' };
    const { events, stopped } = await this.#worker.call('run', {
      actions: history.slice(first),
      knownCount: knownCount - first,
      files: this.#files,
    });
    this.#recording.add(stopped ? history.with(-1, stopped) : history, events);
    this.#stopped = stopped;
    if (stopped) throw new Error(STOPPED_TEXT);
  }
}
