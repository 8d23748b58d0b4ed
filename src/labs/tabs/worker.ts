// The entry point of a tab's worker.

import { isFerrisError } from '../../kit/engine.ts';
import { progressPoster, serveCalls } from '../../kit/page/worker-calls.ts';
import { Host } from './host.ts';
import type { Failure } from './protocol.ts';
import { startServer } from './server.ts';

let host: Host | undefined;

/** Runs the servers of a slot, and returns only when they fail. */
async function serve({ slot, isSeen }: { slot: number; isSeen: boolean }): Promise<Failure> {
  try {
    const server = await startServer(slot);
    host = new Host(slot, server, progressPoster());
    host.setSeen(isSeen);
    throw await Promise.race([server.ended, host.run()]);
  } catch (error) {
    const code = isFerrisError(error) ? error.code : undefined;
    return { code, message: error instanceof Error ? error.message : String(error) };
  }
}

const calls = {
  serve,
  /** Reports whether the page is visible. */
  setSeen: (isSeen: boolean) => host?.setSeen(isSeen),
  setMoving: (isMoving: boolean) => host?.setMoving(isMoving),
};
export type Calls = typeof calls;
serveCalls(calls);
