// The entry point of the worker that runs a store on OPFS, whose synchronous file handles are
// available only in workers.

import type { Request } from './worker/protocol.ts';
import { type Port, WorkerServer } from './worker/worker-server.ts';

interface WorkerScope extends Port {
  onmessage: ((event: MessageEvent<readonly Request[]>) => void) | null;
}

const scope = globalThis as unknown as WorkerScope;
const server = new WorkerServer(scope);
scope.onmessage = ({ data }) => {
  for (const request of data) void server.handle(request);
};
