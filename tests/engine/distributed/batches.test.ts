// Tests the decisions on batches, and the writes that reach the storage servers.

import { expect, test } from 'vitest';
import { concatBytes, EMPTY_BYTES, utf8 } from '../../../engine/base/bytes.ts';
import {
  encodeContents,
  resolveContents,
  withoutValues,
} from '../../../engine/distributed/commit-batch.ts';
import { Feeds } from '../../../engine/distributed/coordinator/feeds.ts';
import {
  describeState,
  snapshotOf,
  stateFrom,
} from '../../../engine/distributed/coordinator/snapshot.ts';
import {
  type BatchDecision,
  CoordinatorState,
} from '../../../engine/distributed/coordinator/state.ts';
import {
  type Commit,
  type LogRecord,
  positionIn,
  removalOf,
} from '../../../engine/distributed/records.ts';
import { Batch, readBatch } from '../../../engine/lsm/batch.ts';
import { ReadSet } from '../../../engine/txn/read-set.ts';
import { versionstampOf } from '../../../engine/txn/versionstamp.ts';

const [A, B, VALUE] = [utf8('a'), utf8('b'), utf8('a value')] as const;

function setUp() {
  const state = new CoordinatorState();
  const apply = (record: LogRecord) => state.apply(record, state.version + 1, 1_000)!;
  for (const node of [11, 12, 13, 14]) apply({ type: 'enlist', node, nonce: node });
  apply({ type: 'found', servers: [1, 2, 3] });
  apply({ type: 'path', path: 'log-servers' });
  const commit = (writes: Batch, more: Partial<Commit> = {}): Commit => {
    const session = apply({ type: 'open' }).version;
    const none = { reads: EMPTY_BYTES, touched: EMPTY_BYTES, stamps: [], openEnded: [] };
    return { session, request: 1, readVersion: session, ...none, writes: writes.bytes, ...more };
  };
  const inline = (commits: Commit[]) =>
    apply({ type: 'batch', commits, stored: undefined }) as BatchDecision;
  const byReference = (commits: Commit[], basis = state.version) => {
    const stored = { id: { epoch: 1, number: 1 }, basis, logServers: [12, 13, 14], sizeBytes: 500 };
    return apply({ type: 'batch', commits: commits.map(withoutValues), stored });
  };
  const put = () => commit(new Batch().put(A, VALUE));
  return { state, apply, commit, put, inline, byReference };
}

/** Every kind of write, a conflict with a range read, a duplicate, and stamps in a key and a value. */
function mixedCommits({ commit, put }: ReturnType<typeof setUp>): Commit[] {
  const scan = new ReadSet();
  scan.addSpan({ start: A, end: B });
  const stamped = new Batch()
    .put(B, new Uint8Array(300))
    .put(new Uint8Array(10), new Uint8Array(10));
  const first = put();
  return [
    first,
    commit(new Batch().put(utf8('aborted'), VALUE), { reads: scan.bytes }),
    first,
    commit(stamped, { stamps: [stamped.size - 21, stamped.size - 10] }),
    commit(new Batch().delete(B).deleteRange(utf8('x'), utf8('y')), { openEnded: [1] }),
    commit(new Batch().putExpiring(utf8('c'), VALUE, 70).merge(utf8('d'), 'add', A)),
  ];
}

test('the commits of a batch are decided in order, and stamped with their positions', () => {
  const cluster = setUp();
  const commits = mixedCommits(cluster);
  const { version, decisions, skipped } = cluster.inline(commits);
  expect(decisions.map((one) => one?.outcome).join()).toBe('done,conflict,done,done,done,done');
  expect(skipped).toEqual([1, 2]);
  const { batch, openEnded } = cluster.state.tail.writesAt(version)!;
  const entries: string[][] = [];
  readBatch(batch, (_kind, key, value) => entries.push([key.toHex(), value.toHex()]));
  const stamp = Uint8Array.of(0, 0, 0, 0, 0, 0, 0, version, 0, 3).toHex();
  expect(entries).toHaveLength(7);
  expect(entries[2]).toEqual([stamp, stamp]);
  expect(openEnded).toEqual([4]);

  const retry = cluster.apply({ type: 'commit', ...commits[3]! });
  expect(versionstampOf(retry.version, positionIn(retry.key)).toHex()).toBe(stamp);
});

test('a batch has the same effect with and without its values, also after a snapshot', () => {
  const [whole, stripped] = [setUp(), setUp()];
  const commits = mixedCommits(stripped);
  expect(stripped.byReference(commits)).toEqual(whole.inline(mixedCommits(whole)));
  const bytes = concatBytes(...{ [Symbol.iterator]: () => snapshotOf(stripped.state, 0) });
  expect(describeState(bytes, 0).at(-1)).toMatchObject({ value: 'log-servers' });
  const { version, tail, written, sessions, expiresMs } = stateFrom(bytes).state;
  expect([...written]).toEqual([...whole.state.written]);
  expect(sessions).toEqual(whole.state.sessions);
  expect(expiresMs).toBe(1_070);
  const writes = resolveContents(encodeContents(commits), version, tail.stored[0]!.stored);
  expect(writes).toEqual(whole.state.tail.writesAt(version));
});

test('a batch is sealed only when it is not in the tail and cannot enter it', () => {
  const { state, apply, put, byReference } = setUp();
  const { version } = byReference([put()], 3);
  apply({ type: 'trim', version: version - 1 });
  expect([state.tail.sealed, state.tail.storedBytes]).toEqual([3, 500]);
  apply({ type: 'trim', version });
  expect([state.tail.sealed, state.tail.bytes]).toEqual([version, 0]);
  expect(byReference([put()], version - 1).outcome).toBe('no effect');
  expect(byReference([put()], version).outcome).toBe('done');
});

test('the tail never names a removed server', () => {
  const { apply, put, byReference } = setUp();
  apply({ type: 'drain', server: 4, isWanted: true });
  const { version } = byReference([put()]);
  expect(apply(removalOf(4)).outcome).toBe('no effect');
  apply({ type: 'trim', version });
  expect(apply(removalOf(4)).outcome).toBe('done');
  expect(byReference([put()]).outcome).toBe('no effect');
});

test.each([
  { after: 5, term: 2, sent: ['feed'] },
  { after: 4, term: 2, sent: ['refused'] },
  { after: 5, term: 1, sent: ['refused'] },
  { after: 9, term: 2, sent: [] },
])('a feeder that has trimmed 5 in term 2: after $after in term $term', ({ after, term, sent }) => {
  const { state, apply } = setUp();
  apply({ type: 'trim', version: 5 });
  const types: string[] = [];
  const feeds = new Feeds({ send: (_to, { type }) => types.push(type) });
  feeds.add(11, { type: 'follow', request: 1, server: 1, after, term });
  feeds.respond(state, 2);
  expect(types).toEqual(sent);
});
