// The entry point of a tab's worker.

import { isFerrisError } from '../../kit/engine.ts';
import { Host } from './host.ts';
import type { Message, WorkerCommand } from './protocol.ts';
import { startServer } from './server.ts';

const send = (message: Message) => self.postMessage(message);
let host: Host | undefined;

self.onmessage = ({ data }: MessageEvent<WorkerCommand>) => {
  if ('slot' in data) void serve(data.slot, data.isSeen);
  else if ('isSeen' in data) host?.setSeen(data.isSeen);
  else host?.setMoving(data.isMoving);
};

async function serve(slot: number, isSeen: boolean): Promise<void> {
  try {
    const server = await startServer(slot);
    host = new Host(slot, server, send);
    host.setSeen(isSeen);
    throw await Promise.race([server.ended, host.run()]);
  } catch (error) {
    const code = isFerrisError(error) ? error.code : undefined;
    send({ failed: { code, message: error instanceof Error ? error.message : String(error) } });
  }
}
