// The page's end of the worker. A watchdog terminates the worker if a command takes too long.

import type { Command, Response } from './session.ts';

/** Infinite loops are interrupted much sooner. This limit catches code that is slow in other ways. */
const RESPONSE_MS_MAX = 20_000;
const EXPLANATION_MS_MAX = 90_000;

export interface Connection {
  /** Never rejects. The caller must wait for the response before it sends another command. */
  send(command: Command): Promise<Response>;
  close(): void;
}

export function connect(): Connection {
  const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
  let watchdog: ReturnType<typeof setTimeout> | undefined;
  let resolvePending: ((response: Response) => void) | undefined;
  let failure: Response | undefined;

  function settle(response: Response): void {
    clearTimeout(watchdog);
    resolvePending?.(response);
  }

  function fail(message: string): void {
    worker.terminate();
    failure = { kind: 'failed', message };
    settle(failure);
  }

  worker.onmessage = ({ data }: MessageEvent<Response>) => settle(data);
  worker.onerror = ({ message }) => fail(message || 'The worker could not be loaded.');

  function send(command: Command): Promise<Response> {
    if (failure) return Promise.resolve(failure);
    const limitMs = command.do === 'explain' ? EXPLANATION_MS_MAX : RESPONSE_MS_MAX;
    const message = `The code did not respond for ${limitMs / 1_000} seconds, so it was stopped.`;
    watchdog = setTimeout(() => fail(message), limitMs);
    worker.postMessage(command);
    return new Promise((resolve) => {
      resolvePending = resolve;
    });
  }

  return { send, close: () => fail('The run was stopped.') };
}
