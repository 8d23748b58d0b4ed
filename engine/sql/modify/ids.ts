// Generated IDs, for an INTEGER PRIMARY KEY and for the hidden key of a table without one.
//
// SQLite uses the largest ID plus one. Here, every insert would then read the end of the table,
// which every other insert writes, so all concurrent inserts would conflict. Instead, a connection
// reserves a block of IDs from a counter, in a separate transaction, and assigns them from memory.
// Its concurrent statements share the block, and one reservation serves all that are waiting.
//
// A single connection gets the same IDs as in SQLite, including after explicit IDs, failed
// statements and skipped rows. The differences are those of a PostgreSQL sequence:
//
// - An ID is not used again after its row is deleted or its transaction is rolled back or retried.
// - Connections draw from different blocks, so IDs are not in commit order.
// - The rest of a block is lost when its connection closes, which leaves a gap.
//
// The transaction that creates a table reserves its IDs itself, so a rollback undoes that.
//
// Uniqueness does not depend on the counter: an ID is used only if its key is absent.

import type { IdBlock, SqlContext } from '../context.ts';
import { invalid } from '../errors.ts';
import { getKeys, type Source, type Steps, scanPage, write } from '../requests.ts';
import { decodeValues, encodeValues } from '../storage/codec.ts';
import { encodeKey, prefixRange, schemaKey } from '../storage/keys.ts';
import type { Table } from '../storage/schema.ts';
import { INTEGER_MAX, INTEGER_MIN } from '../values/value.ts';
import type { PendingWrites } from './pending-writes.ts';
import { commitSeparately } from './retry.ts';

/** The first reservations take only the IDs that they need, so a short script leaves no gap. */
const EXACT_RESERVATIONS = 16;
/** Later blocks double up to this size, at which reserving is a negligible part of inserting. */
const BLOCK_IDS_MAX = 1024;
/** The `end` of a block whose connection has to look up the table's largest ID. */
const UNKNOWN_END = INTEGER_MIN;
const EMPTY_BLOCK: IdBlock = {
  next: INTEGER_MIN,
  end: UNKNOWN_END,
  reservations: 0,
  wanted: 0,
  isTentative: false,
};

/** The source of an INSERT's IDs: `StatementIds`, or for AUTOINCREMENT, sequences.ts. */
export interface IdGenerator {
  /** Returns an unused ID. `wanted` is the number of IDs that the statement expects to need. */
  next(wanted: number): Steps<bigint>;
  /** Called with the ID of each new row, before its constraints are checked. */
  offered?(id: bigint): void;
  /** Called with the ID of each row that was written. */
  written(id: bigint): void;
  /** Called after the last row, to add to the statement's writes. */
  save?(): void;
  /** Called when the statement has ended. */
  release?(succeeded: boolean): void;
}

export function outOfIds({ name }: Table): Error {
  return invalid(`table ${name} has used the largest integer as an ID; give IDs explicitly`);
}

/** The IDs of one statement. It claims them from the block, which concurrent statements share. */
export class StatementIds implements IdGenerator {
  readonly #context: SqlContext;
  readonly #table: Table;
  readonly #pending: PendingWrites;
  readonly #block: IdBlock;
  /** The lowest ID that is above all those that the statement has written. */
  #floor = INTEGER_MIN;
  /** The latest claim, without the IDs that were found to be taken. */
  #claim = { next: INTEGER_MIN, end: INTEGER_MIN };
  /** Every ID from here to the end of the claim is the statement's, and can be given back. */
  #ownedFrom = INTEGER_MIN;

  constructor(context: SqlContext, table: Table, pending: PendingWrites) {
    this.#context = context;
    this.#table = table;
    this.#pending = pending;
    const block = context.idBlocks.get(table.id);
    this.#block = block ?? { ...EMPTY_BLOCK };
    if (block === undefined) context.idBlocks.set(table.id, this.#block);
  }

  /**
   * Returns an unused ID, and the same one again until `written` is called. `wanted` is the number
   * of IDs that the statement expects to need, so that they are claimed and checked together.
   */
  *next(wanted: number): Steps<bigint> {
    const { primaryKey } = this.#table;
    for (;;) {
      const id = max(this.#claim.next, this.#floor);
      if (id >= this.#claim.end) yield* this.#claimMore(wanted);
      else if (yield* this.#pending.get(primaryKey.source, encodeKey(primaryKey, [id]))) {
        // Another connection has inserted explicit IDs, so continue after the largest of them.
        this.#floor = id + 1n;
        this.#claim = { next: id, end: id };
        this.#block.end = UNKNOWN_END;
      } else return id;
    }
  }

  /** Records that the statement has written a row with this ID, whether generated or explicit. */
  written(id: bigint): void {
    if (id >= this.#floor) this.#floor = id + 1n;
  }

  /** Gives back the IDs that were not used, unless another statement has claimed later ones. */
  release(succeeded: boolean): void {
    const block = this.#block;
    if (block.next === this.#claim.end) block.next = this.#ownedFrom;
    if (succeeded) block.next = max(block.next, this.#floor);
  }

  *#claimMore(wanted: number): Steps<void> {
    const block = this.#block;
    if (block.isTentative && block.next < block.end)
      yield* confirm(this.#context, this.#table, block);
    while (max(block.next, this.#floor) >= block.end)
      yield* reserve(this.#context, this.#table, block, this.#floor, wanted);
    if (block.next !== this.#claim.end) this.#ownedFrom = block.next;
    const next = max(block.next, this.#floor);
    const end = min(next + BigInt(wanted), block.end);
    this.#claim = { next, end };
    block.next = end;

    const { primaryKey } = this.#table;
    const keys: Uint8Array[] = [];
    for (let id = next; id < end; id++) keys.push(encodeKey(primaryKey, [id]));
    yield* this.#pending.prefetch(primaryKey.source, keys);
  }
}

/**
 * Extends or replaces `block`, so that it has at least `wanted` IDs that are not below `floor`. If
 * another statement is already doing that, it only waits for it, and the caller must check again.
 */
function* reserve(
  context: SqlContext,
  table: Table,
  block: IdBlock,
  floor: bigint,
  wanted: number,
): Steps<void> {
  // Reading the end of the table in a read-only transaction avoids conflicts with inserts.
  const lowest =
    block.end === UNKNOWN_END
      ? yield* forBlock(context, table, block, () => idAfterLastRow(table))
      : block.end;
  if (lowest === undefined) return;

  block.wanted += wanted;
  const reservation = forBlock(context, table, block, function* (failures) {
    if (max(block.next, floor) < block.end) return undefined; // a concurrent statement refilled it
    if (failures > 0) block.reservations = Math.max(block.reservations + 1, EXACT_RESERVATIONS);
    const doublings = block.reservations - EXACT_RESERVATIONS;
    const size = doublings < 0 ? 0 : Math.min(16 * 2 ** doublings, BLOCK_IDS_MAX);

    const counter = yield* readCounter(context, table);
    const start = counter === undefined ? lowest : max(counter + 1n, lowest);
    const first = max(start, max(block.next, floor));
    if (first > INTEGER_MAX) throw outOfIds(table);
    const last = min(first + BigInt(Math.max(wanted, block.wanted, size) - 1), INTEGER_MAX);
    yield* write([{ kind: 'put', ...locateCounter(context, table), value: encodeValues([last]) }]);
    return { start, end: last + 1n };
  });
  try {
    const reserved = yield* reservation;
    if (reserved === undefined) return;
    if (reserved.start !== block.end) block.next = max(block.next, reserved.start);
    block.end = reserved.end;
    block.reservations++;
    block.wanted = 0;
    block.isTentative = isNew(context, table);
  } catch (error) {
    block.wanted = 0;
    throw error;
  }
}

/** Empties a tentative block if ROLLBACK or ROLLBACK TO has undone its reservation. */
function* confirm(context: SqlContext, table: Table, block: IdBlock): Steps<void> {
  yield* forBlock(context, table, block, function* () {
    if ((yield* readCounter(context, table)) !== block.end - 1n)
      block.end = min(block.end, block.next);
    block.isTentative = isNew(context, table);
  });
}

/** Runs steps in a separate transaction, or waits for another statement's and returns undefined. */
function forBlock<T>(
  context: SqlContext,
  table: Table,
  block: IdBlock,
  attempt: (failures: number) => Steps<T | undefined>,
): Steps<T | undefined> {
  // No other transaction can see a new table, and its counter must be rolled back with it.
  return isNew(context, table) ? attempt(0) : commitSeparately('reserve ids', attempt, block);
}

function isNew({ transaction }: SqlContext, table: Table): boolean {
  return transaction?.newTables.includes(table.id) === true;
}

/** Reads the last ID that has been reserved or, with AUTOINCREMENT, used. */
export function* readCounter(context: SqlContext, table: Table): Steps<bigint | undefined> {
  const { source, key } = locateCounter(context, table);
  const [value] = yield* getKeys(source, [key]);
  return value && (decodeValues(value)[0] as bigint);
}

export function locateCounter(
  { prefix }: SqlContext,
  { name, id }: Table,
): { source: Source; key: Uint8Array } {
  return { source: { kind: 'ids', table: name }, key: schemaKey(prefix, 'ids', id) };
}

export function* idAfterLastRow({ primaryKey }: Table): Steps<bigint> {
  const { source, prefix } = primaryKey;
  const [last] = yield* scanPage(source, prefixRange(prefix), 1, true);
  return last === undefined ? 1n : (decodeValues(last[0], prefix.length)[0] as bigint) + 1n;
}

function max(a: bigint, b: bigint): bigint {
  return a > b ? a : b;
}

function min(a: bigint, b: bigint): bigint {
  return a < b ? a : b;
}
