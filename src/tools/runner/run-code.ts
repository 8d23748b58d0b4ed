// Runs the reader's code in a dedicated worker, which is always terminated afterward.
//
//     page    start worker .... functionName   judge ─> begin, case, begin, case, end   terminate
//             fetch parser .... write ─────────┘ └──────────── time limit ─────────┘
//
// 1. The code never blocks the page. The worker is terminated when the time limit expires.
// 2. The time limit starts when the worker is ready, so a slow connection does not count against
//    it.
// 3. Messages from the worker are displayed as text and never evaluated.

import { WorkerClient, WorkerError } from '../../kit/page/worker-client.ts';
import type { CaseResult, CodeMessage, CodeReport } from './harness.ts';
import type { JudgeCalls } from './serve.ts';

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
export async function runCode(
  start: () => Worker,
  code: string,
  { limitMs = RUN_MS_MAX, signal, onbegin, oncase, onprogress }: RunOptions = {},
): Promise<CodeReport> {
  let cases: readonly CaseResult[] = [];
  let currentCase = '';
  const worker = new WorkerClient<JudgeCalls, CodeMessage>(start, (message) => {
    if (message.kind === 'begin') {
      currentCase = message.title;
      onbegin?.(message.title);
    }
    if (message.kind === 'progress') onprogress?.(message.fraction);
    if (message.kind === 'case') {
      cases = [...cases, message.result];
      oncase?.(cases);
    }
  });
  const cancelled = new Promise<never>((_, reject) => signal?.addEventListener('abort', reject));
  try {
    const [functionName, { programText }] = await Promise.race([
      Promise.all([worker.call('functionName', undefined), import('./program-text.ts')]),
      cancelled,
    ]);
    const written = programText(code, functionName);
    if ('message' in written) return { kind: 'broken', ...written, cases };
    const ending = await Promise.race([worker.call('judge', written.text, limitMs), cancelled]);
    return { ...ending, cases };
  } catch (error) {
    if (signal?.aborted) return { kind: 'cancelled', message: currentCase, cases };
    if (!(error instanceof WorkerError))
      return { kind: 'failed', message: 'Part of this page could not be loaded.', cases };
    return error.kind === 'timeout'
      ? { kind: 'stopped', message: currentCase, limitMs, cases }
      : { kind: 'failed', message: error.message, cases };
  } finally {
    worker.stop();
  }
}
