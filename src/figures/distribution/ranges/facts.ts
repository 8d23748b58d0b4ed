// Numbers of the page: from runs of its figures, and from a hash of the same keys.

import { crc32, utf8 } from '../../../../engine/index.ts';
import { madeBy } from '../../../exercise/history.ts';
import { letterOf } from '../../../marks/nodes.ts';
import { rangeAt } from '../../shared/database/key-line.ts';
import { STORAGE } from '../../shared/database/small-world.ts';
import { ranges } from './scenario.ts';
import { KEYS, type RangesAction } from './world.ts';

/** With an old map, and again with what it has learned. */
export const CORRECTED: readonly RangesAction[] = [...ranges.script, { do: 'read' }];

/** How many questions the last of these reads takes. */
function questions(actions: readonly RangesAction[]): number {
  return madeBy(ranges, actions).state.asked.length;
}

export const QUESTIONS = {
  corrected: questions(CORRECTED),
  again: questions([...CORRECTED, { do: 'read' }]),
};

const hashed = (key: string, servers: number) => crc32(utf8(key)) % servers;

/** Where each key is, cut into ranges, and by its hash modulo the number of servers. */
export const PLACES = KEYS.map((key) => ({
  key,
  byRange: letterOf(rangeAt(madeBy(ranges, []).state.ranges, key)?.copies[0]?.node ?? 0),
  byHash: letterOf(STORAGE[hashed(key, STORAGE.length)] as number),
}));

const MANY = Array.from({ length: 10_000 }, (_, number) => `user/${number}`);

/** Of many keys, in percent, how many have another place once there is a server more. */
export const MOVED_BY_MODULO = Math.round(
  (MANY.filter((key) => hashed(key, 3) !== hashed(key, 4)).length / MANY.length) * 100,
);
