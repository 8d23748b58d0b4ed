// The rows that refer to each parent through one foreign key, as a statement has left them so far.
//
// A scan finds the children from before the statement, because the statement's writes are still
// buffered (pending-writes.ts). The changes to the child table are therefore replayed on top.

import { hashEntryBytes, type MemoryAccount } from '../query/execution.ts';
import type { Steps } from '../requests.ts';
import type { Row } from '../values/value.ts';
import { keyId } from './pending-writes.ts';
import {
  type ChildKey,
  childIndex,
  keyValues,
  matchId,
  scanChildren,
  violation,
} from './references.ts';
import type { KeyedRow, RowChange } from './table-writer.ts';

/** The children of one parent key. */
interface Group {
  /** The key of each child, by its `keyId`, or undefined for a row that has left the group. */
  readonly rows: Map<string, Uint8Array | undefined>;
  /** The number of children that the statement has added, minus those that it has removed. */
  net: number;
  /** The number of children before the statement. It is known once the group is loaded. */
  stored: number;
}

/** The estimated heap size of an empty group, and of an empty key. */
const OBJECT_BYTES = 200;

export class ChildRows {
  readonly #key: ChildKey;
  readonly #changes: readonly RowChange[];
  readonly #memory: MemoryAccount;
  readonly #groups = new Map<string, Group>();
  /** The groups whose stored rows have been read. */
  #loaded: Set<string> | 'all' = new Set();
  #replayedCount = 0;
  /** For each removed parent key, the number of stored children that were gone by then. */
  readonly #allowed = new Map<string, { values: Row; children: number }>();

  /** @param changes the statement's changes to the child table, to which it continues to append */
  constructor(key: ChildKey, changes: readonly RowChange[], memory: MemoryAccount) {
    this.#key = key;
    this.#changes = changes;
    this.#memory = memory;
  }

  /** Reads the stored children of several parent keys together. */
  *load(parentKeys: readonly Row[]): Steps<void> {
    const loaded = this.#loaded;
    if (loaded === 'all') return;
    const wanted = new Map<string, Row>();
    for (const values of parentKeys) {
      const id = matchId(this.#key, values);
      if (!loaded.has(id)) wanted.set(id, values);
    }
    if (wanted.size === 0) return;
    // Without an index, a chain of n rows would take n table scans, so the second keeps every row.
    const keepsAll = loaded.size > 0 && childIndex(this.#key) === undefined;
    yield* scanChildren(this.#key, keepsAll ? undefined : wanted, (id, key) => {
      if (loaded.has(id)) return;
      const group = this.#group(id);
      const rowId = keyId(key);
      this.#memory.add(hashEntryBytes(rowId) + OBJECT_BYTES + key.length);
      group.stored++;
      if (!group.rows.has(rowId)) group.rows.set(rowId, key);
    });
    for (const id of wanted.keys()) loaded.add(id);
    if (keepsAll) this.#loaded = 'all';
  }

  /** Returns the keys of the rows that now refer to a parent key. */
  *find(values: Row): Steps<Uint8Array[]> {
    yield* this.load([values]);
    this.#replay();
    const rows = this.#groups.get(matchId(this.#key, values))?.rows;
    const keys: Uint8Array[] = [];
    for (const [rowId, key] of rows ?? []) {
      if (key === undefined) rows?.delete(rowId);
      else keys.push(key);
    }
    return keys;
  }

  /** Requires that no row refers to a parent key at this moment. `check` does the reading. */
  requireNone(values: Row): void {
    this.#replay();
    const id = matchId(this.#key, values);
    const removed = -(this.#groups.get(id)?.net ?? 0);
    const children = Math.min(removed, this.#allowed.get(id)?.children ?? Infinity);
    if (children < 0) throw violation(this.#key, 'parent');
    this.#allowed.set(id, { values, children });
  }

  /** @throws FERRIS_SQL_CONSTRAINT if a key had children when it was passed to `requireNone` */
  *check(): Steps<void> {
    const count = (id: string, children: number): void => {
      const allowed = this.#allowed.get(id) as { children: number };
      allowed.children -= children;
      if (allowed.children < 0) throw violation(this.#key, 'parent');
    };
    const unread = new Map<string, Row>();
    for (const [id, { values }] of this.#allowed) {
      const isLoaded = this.#loaded === 'all' || this.#loaded.has(id);
      if (isLoaded) count(id, this.#groups.get(id)?.stored ?? 0);
      else unread.set(id, values);
    }
    yield* scanChildren(this.#key, unread, (id) => count(id, 1));
    this.#allowed.clear();
  }

  #replay(): void {
    for (; this.#replayedCount < this.#changes.length; this.#replayedCount++) {
      const { before, after } = this.#changes[this.#replayedCount] as RowChange;
      if (before) this.#move(before, -1);
      if (after) this.#move(after, 1);
    }
  }

  /** Records that a row has joined (1) or left (-1) its group. */
  #move({ row, key }: KeyedRow, direction: 1 | -1): void {
    const values = keyValues(row, this.#key.foreignKey.columns);
    if (values === undefined) return;
    const group = this.#group(matchId(this.#key, values));
    group.net += direction;
    group.rows.set(keyId(key), direction === 1 ? key : undefined);
  }

  #group(id: string): Group {
    let group = this.#groups.get(id);
    if (group === undefined) {
      this.#memory.add(hashEntryBytes(id) + OBJECT_BYTES);
      group = { rows: new Map(), net: 0, stored: 0 };
      this.#groups.set(id, group);
    }
    return group;
  }
}
