// The roster in the coordinators' state: departures and snapshots.

import { expect, test } from 'vitest';
import { concatBytes } from '../../../engine/base/bytes.ts';
import { readRecord } from '../../../engine/distributed/coordinator/read-record.ts';
import { rosterChange } from '../../../engine/distributed/coordinator/roster-changes.ts';
import { snapshotOf, stateFrom } from '../../../engine/distributed/coordinator/snapshot.ts';
import { CoordinatorState } from '../../../engine/distributed/coordinator/state.ts';
import type { Members } from '../../../engine/distributed/identity/roster.ts';
import {
  decodeRecord,
  encodeRecord,
  type LogRecord,
  removalOf,
} from '../../../engine/distributed/records.ts';

class Leader {
  readonly state = new CoordinatorState();

  apply(record: LogRecord): number {
    this.state.apply(decodeRecord(encodeRecord(record)).record, this.state.version + 1, 0);
    return this.state.version;
  }

  /** Runs one round in which no storage server has reported. */
  round(claims: Members, voters = [1]): Members {
    const seen = { nowTicks: 10, sinceTicks: 0, reports: new Map(), state: this.state };
    const record = rosterChange(
      seen,
      { identity: { members: {}, promises: {} }, claims },
      voters,
      1,
    );
    if (record !== undefined) this.apply(record);
    return this.state.roster!.members;
  }
}

const claim = (node: number, storage = node): Members => ({
  [node]: { disk: `disk ${node}`, incarnation: 1, storage },
});

test('of many absent servers, the newest and those with data or a vote remain', () => {
  const leader = new Leader();
  leader.round({ ...claim(1, 11), ...claim(100) });
  leader.apply({ type: 'found', servers: [leader.apply({ type: 'enlist', node: 100, nonce: 1 })] });
  for (let node = 101; node <= 200; node++) leader.round(claim(node));
  const newest = Array.from({ length: 16 }, (_, i) => 185 + i);
  expect(Object.keys(leader.round({})).map(Number)).toEqual([1, 100, ...newest]);
});

test('a removed voter keeps its node ID reserved, and is listed again if it returns', () => {
  const leader = new Leader();
  leader.round({ ...claim(1, 11), ...claim(24, 124) }, [1, 24]);
  leader.apply(removalOf(leader.apply({ type: 'enlist', node: 124, nonce: 1 })));
  expect(leader.round({}, [1, 24])[24]?.hasLeft).toBeUndefined();
  expect(leader.round({})[24]?.hasLeft).toBe(true);
  expect(leader.round({ 24: { disk: 'another', incarnation: 0 } })[24]?.disk).toBe('disk 24');
  expect(leader.round(claim(24, 124))[24]).toMatchObject({ hasVoted: true, disk: 'disk 24' });
  expect(leader.state.roster?.members[24]?.hasLeft).toBeUndefined();
});

test('two servers cannot share a storage node', () => {
  const members = new Leader().round({ ...claim(24, 124), ...claim(25, 124), ...claim(124) });
  expect(Object.keys(members)).toEqual(['24']);
});

test('a snapshot keeps the roster, and no session', () => {
  const leader = new Leader();
  leader.round(claim(1, 11));
  const parts = { [Symbol.iterator]: () => snapshotOf(leader.state, 0) };
  const { state } = stateFrom(concatBytes(...parts));
  expect(state.roster).toEqual(leader.state.roster);
  expect(state.sessions.size).toBe(0);
});

test('a client cannot propose a roster', () => {
  expect(readRecord(encodeRecord({ type: 'roster', membership: { members: {} } }))).toBeUndefined();
});
