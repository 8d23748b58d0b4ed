import { expect, test } from 'vitest';
import { answerer } from '../../../bench/answer.ts';
import type { Peer } from '../../../bench/peer.ts';

test('an error response includes the message, because only Chromium puts it in the stack', async () => {
  const error = new Error('there is no place for files');
  error.stack = 'p@http://localhost/run-worker.js:1:1135';
  const fail = () => Promise.reject(error);
  const sizes = { records: 1, syncs: 1, gets: 1, seeks: 1, cellMsMax: 1000 };
  const peer = { open: fail, destroy: fail, settings: {} } as unknown as Peer;
  const answer = await answerer(peer, () => ({}))({ name: 'fillseq', sizes });
  expect(answer.error).toBe('Error: there is no place for files');
});
