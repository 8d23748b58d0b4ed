// Queries filters of one size for missing keys, in an engine whose number of probes is edited.

import { importEdited } from '../../../kit/edited.ts';
import { Bloom, type BloomBuilder, bitPlacesOf, utf8 } from '../../../kit/engine.ts';
import { recorded } from '../../../kit/recorded.ts';
import { keyOf, missingKeyOf } from './world.ts';

const KEYS = 1024;
export const BITS_PER_KEY = 6;
export const QUERIES = 10_000;
const BITS_SHOWN = 72;

async function query(probes: number) {
  const file = 'engine/lsm/table/bloom.ts';
  const edit = { file, find: 'probesFor(bitsPerKey);', replace: `${probes};` };
  const edited = await importEdited<{ BloomBuilder: typeof BloomBuilder }>(file, edit);
  const builder = new edited.BloomBuilder();
  for (let number = 1; number <= KEYS; number++) builder.add(utf8(keyOf(number)));
  const contents = builder.finish(BITS_PER_KEY);
  const filter = new Bloom(contents);
  const bitAt = (place: number) => (contents[place >> 3]! >> (place & 7)) & 1;
  const bits = Array.from({ length: filter.bitCount }, (_, place) => bitAt(place));
  const missing = Array.from({ length: QUERIES }, (_, index) => utf8(missingKeyOf(index + 1)));
  const rejected = missing.filter((key) => !filter.mayContain(key));
  const onesFound = rejected.map((key) => bitPlacesOf(filter, key).map(bitAt).indexOf(0));
  return {
    probes,
    firstBits: bits.slice(0, BITS_SHOWN).join(''),
    setPercent: Math.round((100 * bits.filter(Boolean).length) / bits.length),
    passed: QUERIES - rejected.length,
    /** The mean number of 1s that a rejected key finds before its 0. */
    onesBeforeZero: Math.round(onesFound.reduce((a, b) => a + b) / rejected.length),
  };
}

export const RUNS = await recorded('what-if/bloom', () => Promise.all([1, 2, 4, 8, 16].map(query)));
