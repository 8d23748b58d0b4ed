// The parts that every driver needs: answering a scan, applying a write request, and the errors for
// misusing a connection.

import type { DirectCursor } from '../../api/backend.ts';
import { ByteRange, show } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import { SlabAllocator } from '../../base/slab-allocator.ts';
import type { Batch } from '../../lsm/batch.ts';
import { locateValue } from '../../lsm/cursor.ts';
import type { ScanRange } from '../../lsm/scan.ts';
import type { TransactionState } from '../../txn/transaction-state.ts';
import { invalid } from '../errors.ts';
import {
  type Entry,
  isTracked,
  type ScanRequest,
  type SqlWrite,
  scannedRange,
} from '../requests.ts';
import type { Statement, TransactionControl } from '../syntax/ast.ts';

/** The error of a commit that conflicted with another transaction. */
export class SqlConflict extends FerrisError {
  /** A key that the transaction read, and that another transaction wrote after its snapshot. */
  readonly key: Uint8Array;

  constructor(key: Uint8Array) {
    const message = `another transaction wrote key ${show(key)} after this one read it; retry the transaction`;
    super('FERRIS_CONFLICT', message);
    this.key = key;
  }
}

/** The size of the values that a scan reads between pauses. */
export const PAUSE_BYTES = 64 << 10;

/** Holds short-lived copies, for which a buffer each would cost more than the read. */
export const slabs: SlabAllocator = /* @__PURE__ */ new SlabAllocator(1 << 15);

/** Returns the store's range for a scan request. */
export function scanRangeOf({ start, end, reverse, limit }: ScanRequest): ScanRange {
  return { gte: start, lt: end, reverse, limit };
}

/**
 * Answers a scan request from a cursor over `scanRangeOf(request)`, and closes the cursor. It pauses
 * after every `PAUSE_BYTES` of values, so that the driver can yield to the event loop.
 * @param state the transaction, if any, whose writes must not affect the range
 */
export function* readPage(
  cursor: DirectCursor,
  request: ScanRequest,
  state?: TransactionState,
): Generator<void, Entry[], void> {
  const { source, reverse, limit, bytesMax = Infinity, reader } = request;
  const entries: Entry[] = [];
  const value = new ByteRange();
  let count = 0;
  let sizeBytes = 0;
  let pauseAtBytes = PAUSE_BYTES;
  try {
    const scanned = state?.scan(request, reverse, limit, isTracked(source)).scanned;
    while (sizeBytes <= bytesMax && cursor.next()) {
      count++;
      locateValue(cursor, value);
      // The entry that reaches the limit is always returned, because the next page starts after it.
      if (count < limit && reader !== undefined) reader.read(cursor.key, value);
      else entries.push([slabs.copy(cursor.key), cursor.value]);
      sizeBytes += value.end - value.start;
      if (sizeBytes < pauseAtBytes) continue;
      pauseAtBytes = sizeBytes + PAUSE_BYTES;
      yield;
    }
    const last = count < limit ? undefined : entries.at(-1);
    if (scanned) Object.assign(scanned, scannedRange(request, last));
    return entries;
  } finally {
    cursor.close();
  }
}

/** Appends all of `writes` to a transaction's batch, or none of them. @throws FERRIS_TOO_LARGE */
export function appendWrites(batch: Batch, writes: readonly SqlWrite[]): void {
  const { size, count } = batch;
  try {
    for (const write of writes) {
      if (write.kind === 'put') batch.put(write.key, write.value);
      else if (write.kind === 'delete') batch.delete(write.key);
      else batch.deleteRange(write.start, write.end);
    }
  } catch (error) {
    batch.truncate(size, count);
    throw error;
  }
}

/** Reports whether a statement is BEGIN, COMMIT or ROLLBACK. */
export function isControl(statement: Statement): statement is Statement & TransactionControl {
  const { kind } = statement;
  return kind === 'begin' || kind === 'commit' || kind === 'rollback';
}

/** @throws FERRIS_SQL_INVALID for BEGIN inside a transaction, or COMMIT or ROLLBACK outside one */
export function checkControl({ kind, span }: TransactionControl, inTransaction: boolean): void {
  if (kind === 'begin' && inTransaction)
    throw invalid('a transaction is already in progress; end it with COMMIT or ROLLBACK', span);
  if (kind !== 'begin' && !inTransaction)
    throw invalid('no transaction is in progress; start one with BEGIN', span);
}

/** @throws FERRIS_INVALID_ARGUMENT unless there is one value for each parameter */
export function checkParameterCount(parameters: number, values: number): void {
  if (parameters === values) return;
  const expected = `${parameters} ${parameters === 1 ? 'parameter' : 'parameters'}`;
  const given = `${values} ${values === 1 ? 'value was' : 'values were'} given`;
  const hint = values > parameters ? '; a parameter inside quotes or a comment is only text' : '';
  const message = `the statement has ${expected}, but ${given}${hint}`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

const BACKOFF_MS_MAX = 256;

/**
 * Returns the pause before another attempt of a separate transaction: exponential backoff with full
 * jitter, as in txn/retries.ts.
 * @param random a random 32-bit unsigned integer
 */
export function backoffMs(failures: number, random: number): number {
  if (failures <= 1) return 0;
  return random % (Math.min(BACKOFF_MS_MAX, 2 ** (failures - 1)) + 1);
}
