// Runs the reader's code in a dedicated worker, which is always terminated afterward.
//
//     page    start worker ......... ready   code ─> begin, case, begin, case, end   terminate
//             fetch parser ......... write ──┘
//                 boot limit ─────────┘       └──────── time limit ────────────┘
//
// 1. The code never blocks the page. The worker is terminated when the time limit expires.
// 2. The time limit starts when the worker is ready, so a slow connection does not count against
//    it.
// 3. Messages from the worker are displayed as text and never evaluated.

import type { CaseResult, CodeMessage, CodeReport } from './harness.ts';

const BOOT_MS_MAX = 20_000;
const RUN_MS_MAX = 2_000;

export interface RunOptions {
  /** Time limit for all cases together. */
  readonly limitMs?: number | undefined;
  /** Cancels the run. Results of completed cases are kept. */
  readonly signal?: AbortSignal;
  /** Called with the title of each case as it starts. */
  readonly onbegin?: (title: string) => void;
  /** Called with all results so far each time a case completes. */
  readonly oncase?: (cases: readonly CaseResult[]) => void;
  /** Called with the completed fraction of the whole run, from 0 to 1. It never decreases. */
  readonly onprogress?: (fraction: number) => void;
}

/** Runs the code. Never rejects. `start` must create a new worker that calls `serve`. */
export function runCode(
  start: () => Worker,
  code: string,
  options: RunOptions = {},
): Promise<CodeReport> {
  return new CodeRun(start, code, options).done;
}

class CodeRun {
  readonly done: Promise<CodeReport>;
  readonly #code: string;
  readonly #limitMs: number;
  readonly #onbegin: (title: string) => void;
  readonly #oncase: (cases: readonly CaseResult[]) => void;
  readonly #onprogress: RunOptions['onprogress'];
  #cases: readonly CaseResult[] = [];
  /** Fetched while the worker starts. */
  readonly #parser = import('./program-text.ts');
  #end!: (report: CodeReport) => void;
  #worker: Worker | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #currentCase = '';

  constructor(
    start: () => Worker,
    code: string,
    { limitMs = RUN_MS_MAX, signal, onbegin = () => {}, oncase = () => {}, onprogress }: RunOptions,
  ) {
    this.done = new Promise((resolve) => {
      this.#end = resolve;
    });
    this.#code = code;
    this.#limitMs = limitMs;
    this.#onbegin = onbegin;
    this.#oncase = oncase;
    this.#onprogress = onprogress;
    signal?.addEventListener('abort', () =>
      this.#finish({ kind: 'cancelled', message: this.#currentCase }),
    );
    this.#parser.catch(() => this.#fail('Part of this page could not be loaded.'));
    try {
      this.#listen(start());
    } catch (error) {
      this.#fail((error as Error).message);
    }
  }

  #listen(worker: Worker): void {
    this.#worker = worker;
    worker.onmessage = ({ data }: MessageEvent<CodeMessage>) => this.#onMessage(data);
    worker.onerror = ({ message }) => this.#fail(message || 'The worker could not be loaded.');
    this.#setDeadline(BOOT_MS_MAX, () => this.#fail('The worker did not start.'));
  }

  #onMessage(message: CodeMessage): void {
    if (message.kind === 'ready') void this.#send(message.functionName);
    if (message.kind === 'begin') {
      this.#currentCase = message.title;
      this.#onbegin(message.title);
    }
    if (message.kind === 'progress') this.#onprogress?.(message.fraction);
    if (message.kind === 'case') {
      this.#cases = [...this.#cases, message.result];
      this.#oncase(this.#cases);
    }
    if (message.kind === 'end') this.#finish({ ...message, kind: 'ended' });
    if (message.kind === 'broken') this.#finish(message);
  }

  async #send(functionName: string): Promise<void> {
    const parser = await this.#parser.catch(() => undefined);
    if (parser === undefined || this.#worker === undefined) return; // the run has already ended
    const written = parser.programText(this.#code, functionName);
    if ('message' in written) return this.#finish({ kind: 'broken', ...written });
    this.#setDeadline(this.#limitMs, () =>
      this.#finish({ kind: 'stopped', message: this.#currentCase, limitMs: this.#limitMs }),
    );
    this.#worker?.postMessage(written.text);
  }

  #setDeadline(ms: number, late: () => void): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(late, ms);
  }

  #fail(message: string): void {
    this.#finish({ kind: 'failed', message });
  }

  #finish(report: Omit<CodeReport, 'cases'>): void {
    clearTimeout(this.#timer);
    if (this.#worker) this.#worker.onmessage = null; // messages may still be in flight
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#end({ ...report, cases: this.#cases });
  }
}
