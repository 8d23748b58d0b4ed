// Runs a reader's code in a worker of its own, which is ended in any case.
//
//     page    start worker ......... ready   code ─> begin, case, begin, case, end   terminate
//             fetch parser ......... write ──┘
//                 boot limit ─────────┘       └──────── time limit ────────────┘
//
// 1. The page never waits for the code: it runs elsewhere, and is ended when the time is up.
// 2. The limit runs from the moment the worker is ready, so a slow connection is not the reader's
//    fault.
// 3. What a worker says is data: it is shown as text and never run.

import type { CaseResult, CodeMessage, CodeReport } from './harness.ts';

const BOOT_MS_MAX = 20_000;
const RUN_MS_MAX = 2_000;

export interface RunOptions {
  /** How long all cases may take together. */
  readonly limitMs?: number | undefined;
  /** Stops it, and what came of the cases until then is kept. */
  readonly signal?: AbortSignal;
  /** Hears the title of each case that begins. */
  readonly onbegin?: (title: string) => void;
  /** Hears what came of all cases so far, whenever there is one more. */
  readonly oncase?: (cases: readonly CaseResult[]) => void;
}

/** Never rejects. `start` makes a new worker that calls `serve`. */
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
  #cases: readonly CaseResult[] = [];
  /** Fetched while the worker starts. */
  readonly #parser = import('./program-text.ts');
  #end!: (report: CodeReport) => void;
  #worker: Worker | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #underWay = '';

  constructor(
    start: () => Worker,
    code: string,
    { limitMs = RUN_MS_MAX, signal, onbegin = () => {}, oncase = () => {} }: RunOptions,
  ) {
    this.done = new Promise((resolve) => {
      this.#end = resolve;
    });
    this.#code = code;
    this.#limitMs = limitMs;
    this.#onbegin = onbegin;
    this.#oncase = oncase;
    signal?.addEventListener('abort', () =>
      this.#finish({ kind: 'cancelled', message: this.#underWay }),
    );
    this.#parser.catch(() => this.#fail('A part of this page could not be loaded.'));
    try {
      this.#listen(start());
    } catch (error) {
      this.#fail((error as Error).message);
    }
  }

  #listen(worker: Worker): void {
    this.#worker = worker;
    worker.onmessage = ({ data }: MessageEvent<CodeMessage>) => this.#hear(data);
    worker.onerror = ({ message }) => this.#fail(message || 'The worker could not be loaded.');
    this.#within(BOOT_MS_MAX, () => this.#fail('The worker did not start.'));
  }

  #hear(message: CodeMessage): void {
    if (message.kind === 'ready') void this.#send(message.functionName);
    if (message.kind === 'begin') {
      this.#underWay = message.title;
      this.#onbegin(message.title);
    }
    if (message.kind === 'case') {
      this.#cases = [...this.#cases, message.result];
      this.#oncase(this.#cases);
    }
    if (message.kind === 'end') this.#finish({ kind: 'ended' });
    if (message.kind === 'broken') this.#finish(message);
  }

  async #send(functionName: string): Promise<void> {
    const parser = await this.#parser.catch(() => undefined);
    if (parser === undefined || this.#worker === undefined) return; // it is over already
    const written = parser.programText(this.#code, functionName);
    if ('message' in written) return this.#finish({ kind: 'broken', ...written });
    this.#within(this.#limitMs, () =>
      this.#finish({ kind: 'stopped', message: this.#underWay, limitMs: this.#limitMs }),
    );
    this.#worker?.postMessage(written.text);
  }

  #within(ms: number, late: () => void): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(late, ms);
  }

  #fail(message: string): void {
    this.#finish({ kind: 'failed', message });
  }

  #finish(report: Omit<CodeReport, 'cases'>): void {
    clearTimeout(this.#timer);
    if (this.#worker) this.#worker.onmessage = null; // what it has said may still be on its way
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#end({ ...report, cases: this.#cases });
  }
}
