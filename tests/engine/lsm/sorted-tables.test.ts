import { expect, test } from 'vitest';
import { compareBytes } from '../../../engine/base/bytes.ts';
import { Random } from '../../../engine/base/random.ts';
import { type KeyBounds, overlaps, SortedTables } from '../../../engine/lsm/levels.ts';

test('only the tables that cover a key are searched', () => {
  for (let seed = 1; seed <= 200; seed++) {
    const random = new Random(seed);
    const stem = random.pick([[], [0], [5, 5, 5]]);
    const tail = () => Array.from({ length: random.below(10) }, () => random.pick([0, 0, 0, 255]));
    const draw = () => Uint8Array.from([...stem, ...tail()]);
    const count = 1 + random.below(12);
    const ends = Array.from({ length: 2 * count }, draw).sort((a, b) => compareBytes(a, b));
    const tables = Array.from(
      { length: count },
      (_, i) => ({ smallestKey: ends[2 * i], largestKey: ends[2 * i + 1] }) as KeyBounds,
    );
    const sorted = new SortedTables(tables);
    for (const key of [...ends, ...ends.map(draw), Uint8Array.of(), Uint8Array.of(5, 6)]) {
      const asked: KeyBounds[] = [];
      sorted.visitCovering(key, {
        visit(table) {
          asked.push(table);
          return false;
        },
      });
      const point = { smallestKey: key, largestKey: key };
      expect(asked, `seed ${seed}`).toEqual(tables.filter((table) => overlaps(table, point)));
    }
  }
});
