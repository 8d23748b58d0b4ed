// The page's reactive state for the workbench: its phase, the latest reading, and its commands.

import {
  storedDatabases,
  type Tuning,
  type TuningOptions,
  type VerifyReport,
} from '../../kit/engine.ts';
import { WorkerClient, type WorkerError } from '../../kit/page/worker-client.ts';
import { counted, grouped } from '../../kit/text/format.ts';
import { download } from '../../kit/ui/download.ts';
import type { Host } from './host.ts';
import { LOAD_DEFAULT, type LoadSettings, validateLoad } from './load.ts';
import { defaultTuning, START_OPENING, START_TUNING } from './options.ts';
import { type Point, pointOf, withPoint } from './points.ts';
import type { Message, Opened, OpeningOptions, OpenRequest, Reading } from './protocol.ts';

const NAME = 'workbench';
/** The interval between readings: frequent enough to follow, and cheap to draw. */
const READING_MS = 250;
const CALM_READING_MS = 1000;

type Calls = Host['calls'];

export type Phase = 'closed' | 'opening' | 'open';

class Bench {
  readonly name = NAME;
  phase: Phase = $state('closed');
  opened: Opened | undefined = $state.raw();
  reading: Reading | undefined = $state.raw();
  points: readonly Point[] = $state.raw([]);
  load: LoadSettings = $state.raw(LOAD_DEFAULT);
  tuning: Tuning = $state.raw({ ...defaultTuning(), ...START_TUNING } as Tuning);
  opening: OpeningOptions = $state.raw(START_OPENING);
  /** The latest status message. */
  status = $state(
    'Start runs a real database in your browser, with clients that write and read as fast as they can.',
  );
  failed = $state(false);
  /** The operation in progress, for the buttons. */
  doing = $state('');
  loadState: 'none' | 'running' | 'paused' = $state('none');
  #preview: Promise<Opened | undefined> | undefined;
  readonly #worker = new WorkerClient<Calls, Message>(
    () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module', name: NAME }),
    (message) => this.#receive(message),
  );

  /** Opens the database if necessary, and starts the workload. */
  async start(): Promise<void> {
    const fault = validateLoad(this.load);
    if (fault !== undefined) return this.#setStatus(fault, true);
    if (this.phase === 'closed') await this.#open();
    if (this.phase === 'open' && (await this.#try('startLoad', this.load)))
      this.loadState = 'running';
  }

  /** Shows the data of an earlier visit, without keeping the database open. */
  async previewIfStored(): Promise<void> {
    const stored = await storedDatabases().catch(() => []);
    if (!stored.some(({ name }) => name === NAME) || this.phase !== 'closed') return;
    // Another tab may have the database open. Start reports that, and any other failure.
    this.#preview = this.#worker.call('preview', this.#openRequest()).catch(() => undefined);
    const opened = await this.#preview;
    if (this.phase !== 'closed') return;
    this.opened = opened;
    this.#gone(opened && 'This is the data of an earlier visit. Start runs the workload on it.');
  }

  async #open(): Promise<void> {
    this.phase = 'opening';
    this.#setStatus('Opening …');
    await this.#preview;
    const opened = await this.#try('open', this.#openRequest());
    if (opened === undefined) this.#gone();
    else this.#isOpen(opened.body, 'Open');
  }

  async pause(): Promise<void> {
    if (await this.#try('pauseLoad', undefined)) this.loadState = 'paused';
  }

  async resume(): Promise<void> {
    if (await this.#try('resumeLoad', undefined)) this.loadState = 'running';
  }

  /** Stops the workload and closes the database cleanly. */
  async stop(): Promise<void> {
    if (await this.#try('close', undefined)) this.#gone('Closed. The data has been kept.');
  }

  async destroy(): Promise<void> {
    if (this.phase === 'closed') await this.#open();
    if (!(await this.#try('destroy', undefined))) return;
    this.#gone('The database and all its files have been deleted.');
    this.reading = undefined;
    this.points = [];
  }

  async crash(): Promise<void> {
    const crashed = await this.#try('crash', undefined, 'crashing');
    if (crashed === undefined) return;
    const { written, recovered, openMs } = crashed.body;
    this.#isOpen(crashed.body, 'Crashed and reopened');
    const counts = `Writes: ${grouped(written)}. Recovered: ${grouped(recovered)}. Lost: ${grouped(written - recovered)}.`;
    this.#setStatus(`The store was killed. Reopening it took ${openMs.toFixed(1)} ms. ${counts}`);
  }

  /** Reopens the database, to apply options that are read only when it opens. */
  async reopen(opening: OpeningOptions): Promise<string | undefined> {
    this.opening = opening;
    if (this.phase !== 'open') return undefined;
    const opened = await this.#try('reopen', opening, 'reopening');
    if (opened === undefined) return this.status;
    this.#isOpen(opened.body, 'Reopened');
    return undefined;
  }

  /** @returns an error message if the options are rejected */
  async setOptions(options: TuningOptions): Promise<string | undefined> {
    if (this.phase !== 'open') {
      this.tuning = { ...this.tuning, ...options } as Tuning;
      return undefined;
    }
    const set = await this.#try('setOptions', options);
    if (set === undefined) return this.status;
    this.tuning = set.body;
    return undefined;
  }

  /** Changes the workload's settings. A running workload uses them immediately. */
  async setLoad(load: LoadSettings): Promise<void> {
    this.load = load;
    const fault = validateLoad(load);
    if (fault !== undefined) this.#setStatus(fault, true);
    else if (this.failed) this.#setStatus('');
    if (fault === undefined && this.loadState !== 'none') await this.#try('changeLoad', load);
  }

  /** Runs a flush or compaction and reports its duration. */
  async run(call: 'flush' | 'compact', doing: string, done: string): Promise<void> {
    const beganMs = performance.now();
    if (await this.#try(call, undefined, doing)) {
      const tookMs = Math.round(performance.now() - beganMs);
      this.#setStatus(`${done} It took ${grouped(tookMs)} ms.`);
    }
  }

  async hold(call: 'takeSnapshot' | 'releaseSnapshots' | 'holdScan' | 'releaseScans') {
    await this.#try(call, undefined);
  }

  async verify(): Promise<void> {
    const verified = await this.#try('verify', undefined, 'verifying');
    if (verified !== undefined) this.#setStatus(verdictOf(verified.body), !verified.body.valid);
  }

  /** Creates a backup or export in the worker, and downloads it. */
  async download(call: 'backup' | 'export', fileName: string): Promise<void> {
    const made = await this.#try(call, undefined, 'copying');
    if (made === undefined) return;
    download(fileName, made.body);
    this.#setStatus(`${fileName} has ${grouped(made.body.size)} bytes.`);
  }

  /** Suspends all work while the page is hidden. */
  hide(hidden: boolean): void {
    if (this.phase === 'open') this.#worker.call('hide', hidden).catch(() => {});
  }

  /** Terminates the worker when the page is unloaded. */
  end(): void {
    this.#worker.stop();
  }

  #openRequest(): OpenRequest {
    const calm = matchMedia('(prefers-reduced-motion: reduce)').matches;
    const { opening, tuning } = this;
    return { name: NAME, opening, tuning, readingMs: calm ? CALM_READING_MS : READING_MS };
  }

  #isOpen(opened: Opened, how: string): void {
    this.phase = 'open';
    this.opened = opened;
    this.tuning = opened.tuning;
    const { records, openMs } = opened;
    const found = records === 0 ? '' : ` Recovery replayed ${counted(records, 'record')}.`;
    this.#setStatus(`${how} in ${openMs.toFixed(1)} ms.${found}`);
  }

  #gone(status?: string): void {
    this.#worker.stop();
    this.phase = 'closed';
    this.loadState = 'none';
    if (status !== undefined) this.#setStatus(status);
  }

  #receive(message: Message): void {
    if ('reading' in message) {
      this.points = withPoint(this.points, pointOf(message.reading, this.reading));
      this.reading = message.reading;
    } else {
      this.loadState = 'none';
      this.#setStatus(`The load has ended. ${message.loadEnded}`, true);
    }
  }

  #setStatus(status: string, failed = false): void {
    this.status = status;
    this.failed = failed;
  }

  /** @returns the response, or undefined after showing the error */
  async #try<N extends keyof Calls>(
    call: N,
    body: Parameters<Calls[N]>[0],
    doing = '',
  ): Promise<{ readonly body: Awaited<ReturnType<Calls[N]>> } | undefined> {
    if (this.phase === 'closed') return undefined;
    this.doing = doing;
    try {
      return {
        body: await this.#worker.call(call, $state.snapshot(body) as Parameters<Calls[N]>[0]),
      };
    } catch (error) {
      const { kind, message } = error as WorkerError;
      if (kind !== 'stopped') this.#setStatus(message, true);
      return undefined;
    } finally {
      this.doing = '';
    }
  }
}

/** The page's single instance, shared by the figure's island and the options island. */
export const bench = new Bench();

function verdictOf({ valid, files, tables, entries, bytes, problems }: VerifyReport): string {
  if (valid)
    return `Verified ${counted(files.length, 'file')}, ${counted(tables, 'table')}, ${counted(entries, 'entry', 'entries')}, ${grouped(bytes)} bytes. All checksums are valid.`;
  const [first] = problems;
  return `${counted(problems.length, 'problem')}. The first: ${first?.file}, ${first?.code}: ${first?.message}`;
}
