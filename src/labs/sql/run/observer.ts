// Summarizes the simulator's trace as lab events. The lab runs one statement at a time, so every
// request and commit belongs to the latest statement.

import type { SqlRequest, SqlWrite } from '../../../../engine/sql/requests.ts';
import {
  DATABASE_CODEC,
  FIRST_CLIENT,
  FIRST_STORAGE,
  nameDatabaseMessage,
  type WorldEvent,
} from '../../../kit/engine.ts';
import { SERVERS } from '../actions.ts';
import type { Gauges, LabStep } from '../events.ts';
import { CopiedKeys } from './copied-keys.ts';
import { EventLog } from './event-log.ts';
import { type ReadRequest, ReadTally } from './read-tally.ts';

/** A statement's further reads are merged into one event for each table or index. */
const READ_EVENTS_MAX = 40;
const WRITES_LISTED = 3;

export class Observer extends EventLog {
  /** Whether reads, commits and requests are reported. They are not while tables are loading. */
  isWatching = false;
  /** The reads of the latest statement. */
  tally = new ReadTally(this.keys);
  readonly #copy: CopiedKeys;
  readonly #nowMs: () => number;
  #requests = SERVERS.map(() => 0);
  #request: ReadRequest | undefined;
  /** The size of the commit record that the client sent last, until its transaction ends. */
  #recordBytes: number | undefined;
  /** The writes of each open transaction. */
  readonly #writes = new Map<number, SqlWrite[]>();

  constructor(nowMs: () => number) {
    const copy = new CopiedKeys();
    super(copy);
    this.#copy = copy;
    this.#nowMs = nowMs;
  }

  override emit(step: LabStep): void {
    if (step.type === 'lab.statement') {
      this.#requests = SERVERS.map(() => 0);
      this.tally = new ReadTally(this.keys);
    } else if (step.type === 'lab.result') this.#emitReads();
    super.emit(step);
  }

  protected override network(): Pick<Gauges, 'nowMs' | 'requests'> {
    return { nowMs: this.#nowMs(), requests: [...this.#requests] };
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
      this.tally.add(this.#request as ReadRequest, event.found);
      if (this.tally.requestCount <= READ_EVENTS_MAX) this.#emitReads();
    } else if (event.type === 'transaction.end') {
      this.#onEnd(event);
    }
  }

  #emitReads(): void {
    for (const read of this.tally.take()) this.emit({ type: 'lab.read', read });
  }

  #onEnd({ id, call, outcome }: Extract<WorldEvent, { type: 'transaction.end' }>): void {
    const writes = this.#writes.get(id) ?? [];
    const sizeBytes = this.#recordBytes;
    this.#writes.delete(id);
    this.#recordBytes = undefined;
    const isConflict = outcome === 'conflict';
    if (outcome === 'committed' && writes.length > 0) this.#copy.apply(writes);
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
