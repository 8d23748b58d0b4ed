// Collects the rows of a result in the form that the caller asked for, up to the memory limit.

import { FerrisError } from '../../base/errors.ts';
import type { RowSink } from '../drivers/transact.ts';
import { rowBytes } from '../query/execution.ts';
import type { Row } from '../values/value.ts';

/** Discards the rows of a script. */
export const DISCARD: RowSink = { add() {}, clear() {} };

export class RowCollector<R> implements RowSink {
  rows: R[] = [];
  readonly #convert: (row: Row, columns: readonly string[]) => R;
  readonly #bytesMax: number;
  #bytes = 0;

  constructor(convert: (row: Row, columns: readonly string[]) => R, bytesMax: number) {
    this.#convert = convert;
    this.#bytesMax = bytesMax;
  }

  /** @throws FERRIS_TOO_LARGE */
  add(rows: readonly Row[], columns: readonly string[]): void {
    for (const row of rows) {
      this.#bytes += rowBytes(row);
      this.rows.push(this.#convert(row, columns));
    }
    if (this.#bytes <= this.#bytesMax) return;
    const message = `the result needs more than ${this.#bytesMax} bytes of memory; add a LIMIT, read it with sql.stream, or raise limits.memoryBytesMax`;
    throw new FerrisError('FERRIS_TOO_LARGE', message);
  }

  clear(): void {
    this.rows = [];
    this.#bytes = 0;
  }
}
