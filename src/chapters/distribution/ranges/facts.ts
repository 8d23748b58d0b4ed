// Numbers quoted on the page, computed by running its figures and by hashing the same keys.

import { letterOf } from '../../../kit/draw/nodes.ts';
import { crc32, utf8 } from '../../../kit/engine.ts';
import { resultOfRun } from '../../../kit/exercise/history.ts';
import { rangeAt } from '../../../kit/worlds/database/key-range.ts';
import { STORAGE } from '../../../kit/worlds/database/small-cluster.ts';
import { ranges } from './scenario.ts';
import { KEYS, type RangesAction } from './world.ts';

/** A read with a stale map, which makes the client refresh it. */
export const CORRECTED: readonly RangesAction[] = [...ranges.script, { do: 'read' }];

/** Returns the number of requests that the last read needs. */
function requestCount(actions: readonly RangesAction[]): number {
  return resultOfRun(ranges, actions).state.requests.length;
}

export const REQUESTS = {
  corrected: requestCount(CORRECTED),
  again: requestCount([...CORRECTED, { do: 'read' }]),
};

const initialRanges = resultOfRun(ranges, []).state.ranges;
const hashed = (key: string, servers: number) => crc32(utf8(key)) % servers;

/** The location of each key under range partitioning and under hashing modulo the server count. */
export const PLACES = KEYS.map((key) => ({
  key,
  byRange: letterOf(rangeAt(initialRanges, key)?.copies[0]?.node ?? 0),
  byHash: letterOf(STORAGE[hashed(key, STORAGE.length)] as number),
}));

const MANY = Array.from({ length: 10_000 }, (_, number) => `user/${number}`);

/** The percentage of keys that move under modulo hashing when a fourth server is added. */
export const MOVED_BY_MODULO = Math.round(
  (MANY.filter((key) => hashed(key, 3) !== hashed(key, 4)).length / MANY.length) * 100,
);
