// Looks up one key in a table of the shop's orders: with no index, with the engine's index, and with
// an index of every key. The first and the last are naive code over the table's blocks.

import { SEQUENCE_MAX, Table, utf8 } from '../../../kit/engine.ts';
import { recorded } from '../../../kit/recorded.ts';
import { readRows } from '../../../systems/store/tables.ts';
import { LARGE_NAME, LARGE_NUMBER, writeTable } from './large.ts';

const keyOf = (number: number) => `order/${String(number).padStart(10, '0')}`;

const ENTRIES = 10_000;
const KEY = keyOf(4321);
export const ROW_BYTES = 200;
const OFFSET_BYTES = 8;

/** A read of one block, while the key can be in any block from `low` to `high`. */
type Read = Record<'block' | 'low' | 'high', number>;

function binarySearch(blocks: readonly string[][], low = 0, high = blocks.length - 1): Read[] {
  const block = (low + high) >> 1;
  const read = { block, low, high };
  const keys = blocks[block]!;
  if (KEY < keys[0]!) return [read, ...binarySearch(blocks, low, block - 1)];
  if (KEY > keys.at(-1)!) return [read, ...binarySearch(blocks, block + 1, high)];
  return [read];
}

export const RUNS = recorded('what-if/table', () => {
  const { files, table, indexBytes } = writeTable(
    ENTRIES,
    keyOf,
    new Uint8Array(ROW_BYTES - KEY.length),
  );
  const { index } = Table.open(files, LARGE_NAME, LARGE_NUMBER);
  const blockOf = (key: string) => index.find(utf8(key), SEQUENCE_MAX);
  const everyKey = new Map(readRows(files, LARGE_NUMBER).map(({ key }) => [key, blockOf(key)]));
  const blocks = Array.from({ length: table.blocks }, (): string[] => []);
  for (const [key, block] of everyKey) blocks[block]!.push(key);
  const direct = (block: number): Read[] => [{ block, low: block, high: block }];
  const everyKeyBytes = everyKey.size * (KEY.length + OFFSET_BYTES);
  return [
    { table, indexed: 0, indexBytes: 0, reads: binarySearch(blocks) },
    { table, indexed: index.count, indexBytes, reads: direct(blockOf(KEY)) },
    { table, indexed: everyKey.size, indexBytes: everyKeyBytes, reads: direct(everyKey.get(KEY)!) },
  ];
});
