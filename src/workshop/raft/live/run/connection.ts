// The page's end of the worker. A watchdog terminates the worker if a command takes too long.

import { WorkerClient } from '../../../../kit/page/worker-client.ts';
import type { Command, Response, Session } from './session.ts';

/** Infinite loops are interrupted much sooner. This limit catches code that is slow in other ways. */
const RESPONSE_MS_MAX = 20_000;
const EXPLANATION_MS_MAX = 90_000;

export interface Connection {
  /** Never rejects. The caller must wait for the response before it sends another command. */
  send(command: Command): Promise<Response>;
  close(): void;
}

export function connect(): Connection {
  const worker = new WorkerClient<Pick<Session, 'respond'>>(
    () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' }),
  );
  const send = (command: Command): Promise<Response> =>
    worker
      .call('respond', command, command.do === 'explain' ? EXPLANATION_MS_MAX : RESPONSE_MS_MAX)
      .catch(({ message }: Error) => ({ kind: 'failed', message }));
  return { send, close: () => worker.stop() };
}
