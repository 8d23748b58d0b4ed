// Numbers and examples for the table format page, computed by running the engine.

import { run, scriptOf } from '../../../kit/play/history.ts';
import { dataBytes } from './compression-projection.ts';
import { compression } from './compression-scenario.ts';
import { FIRST_KEY, tableLookup } from './scenario.ts';
import { BLOCK_BYTES, RESTART_INTERVAL, STOCK, STOCK_SHAPE } from './world.ts';

export { BLOCK_BYTES, FIRST_KEY, RESTART_INTERVAL };

const all = STOCK_SHAPE.blocks.flatMap((block) => block.entries);

export const FACTS = {
  fileBytes: STOCK_SHAPE.bytes.length,
  entries: STOCK.length,
  blocks: STOCK_SHAPE.blocks.length,
  footerBytes: STOCK_SHAPE.spans.at(-1)?.size,
  keyBytes: all.reduce((sum, { key }) => sum + key.length, 0),
  storedKeyBytes: all.reduce((sum, { tail }) => sum + tail.length, 0),
} as const;

/** Returns the reads of the script's lookup, and the cursor at its block read. */
export function readsOf(): { blocks: number; bytes: number; cursor: number; key: string } {
  const { entries } = run(tableLookup, scriptOf(tableLookup));
  const state = entries.reduce(tableLookup.project, tableLookup.initial);
  const blocks = entries.filter(({ event }) => event.type === 'table.block.read').length;
  const cursor = entries.findIndex(({ event }) => event.type === 'table.block.read') + 1;
  return { blocks, bytes: state.readBytes, cursor, key: FIRST_KEY };
}

/** Returns the separator before `block` and the keys on either side of it. */
export function separatorFact(block: number): { last: string; first: string; separator: string } {
  const before = STOCK_SHAPE.blocks[block - 1]?.entries.at(-1)?.key ?? '';
  const { separator = '', entries = [] } = STOCK_SHAPE.blocks[block] ?? {};
  return { last: before, first: entries[0]?.key ?? '', separator };
}

/** Returns the first two adjacent entries whose keys share a prefix. */
export function sharedFact() {
  const entries = STOCK_SHAPE.blocks[0]?.entries ?? [];
  const at = entries.findIndex(({ shared }) => shared > 0);
  const [first, second] = entries.slice(at - 1, at + 1);
  return {
    first: first?.key ?? '',
    second: second?.key ?? '',
    shared: second?.shared ?? 0,
    tail: second?.tail ?? '',
  };
}

/** Returns the compressed size of the orders as a percentage of their plain size: `38%`. */
export function compressedShare(blockBytes: number): string {
  const actions = [{ do: 'write', values: 'orders', blockBytes } as const];
  const { entries } = run(compression, { ...scriptOf(compression), actions });
  const [plain, compressed] = entries.reduce(compression.project, compression.initial).tables;
  return `${Math.round((dataBytes(compressed) * 100) / dataBytes(plain))}%`;
}
