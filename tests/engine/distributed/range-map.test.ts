// Range map transitions: the changes that an entry may make, and the handling of stale or invalid
// entries.

import { beforeEach, expect, test } from 'vitest';
import { text, utf8 } from '../../../engine/base/bytes.ts';
import { Random } from '../../../engine/base/random.ts';
import { RangeMap } from '../../../engine/distributed/coordinator/range-map.ts';

const ALL = new Uint8Array(0);
let map: RangeMap;

beforeEach(() => {
  map = new RangeMap();
  map.change({ type: 'found', servers: [1, 2, 3] }, 5);
});

/** `a: 1 2 3 (4)`, a line for each range. */
const shown = () =>
  map.ranges.map(
    ({ start, replicas }) =>
      `${text(start)}: ${replicas.map(({ server, serves }) => (serves ? server : `(${server})`)).join(' ')}`,
  );
const changedAt = (key: Uint8Array) => map.at(key)!.changed;

test('a move activates the new replica and removes the old one atomically', () => {
  const joins = { type: 'join', start: ALL, basedOn: 5, server: 4, replaces: 2 } as const;
  expect(map.change(joins, 6)).toEqual([{ server: 4, role: 'joins', start: ALL, end: undefined }]);
  expect(shown()).toEqual([': 1 2 3 (4)']);
  const roles = map.change({ type: 'serve', start: ALL, server: 4, joined: 6 }, 9);
  expect(roles.map(({ server, role }) => `${server} ${role}`)).toEqual(['4 serves', '2 leaves']);
  expect(shown()).toEqual([': 1 3 4']);
  expect(map.at(ALL)?.former).toEqual([{ server: 2, until: 9 }]);
  map.forget(9);
  expect(map.at(ALL)?.former).toEqual([]);
});

test('a record based on stale state changes nothing', () => {
  map.change({ type: 'split', at: utf8('m'), basedOn: 5 }, 6);
  expect(shown()).toEqual([': 1 2 3', 'm: 1 2 3']);
  for (const late of [
    { type: 'split', at: utf8('c'), basedOn: 5 },
    { type: 'leave', start: ALL, basedOn: 5, server: 1 },
    { type: 'join', start: utf8('m'), basedOn: 5, server: 4, replaces: 0 },
    { type: 'found', servers: [7, 8, 9] },
  ] as const)
    expect(map.change(late, 7)).toEqual([]);
  expect(shown()).toEqual([': 1 2 3', 'm: 1 2 3']);
});

test('a claim applies only to the join that it names', () => {
  map.change({ type: 'join', start: ALL, basedOn: 5, server: 4, replaces: 0 }, 6);
  map.change({ type: 'leave', start: ALL, basedOn: 6, server: 4 }, 7);
  map.change({ type: 'join', start: ALL, basedOn: 7, server: 4, replaces: 0 }, 8);
  expect(map.change({ type: 'serve', start: ALL, server: 4, joined: 6 }, 9)).toEqual([]);
  expect(shown()).toEqual([': 1 2 3 (4)']);
});

test('a serving replica is removed only if two others remain', () => {
  let version = 5;
  for (const server of [1, 2, 3])
    map.change({ type: 'leave', start: ALL, basedOn: changedAt(ALL), server }, ++version);
  expect(shown()).toEqual([': 2 3']);
  map.change({ type: 'join', start: ALL, basedOn: changedAt(ALL), server: 4, replaces: 0 }, 9);
  map.change({ type: 'leave', start: ALL, basedOn: 9, server: 2 }, 10);
  expect(shown(), 'one that is being made doesn’t count').toEqual([': 2 3 (4)']);
  map.change({ type: 'serve', start: ALL, server: 4, joined: 9 }, 11);
  map.change({ type: 'leave', start: ALL, basedOn: 11, server: 2 }, 12);
  expect(shown()).toEqual([': 3 4']);
});

test('a range that is being copied is neither split nor merged', () => {
  map.change({ type: 'split', at: utf8('m'), basedOn: 5 }, 6);
  map.change({ type: 'join', start: utf8('m'), basedOn: 6, server: 4, replaces: 0 }, 7);
  expect(map.change({ type: 'split', at: utf8('t'), basedOn: 7 }, 8)).toEqual([]);
  const merge = { type: 'merge', at: utf8('m'), leftBasedOn: 6, rightBasedOn: 7 } as const;
  expect(map.change(merge, 9)).toEqual([]);
  map.change({ type: 'leave', start: utf8('m'), basedOn: 7, server: 4 }, 10);
  map.change({ ...merge, rightBasedOn: 10 }, 11);
  expect(shown()).toEqual([': 1 2 3']);
});

test('after any sequence of records, every key has one range with a serving replica', {
  tags: 'extended',
}, () => {
  const random = new Random(11);
  const keys = ['', 'c', 'g', 'm', 't'].map(utf8);
  for (let version = 6; version < 5000; version++) {
    const start = random.pick(keys);
    const { changed, start: at } = map.at(start)!;
    const basedOn = random.chance(4, 5) ? changed : random.below(version);
    const [server, replaces] = [random.between(1, 6), random.below(7)];
    map.change(
      random.pick([
        { type: 'split', at: start, basedOn },
        {
          type: 'merge',
          at: start,
          leftBasedOn: map.before(start)!.changed,
          rightBasedOn: basedOn,
        },
        { type: 'join', start: at, basedOn, server, replaces },
        { type: 'serve', start: at, server, joined: random.chance(1, 2) ? changed : basedOn },
        { type: 'leave', start: at, basedOn, server },
      ]),
      version,
    );
    const { ranges } = map;
    expect(ranges[0]?.start).toEqual(ALL);
    ranges.forEach(({ end, replicas }, i) => {
      expect(end).toEqual(ranges[i + 1]?.start);
      expect(replicas.some(({ serves }) => serves)).toBe(true);
      expect(new Set(replicas.map((replica) => replica.server)).size).toBe(replicas.length);
    });
  }
});
