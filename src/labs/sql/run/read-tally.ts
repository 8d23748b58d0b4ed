// Sums up reads for each table and index, in memory that does not grow with the number of reads.

import type { KeyRange, Source, SqlRequest } from '../../../../engine/sql/requests.ts';
import { compareBytes, successor } from '../../../kit/engine.ts';
import { mergeStretches, type Read, type Stretch } from '../events.ts';
import type { KeySpace } from './key-space.ts';

export type ReadRequest = Extract<SqlRequest, { kind: 'get' | 'scan' }>;

/** Stretches are merged whenever this many have been added. */
const MERGE_INTERVAL = 4_096;

interface Total {
  readonly source: Source;
  keyCount: number;
  stretches: Stretch[];
  mergeAt: number;
  lowest?: Uint8Array;
  highest?: Uint8Array;
}

export class ReadTally {
  keysRead = 0;
  /** The requests for tables and indexes. Reads of the catalog are not counted. */
  requestCount = 0;
  readonly indexesRead = new Set<string>();
  readonly keysByTable = new Map<string, number>();
  readonly #keys: KeySpace;
  readonly #totals = new Map<string, Total>();

  constructor(keys: KeySpace) {
    this.#keys = keys;
  }

  /** @param found the keys that the request found, in the order of its response */
  add(request: ReadRequest, found: readonly Uint8Array[]): void {
    const { source } = request;
    if (source.kind !== 'table' && source.kind !== 'index') return;
    const keyCount = request.kind === 'get' ? request.keys.length : found.length;
    this.requestCount++;
    this.keysRead += keyCount;
    this.keysByTable.set(source.table, (this.keysByTable.get(source.table) ?? 0) + keyCount);
    if (source.index !== undefined) this.indexesRead.add(source.index);

    const total = this.#totalOf(source);
    total.keyCount += keyCount;
    for (const stretch of this.#keys.locate(source, rangesOf(request, found)))
      total.stretches.push(stretch);
    if (total.stretches.length > total.mergeAt) {
      total.stretches = mergeStretches(total.stretches);
      total.mergeAt = total.stretches.length + MERGE_INTERVAL;
    }
    for (const key of found) {
      if (!total.lowest || compareBytes(key, total.lowest) < 0) total.lowest = key;
      if (!total.highest || compareBytes(key, total.highest) > 0) total.highest = key;
    }
  }

  /** Returns the reads since the previous call, one for each table or index. */
  take(): Read[] {
    const totals = [...this.#totals.values()];
    this.#totals.clear();
    return totals.map(({ source, keyCount, stretches, lowest, highest }) => ({
      strip: this.#keys.stripName(source),
      keyCount,
      stretches: mergeStretches(stretches),
      firstKey: lowest ? this.#keys.describe(lowest) : '',
      lastKey: highest ? this.#keys.describe(highest) : '',
    }));
  }

  #totalOf(source: Source): Total {
    const name = `${source.table}\0${source.index ?? ''}`;
    let total = this.#totals.get(name);
    if (total === undefined) {
      total = { source, keyCount: 0, stretches: [], mergeAt: MERGE_INTERVAL };
      this.#totals.set(name, total);
    }
    return total;
  }
}

/** Returns the ranges that a read covered. A scan that filled its page ends at its last key. */
function rangesOf(request: ReadRequest, found: readonly Uint8Array[]): KeyRange[] {
  if (request.kind === 'get')
    return request.keys.map((key) => ({ start: key, end: successor(key) }));
  const { start, end, limit, reverse } = request;
  const stop = found.length < limit ? undefined : found.at(-1);
  if (stop === undefined) return [{ start, end }];
  return [reverse ? { start: stop, end } : { start, end: successor(stop) }];
}
