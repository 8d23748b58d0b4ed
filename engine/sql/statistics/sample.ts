// A uniform sample of a table's rows, taken in one pass and within bounded memory.
//
// Each row draws a random number, and is kept if that is below a threshold. Whenever the sample is
// full, the threshold falls and the rows above it leave. Every row is therefore equally likely to
// remain, whatever its position. The seed is fixed, so the same rows give the same statistics.

import { concatBytes, textAt, utf8 } from '../../base/bytes.ts';
import { crc32 } from '../../base/crc32.ts';
import { Random } from '../../base/random.ts';
import { SqlError } from '../errors.ts';
import type { Evaluator } from '../expression/scope.ts';
import type { Entry } from '../requests.ts';
import { encodeValues } from '../storage/codec.ts';
import { compileRule } from '../storage/expressions.ts';
import { type RowDecoder, rowDecoder } from '../storage/rows.ts';
import type { KeyPart, Table } from '../storage/schema.ts';
import { parseExpression } from '../syntax/parse.ts';
import { collationKey } from '../values/collation.ts';
import type { Row, SqlValue } from '../values/value.ts';

/** A value in 1% of the rows is then sampled about 100 times, which gives its share within 20%. */
const SAMPLE_ROWS_MAX = 10_000;
const SAMPLE_BYTES_MAX = 32 << 20;
/** A sample of this many rows is kept even if it exceeds the memory limit. */
const SAMPLE_ROWS_MIN = 30;
/** The approximate memory of a value, apart from its characters. */
const VALUE_BYTES = 32;
/** The number of characters or bytes that statistics keep of a value. */
const VALUE_LENGTH_MAX = 200;

interface SampledRow {
  readonly draw: number;
  readonly values: Row;
  readonly sizeBytes: number;
}

export class Sample {
  readonly #random = new Random(1);
  readonly #decode: RowDecoder;
  readonly #evaluators: Evaluator[];
  readonly #bytesMax: number;
  #rows: SampledRow[] = [];
  #sizeBytes = 0;
  #threshold = 2 ** 32;

  /** @param parts the values to keep of each row */
  constructor(table: Table, parts: readonly KeyPart[], memoryBytesMax: number) {
    this.#decode = rowDecoder(table);
    this.#evaluators = parts.map((part) => evaluatorOf(table, part));
    this.#bytesMax = Math.min(SAMPLE_BYTES_MAX, memoryBytesMax);
  }

  /** Offers the next row of the table, which is decoded only if it is kept. */
  add(entry: Entry): void {
    const draw = this.#random.u32();
    if (draw >= this.#threshold) return;
    const row = this.#decode(entry[0], entry[1]);
    const values = this.#evaluators.map((evaluate) => shorten(evaluate(row)));
    const sizeBytes = values.reduce<number>((sum, v) => sum + VALUE_BYTES + 2 * lengthOf(v), 0);
    this.#rows.push({ draw, values, sizeBytes });
    this.#sizeBytes += sizeBytes;
    while (this.#isOverfull()) this.#shrink();
  }

  rows(): Row[] {
    return this.#rows.map(({ values }) => values);
  }

  #isOverfull(): boolean {
    const { length } = this.#rows;
    return length > (this.#sizeBytes > this.#bytesMax ? SAMPLE_ROWS_MIN : SAMPLE_ROWS_MAX);
  }

  #shrink(): void {
    this.#threshold *= 0.75;
    this.#rows = this.#rows.filter(({ draw }) => draw < this.#threshold);
    this.#sizeBytes = this.#rows.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  }
}

function evaluatorOf(table: Table, { column, expressionSql, collation }: KeyPart): Evaluator {
  if (expressionSql === undefined) return (row) => collationKey(row[column] as SqlValue, collation);
  const evaluate = compileRule(parseExpression(expressionSql), table);
  return (row) => {
    try {
      return collationKey(evaluate(row), collation);
    } catch (error) {
      // The expression of a partial index may fail for the rows that the index omits.
      if (error instanceof SqlError) return null;
      throw error;
    }
  };
}

/** Reports whether a text or a blob is too long to be stored whole. */
export function isLong(value: SqlValue): value is string | Uint8Array {
  return lengthOf(value) > VALUE_LENGTH_MAX;
}

/** Returns a copy of the start of a long value. A substring would keep the whole text in memory. */
export function truncate(value: SqlValue): SqlValue {
  if (!isLong(value)) return value;
  if (typeof value !== 'string') return value.slice(0, VALUE_LENGTH_MAX);
  const bytes = utf8(value.slice(0, VALUE_LENGTH_MAX));
  return textAt(bytes, 0, bytes.length);
}

/** Replaces the end of a long value by a checksum, so that different values remain different. */
function shorten(value: SqlValue): SqlValue {
  if (!isLong(value)) return value;
  const start = truncate(value);
  if (typeof value === 'string') return `${start}${crc32(utf8(value))}`;
  return concatBytes(start as Uint8Array, encodeValues([BigInt(crc32(value))]));
}

function lengthOf(value: SqlValue): number {
  return typeof value === 'string' || value instanceof Uint8Array ? value.length : 0;
}
