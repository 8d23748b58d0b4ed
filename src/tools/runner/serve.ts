// The worker side of a code exercise. An exercise's worker needs only two lines:
//
//     import { serve } from './serve.ts';
//     serve(harness);
//
// The page sends the reader's code as module source (program-text.ts), and only when the reader
// presses Run.

import { progressPoster, serveCalls } from '../../kit/page/worker-calls.ts';
import type { CodeMessage, CodeReport, Harness } from './harness.ts';
import { judgeCode } from './judge-code.ts';
import { keepDeepStacks, loadInBrowser } from './program.ts';

type Ending = Omit<CodeReport, 'cases'>;

export interface JudgeCalls {
  functionName(): string;
  /** Runs all cases against the code, and reports each result as progress. */
  judge(text: string): Promise<Ending>;
}

export function serve(harness: Harness): void {
  const { functionName } = harness;
  const post = progressPoster<CodeMessage>();
  const judge = (text: string) =>
    new Promise<Ending>((resolve) => {
      const load = () => loadInBrowser(text, functionName);
      void judgeCode(harness, load, (message) => {
        if (message.kind === 'end') resolve({ ...message, kind: 'ended' });
        else if (message.kind === 'broken') resolve(message);
        else post(message);
      });
    });
  keepDeepStacks();
  serveCalls<JudgeCalls>({ functionName: () => functionName, judge });
}
