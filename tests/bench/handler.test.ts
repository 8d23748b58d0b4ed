import { expect, test } from 'vitest';
import { handlerFor } from '../../bench/handler.ts';
import type { Peer } from '../../bench/peer.ts';

test('an error response includes the message, because only Chromium puts it in the stack', async () => {
  const error = new Error('no storage backend is available');
  error.stack = 'p@http://localhost/run-worker.js:1:1135';
  const fail = () => Promise.reject(error);
  const sizes = { records: 1, syncs: 1, gets: 1, seeks: 1, timeLimitMs: 1000 };
  const peer = { open: fail, close: fail, destroy: fail, settings: {} } as unknown as Peer;
  const response = await handlerFor(peer, () => ({}))({ name: 'fillseq', sizes });
  expect(response.error).toBe('Error: no storage backend is available');
});
