// Starts a server of the cluster in a worker thread of Node.

import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { Start } from './cluster.ts';

export const startInNode: Start = (invitation, ports) => {
  const worker = new Worker(new URL('./node-worker.ts', import.meta.url));
  worker.postMessage(invitation, ports as never);
  const exited = new Promise((resolve) => worker.once('exit', resolve));
  return {
    ready: once(worker, 'message'),
    async stop() {
      // The directory lock could outlive the thread, so the thread must release it.
      worker.postMessage('stop');
      await exited;
    },
  };
};
