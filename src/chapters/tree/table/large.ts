// Tables with the engine's default block size, for lookups in files too large to draw key by key.

import {
  type Files,
  Footer,
  KIND_PUT,
  MemoryFiles,
  TableWriter,
  utf8,
} from '../../../kit/engine.ts';

export const LARGE_SIZES = [10_000, 100_000] as const;
export type LargeSize = (typeof LARGE_SIZES)[number];

export const LARGE_NAME = '000005.sst';
export const LARGE_NUMBER = 5;

export interface LargeTable {
  readonly entries: LargeSize;
  readonly blocks: number;
  readonly fileBytes: number;
}

interface Written {
  readonly table: LargeTable;
  readonly files: Files;
  /** The offset of each data block. */
  readonly offsets: readonly number[];
  readonly indexBytes: number;
}

/** Every press replays the history, and the largest table is too slow to write each time. */
const written = new Map<LargeSize, Written>();

const keyOf = (number: number) => `crab:${String(number).padStart(6, '0')}`;

/** Returns a key a little past the middle of a large table. */
export const storedKeyOf = (entries: LargeSize) => keyOf(entries * 0.6);

export function largeTable(entries: LargeSize): Written {
  const table = written.get(entries) ?? writeTable(entries, keyOf, utf8('12'));
  written.set(entries, table);
  return table;
}

export function writeTable(entries: LargeSize, keyAt: typeof keyOf, value: Uint8Array): Written {
  const files = new MemoryFiles();
  const offsets: number[] = [];
  const writer = new TableWriter(files, LARGE_NAME, LARGE_NUMBER, {
    trace: (event) => {
      if (event.type === 'table.block.write') offsets.push(event.offset);
    },
  });
  for (let number = 1; number <= entries; number++)
    writer.add(utf8(keyAt(number)), number, KIND_PUT, value);
  const { sizeBytes: fileBytes } = writer.finish();
  const footer = new Uint8Array(Footer.size);
  files.open(LARGE_NAME).read(fileBytes - Footer.size, footer);
  const { indexBytes } = Footer.read(new DataView(footer.buffer), 0);
  return { table: { entries, blocks: offsets.length, fileBytes }, files, offsets, indexBytes };
}
