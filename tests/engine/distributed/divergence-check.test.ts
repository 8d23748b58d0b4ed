// The leader's check of each storage server's first pull in a term.

import { expect, test } from 'vitest';
import { DivergenceCheck } from '../../../engine/distributed/coordinator/divergence-check.ts';
import type { DatabaseMessage } from '../../../engine/distributed/messages.ts';
import type { Raft } from '../../../engine/raft/raft.ts';

/** A leader whose log has entries of these terms, all of them applied. */
function leader(terms: number[]) {
  const sent: DatabaseMessage[] = [];
  const proposed: Uint8Array[] = [];
  const outbox = { send: (_to: number, message: DatabaseMessage) => void sent.push(message) };
  const check = new DivergenceCheck(outbox, (_raft, record) => void proposed.push(record));
  const admits = (after: number) => {
    const log = { startIndex: 0, lastIndex: terms.length, termAt: (at: number) => terms[at - 1] };
    const term = terms.at(-1);
    const raft = { term, status: () => ({ term, log }) } as unknown as Raft;
    const pull = { type: 'pull', request: 7, server: 1, after, durable: after, loads: [] } as const;
    return check.admits(raft, terms.length, 11, pull);
  };
  return { admits, sent, proposed };
}

test('a server that starts from an earlier term may then follow this one', () => {
  const { admits, sent, proposed } = leader([1, 1, 2, 2]);
  expect([admits(2), admits(4)]).toEqual([true, true]);
  expect([sent, proposed]).toEqual([[], []]);
});

test('a version from elsewhere is a divergence only once the leader has committed again', () => {
  const terms = [1, 1, 2];
  const { admits, sent, proposed } = leader(terms);
  expect([admits(3), admits(3)]).toEqual([false, false]);
  expect(sent, 'a deposed leader gets no further').toEqual([]);
  expect(proposed).not.toEqual([]);
  terms.push(2);
  expect(admits(3)).toBe(false);
  expect(sent).toEqual([{ type: 'trimmed', request: 7, version: 2, isMissed: true }]);
});

test('each term checks the server again', () => {
  const terms = [1, 1];
  const { admits } = leader(terms);
  expect(admits(0)).toBe(true);
  terms.push(3);
  expect(admits(3)).toBe(false);
});
