// The worker side of a code exercise. An exercise's worker needs only two lines:
//
//     import { serve } from './serve.ts';
//     serve(harness);
//
// The page sends the reader's code as module source (program-text.ts), and only when the reader
// presses Run.

import type { CodeMessage, Harness } from './harness.ts';
import { judgeCode } from './judge-code.ts';
import { keepDeepStacks, loadInBrowser } from './program.ts';

interface Port {
  postMessage(message: CodeMessage): void;
  onmessage: ((event: MessageEvent<string>) => void) | null;
}

/** Waits for the code, runs all cases against it, and posts each result. */
export function serve(harness: Harness): void {
  const { functionName } = harness;
  const port = self as unknown as Port;
  const post = port.postMessage.bind(port);
  keepDeepStacks();
  port.onmessage = ({ data }) =>
    void judgeCode(harness, () => loadInBrowser(data, functionName), post);
  post({ kind: 'ready', functionName });
}
