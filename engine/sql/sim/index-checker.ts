// Checks that indexes match their tables, by replaying the commits of a simulated cluster.
//
// After every commit:
//
// 1. A readable index has exactly one entry for each row, so a unique one has no duplicates.
// 2. A write-only index may lack entries, but each entry that it has belongs to a row.
// 3. A table's range contains nothing else but its statistics, so a dropped index has no entries.

import { compareBytes, copyOf, equalBytes } from '../../base/bytes.ts';
import { readBatch } from '../../lsm/batch.ts';
import { KIND_DELETE, KIND_DELETE_RANGE } from '../../lsm/entry.ts';
import type { WorldEvent } from '../../trace/events.ts';
import { DEFAULT_PREFIX } from '../context.ts';
import type { Entry, KeyRange } from '../requests.ts';
import { isTable } from '../storage/catalog.ts';
import { decodeDescriptor } from '../storage/descriptor.ts';
import { dataPrefix, prefixRange, schemaKey, statisticsKey } from '../storage/keys.ts';
import { indexEntry, rowDecoder } from '../storage/rows.ts';
import type { Table } from '../storage/schema.ts';

export class IndexChecker {
  /** Describes the first violation, if there has been one. */
  problem: string | undefined;
  /** All stored entries, by key in hexadecimal. */
  readonly #entries = new Map<string, Entry>();
  #version = 0;

  /** The tables as of the latest commit. */
  get tables(): Table[] {
    const descriptors = this.#within(prefixRange(schemaKey(DEFAULT_PREFIX, 'table')));
    return descriptors.map(([, value]) => decodeDescriptor(DEFAULT_PREFIX, value)).filter(isTable);
  }

  /** Applies and checks a commit when the first coordinator reports it. */
  see(event: WorldEvent): void {
    if (event.type !== 'coordinator.apply' || event.version <= this.#version) return;
    this.#version = event.version;
    if (event.writes === undefined) return;
    this.#apply(event.writes.batch);
    for (const table of this.tables) {
      const problem = this.#check(table);
      if (problem !== undefined) this.problem ??= `at version ${event.version}, ${problem}`;
    }
  }

  #apply(batch: Uint8Array): void {
    const entries = this.#entries;
    readBatch(batch, (kind, key, value) => {
      if (kind === KIND_DELETE) entries.delete(key.toHex());
      else if (kind !== KIND_DELETE_RANGE) entries.set(key.toHex(), [copyOf(key), copyOf(value)]);
      else
        for (const [old] of this.#within({ start: key, end: value })) entries.delete(old.toHex());
    });
  }

  #check(table: Table): string | undefined {
    const decode = rowDecoder(table);
    const stored = this.#within(prefixRange(table.primaryKey.prefix));
    const rows = stored.map(([key, value]) => decode(key, value));
    let explained = rows.length;
    for (const index of table.indexes) {
      let matching = 0;
      for (const row of rows) {
        const entry = indexEntry(table, index, row);
        if (entry === undefined) continue;
        const [key, value] = entry;
        const found = this.#entries.get(key.toHex());
        if (found !== undefined && equalBytes(found[1], value)) matching++;
        else if (index.state === 'readable')
          return `index ${index.name} has no entry for the row (${row.join(', ')})`;
      }
      if (this.#within(prefixRange(index.prefix)).length > matching)
        return `index ${index.name} has an entry that matches no row`;
      explained += matching;
    }
    if (this.#entries.has(statisticsKey(DEFAULT_PREFIX, table.id).toHex())) explained++;
    const all = this.#within(prefixRange(dataPrefix(DEFAULT_PREFIX, table.id)));
    return all.length > explained ? `table ${table.name} has entries of no index` : undefined;
  }

  #within({ start, end }: KeyRange): Entry[] {
    return [...this.#entries.values()].filter(
      ([key]) => compareBytes(key, start) >= 0 && compareBytes(key, end) < 0,
    );
  }
}
