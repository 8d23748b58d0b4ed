// The hash that pins released links ignores wording, but not behavior.

import { expect, test } from 'vitest';
import { behaviorHash } from '../support/behavior-hash.ts';

type Event = { readonly type: string; readonly [field: string]: unknown };

const hashOf = (event: Event, stamp = {}): string =>
  behaviorHash([{ index: 0, node: 1, timeTicks: 5, event, ...stamp }]);

const DROP = { type: 'raft.drop', from: 2, message: 'vote-reply', term: 1, reason: 'too late' };
const VOTE = { type: 'raft.vote', reason: 'log is behind' };
const FAILURE = { type: 'node.fail', message: 'FERRIS_IO: cannot sync', code: 'FERRIS_IO' };
const RESULT = { type: 'sql.result', error: { code: 'FERRIS_CONFLICT', message: 'a conflict' } };
const FINDING = { type: 'rule.check', found: 'the balance is 130, and should be 150' };
const NESTED = { type: 'transfer.ready', events: [{ event: DROP }, { event: VOTE }] };

test.each<[Event, object]>([
  [DROP, { reason: 'the election has ended' }],
  [FAILURE, { message: 'FERRIS_IO: 1 sync failed' }],
  [RESULT, { error: { ...RESULT.error, message: 'the transaction aborted' } }],
  [FINDING, { found: 'expected 150, but found 130' }],
  [NESTED, { events: [{ event: { ...DROP, reason: 'stale' } }, { event: VOTE }] }],
])('rewording leaves the hash unchanged: $0.type, %$', (event, change) => {
  expect(hashOf({ ...event, ...change })).toBe(hashOf(event));
});

test.each<[Event, object]>([
  [DROP, { term: 2 }],
  [DROP, { message: 'append-reply' }],
  [VOTE, { reason: 'voted already' }],
  [FAILURE, { code: 'FERRIS_CORRUPTION' }],
  [FAILURE, { message: 'FERRIS_CORRUPTION: cannot sync' }],
  [RESULT, { error: undefined }],
  [FINDING, { found: 'the balance is 120, and should be 150' }],
  [NESTED, { events: [{ event: DROP }, { event: { ...VOTE, reason: 'old term' } }] }],
  [{ type: 'net.drop', message: 7 }, { message: 8 }],
  [{ type: 'file.append', bytes: Uint8Array.of(1) }, { bytes: Uint8Array.of(2) }],
])('a change of behavior changes the hash: $0.type, %$', (event, change) => {
  expect(hashOf({ ...event, ...change })).not.toBe(hashOf(event));
});

test.each([{ index: 1 }, { node: 2 }, { timeTicks: 6 }])('the stamp %o counts', (stamp) => {
  expect(hashOf(DROP, stamp)).not.toBe(hashOf(DROP));
});
