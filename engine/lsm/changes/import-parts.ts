// Divides an import into the parts that the change log returns.
//
// A part is a run of entries in one table. The ingest counts the parts as it writes the tables, and
// the reader finds them again by the same rule, so the rule is part of the stored format. Merges are
// not counted, so that they stay in one part with the value below them.

import type { Position } from '../change-log.ts';
import type { Segment } from '../manifest/retained-log.ts';
import type { TableInfo } from '../table/writer.ts';

/** A part ends with the entry that brings it to this size, or with its table. */
const PART_BYTES = 256 << 10;
/** Counted for each entry, which bounds the number of entries in a part. */
const ENTRY_BYTES = 8;

/** Counts the parts of one table. */
export class PartCounter {
  parts = 0;
  #bytes = PART_BYTES;

  /** True if the next entry starts a part. */
  get isPartFull(): boolean {
    return this.#bytes >= PART_BYTES;
  }

  add(key: Uint8Array, value: Uint8Array): void {
    if (this.isPartFull) {
      this.parts++;
      this.#bytes = 0;
    }
    this.#bytes += ENTRY_BYTES + key.length + value.length;
  }
}

/** A finished table of an import. */
export type ImportedTable = TableInfo & { readonly parts: number };

/** Returns one segment for each table. The parts are numbered from 0 across all tables. */
export function importSegments(
  tables: readonly ImportedTable[],
  commit: Omit<Position, 'index'>,
): Segment[] {
  let index = -1;
  return tables.map(({ number, sizeBytes, parts }) => {
    index += parts;
    const last = { ...commit, index };
    return { kind: 'table', number, startBytes: 0, endBytes: sizeBytes, last };
  });
}
