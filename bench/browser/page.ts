// The page that the benchmark drives: `call(suite, peer, request)` runs one workload.

import type { Suite } from '../../src/labs/benchmarks/results.ts';
import { type Handler, handlerFor, type PeerRequest, type PeerResponse } from '../handler.ts';
import { PAGE_PEERS } from '../peers/browser.ts';

const handlers = new Map<string, Handler>();

async function call(suite: Suite, peer: string, request: PeerRequest): Promise<PeerResponse> {
  const id = `${suite} ${peer}`;
  let handle = handlers.get(id);
  if (!handle) {
    const onPage = suite === 'page' ? PAGE_PEERS[peer] : undefined;
    handle = onPage ? handlerFor(await onPage(), () => ({})) : inWorker(peer);
    handlers.set(id, handle);
  }
  return handle(request);
}

function inWorker(peer: string): Handler {
  const worker = new Worker(new URL('./worker.ts', import.meta.url), {
    type: 'module',
    name: peer,
  });
  return (request) =>
    new Promise((resolve, reject) => {
      worker.onmessage = ({ data }) => resolve(data);
      worker.onerror = (event) =>
        reject(new Error(`the worker of ${peer} failed: ${event.message}`));
      worker.postMessage(request);
    });
}

Object.assign(globalThis, { call });
