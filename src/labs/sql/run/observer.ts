// Summarizes the simulator's trace as lab events. The lab runs one statement at a time, so every
// request and commit belongs to the latest statement.

import type { KeyRange, SqlRequest, SqlWrite } from '../../../../engine/sql/requests.ts';
import {
  compareBytes,
  DATABASE_CODEC,
  FIRST_CLIENT,
  FIRST_STORAGE,
  nameDatabaseMessage,
  type WorldEvent,
} from '../../../kit/engine.ts';
import { SERVERS } from '../actions.ts';
import { type LabEvent, type LabStep, mergeReads, type Read, type Tuning } from '../events.ts';
import { KeySpace } from './key-space.ts';

type ReadRequest = Extract<SqlRequest, { kind: 'get' | 'scan' }>;

/** A statement's further reads are merged into one event for each table or index. */
const READ_EVENTS_MAX = 40;
const WRITES_LISTED = 3;

export class Observer {
  readonly keys = new KeySpace();
  /** Whether reads, commits and requests are reported. They are not while tables are loading. */
  isWatching = false;
  /** The latest statement's reads of tables and indexes. */
  readCount = 0;
  keysRead = 0;
  /** The names of the indexes that the latest statement read. */
  indexesRead = new Set<string>();
  /** Accompanies every event. */
  tuning: Tuning | undefined;
  readonly #nowMs: () => number;
  #events: LabEvent[] = [];
  #requests = SERVERS.map(() => 0);
  #request: ReadRequest | undefined;
  /** The size of the commit record that the client sent last, until its transaction ends. */
  #recordBytes: number | undefined;
  /** The writes of each open transaction. */
  readonly #writes = new Map<number, SqlWrite[]>();
  readonly #mergedReads = new Map<string, Read>();

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  emit(step: LabStep): void {
    if (step.type === 'lab.statement') {
      this.#requests = SERVERS.map(() => 0);
      this.readCount = 0;
      this.keysRead = 0;
      this.indexesRead = new Set();
    } else if (step.type === 'lab.result') {
      for (const read of this.#mergedReads.values()) this.emit({ type: 'lab.read', read });
      this.#mergedReads.clear();
    }
    const gauges = { nowMs: this.#nowMs(), requests: [...this.#requests] };
    const { strips, schema } = this.keys;
    const { tuning } = this;
    this.#events.push({ ...step, ...gauges, strips, schema, ...(tuning && { tuning }) });
  }

  /** Reports that an action has no effect. */
  reject(message: string): void {
    this.emit({ type: 'lab.rejected', message });
  }

  /** Sets `tuning` as of the latest event. Another event would shift the cursors of share links. */
  attach(tuning: Tuning | undefined): void {
    this.tuning = tuning;
    if (tuning) this.#events.push({ ...(this.#events.pop() as LabEvent), tuning });
  }

  /** Returns the events since the previous call. */
  take(): LabEvent[] {
    return this.#events.splice(0);
  }

  /** The simulator's `describe` option, which is the only place that sees a message's bytes. */
  readonly describe = (bytes: Uint8Array): ReturnType<typeof nameDatabaseMessage> => {
    const label = nameDatabaseMessage(bytes);
    if (label.name === 'propose' && label.note.startsWith('commit')) {
      const message = DATABASE_CODEC.peek(bytes);
      if (message && 'record' in message) this.#recordBytes = message.record.length;
    }
    return label;
  };

  observe(event: WorldEvent): void {
    if (event.type === 'net.send' && event.from === FIRST_CLIENT && this.isWatching) {
      // Each server consists of a coordinator node and a storage node.
      const index = event.to - (event.to < FIRST_STORAGE ? 1 : FIRST_STORAGE);
      this.#requests[index] = (this.#requests[index] ?? 0) + 1;
    } else if (event.type === 'sql.request') {
      const request = event.request as ReadRequest | Extract<SqlRequest, { kind: 'write' }>;
      const earlier = this.#writes.get(event.transaction) ?? [];
      if (request.kind !== 'write') this.#request = request;
      else this.#writes.set(event.transaction, earlier.concat(request.writes));
    } else if (event.type === 'sql.response' && this.isWatching) {
      this.#onRead(this.#request as ReadRequest, event.found);
    } else if (event.type === 'transaction.end') {
      this.#onEnd(event);
    }
  }

  #onRead(request: ReadRequest, found: readonly Uint8Array[]): void {
    const { source } = request;
    if (source.kind !== 'table' && source.kind !== 'index') return;
    const sorted = found.toSorted(compareBytes);
    const [first, last] = [sorted[0], sorted.at(-1)];
    const read: Read = {
      strip: this.keys.stripName(source),
      keyCount: request.kind === 'get' ? request.keys.length : found.length,
      stretches: this.keys.locate(source, rangesOf(request, found)),
      firstKey: first ? this.keys.describe(first) : '',
      lastKey: last ? this.keys.describe(last) : '',
    };
    this.keysRead += read.keyCount;
    if (source.index !== undefined) this.indexesRead.add(source.index);
    if (++this.readCount <= READ_EVENTS_MAX) this.emit({ type: 'lab.read', read });
    else this.#mergedReads.set(read.strip, mergeReads(this.#mergedReads.get(read.strip), read));
  }

  #onEnd({ id, call, outcome }: Extract<WorldEvent, { type: 'transaction.end' }>): void {
    const writes = this.#writes.get(id) ?? [];
    const sizeBytes = this.#recordBytes;
    this.#writes.delete(id);
    this.#recordBytes = undefined;
    const isConflict = outcome === 'conflict';
    if (outcome === 'committed' && writes.length > 0) this.keys.apply(writes);
    if (!this.isWatching || sizeBytes === undefined || (outcome !== 'committed' && !isConflict))
      return;
    const record = {
      sizeBytes,
      isConflict,
      writeCount: writes.length,
      writes: writes.slice(0, WRITES_LISTED).map((write) => this.#describeWrite(write)),
    };
    this.emit({ type: 'lab.commit', purpose: call, record });
  }

  #describeWrite(write: SqlWrite): string {
    return write.kind === 'deleteRange'
      ? `delete the keys of ${this.keys.stripName(write.source)}`
      : `${write.kind} ${this.keys.describe(write.key)}`;
  }
}

/** Returns the ranges that a read covered. A scan that filled its page ends at its last key. */
function rangesOf(request: ReadRequest, found: readonly Uint8Array[]): KeyRange[] {
  const after = (key: Uint8Array) => Uint8Array.of(...key, 0);
  if (request.kind === 'get') return request.keys.map((key) => ({ start: key, end: after(key) }));
  const { start, end, limit, reverse } = request;
  const stop = found.length < limit ? undefined : found.at(-1);
  if (stop === undefined) return [{ start, end }];
  return [reverse ? { start: stop, end } : { start, end: after(stop) }];
}
