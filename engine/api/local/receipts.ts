// Receipts, with which a tab learns whether its unanswered writes were applied.
//
// A write to a shared database carries a ticket. Just before the store applies it, the ticket and
// the write's sequence number are appended to the file `receipts`. Recovery yields a prefix of the
// sequence numbers, so the next owner knows exactly which tickets were applied:
//
//     {"since":40}                           no receipt after sequence number 40 is missing
//     {"receipts":[["tab 1",7,7,41]]}        writer, number, oldest, sequence
//     {"log":9}                              the number of the newest log
//     {"receipts":[["tab 1",8,8,44]]}        recovery ends at 43, so write 8 was not applied
//
// 1. The file is never synced. It only has to outlive a tab, because a power cut ends every writer.
// 2. The file is complete or absent. It is deleted if an append to it or to the log fails.
// 3. A store that keeps no receipts may have run in between, and reused the sequence numbers. It
//    would have started a new log, so the file counts only if it names the newest log.

import { text, utf8 } from '../../base/bytes.ts';
import { isFerrisError } from '../../base/errors.ts';
import type { File, Files } from '../../env/files.ts';
import { checkBatch } from '../../lsm/batch.ts';
import type { Store } from '../../lsm/store.ts';
import type { Ticket, WriterReceipts } from '../backend.ts';

const FILE_NAME = 'receipts';
/** The file is rewritten without its obsolete receipts when it has grown by this much. */
const GROWTH_BYTES_MAX = 256 << 10;
/** Every page load is a new writer, and a page in the back/forward cache can ask much later. */
const WRITERS_INHERITED_MAX = 256;

type Receipt = readonly [writer: string, number: number, oldest: number, sequence: number];

interface Line {
  readonly since?: number;
  readonly log?: number;
  readonly receipts?: readonly Receipt[];
}

export class Receipts {
  readonly #files: Files;
  readonly #store: Store;
  /** The receipts that may still be needed, by writer and number. The latest writer is last. */
  readonly #byWriter = new Map<string, Map<number, Receipt>>();
  #since: number;
  #log: number;
  /** Undefined until the first write, so the previous store's file remains until then. */
  #file: File | undefined;
  #rewriteAtBytes = 0;

  constructor(files: Files, store: Store) {
    this.#files = files;
    this.#store = store;
    this.#since = store.lastSequence;
    this.#log = store.logNumber;
    try {
      this.#load();
    } catch {
      this.#byWriter.clear(); // the file is missing, or was damaged by a power cut
    }
  }

  of(writer: string): WriterReceipts {
    const receipts = [...(this.#byWriter.get(writer)?.values() ?? [])];
    const applied = receipts.map(([, number, , sequence]) => [number, sequence] as const);
    return { since: this.#since, applied };
  }

  /** Calls `apply`, which must write `payloads` to the store. @param tickets one for each payload */
  record<T>(
    payloads: readonly Uint8Array[],
    tickets: readonly (Ticket | undefined)[],
    apply: () => T,
  ): T {
    const receipts = this.#receiptsFor(payloads, tickets);
    // An empty batch creates no file in an empty store, which must remain a target for `restore`.
    if (this.#file === undefined && payloads.every((payload) => checkBatch(payload).count === 0))
      return apply();
    try {
      if (this.#file === undefined || this.#file.size > this.#rewriteAtBytes) this.#rewrite();
      if (receipts.length > 0) this.#append({ receipts });
      const result = apply();
      for (const receipt of receipts) this.#add(receipt);
      if (this.#log !== this.#store.logNumber) this.#appendLog();
      return result;
    } catch (error) {
      this.#delete();
      throw error;
    }
  }

  /** Keeps the file valid (3) if a flush has started a new log without a write. */
  followLog(): void {
    if (this.#log === this.#store.logNumber) return;
    if (this.#file === undefined) this.#rewrite();
    this.#appendLog();
  }

  #receiptsFor(
    payloads: readonly Uint8Array[],
    tickets: readonly (Ticket | undefined)[],
  ): Receipt[] {
    const receipts: Receipt[] = [];
    if (!tickets.some(Boolean)) return receipts;
    let sequence = this.#store.lastSequence + 1;
    for (const [i, payload] of payloads.entries()) {
      const ticket = tickets[i];
      if (ticket) receipts.push([ticket.writer, ticket.number, ticket.oldest, sequence]);
      sequence += checkBatch(payload).count;
    }
    return receipts;
  }

  #rewrite(): void {
    this.#delete();
    this.#orDelete(() => {
      this.#file = this.#files.create(FILE_NAME);
    });
    const receipts = [...this.#byWriter.values()].flatMap((ofWriter) => [...ofWriter.values()]);
    this.#append({ since: this.#since, log: this.#log, receipts });
    this.#rewriteAtBytes = 2 * (this.#file?.size ?? 0) + GROWTH_BYTES_MAX;
  }

  #appendLog(): void {
    this.#log = this.#store.logNumber;
    this.#append({ log: this.#log });
  }

  #append(line: Line): void {
    this.#orDelete(() => this.#file?.append(utf8(`${JSON.stringify(line)}\n`)));
  }

  /** A write does not fail because there is no room for its receipt. */
  #orDelete(change: () => void): void {
    try {
      change();
    } catch (error) {
      if (!isFerrisError(error)) throw error;
      this.#delete();
    }
  }

  #delete(): void {
    this.#file = undefined;
    if (this.#files.exists(FILE_NAME)) this.#files.delete(FILE_NAME);
  }

  #add(receipt: Receipt): void {
    const [writer, number, oldest] = receipt;
    const receipts = this.#byWriter.get(writer) ?? new Map<number, Receipt>();
    this.#byWriter.delete(writer);
    this.#byWriter.set(writer, receipts.set(number, receipt));
    for (const earlier of receipts.keys()) {
      if (earlier >= oldest) break;
      receipts.delete(earlier);
    }
  }

  /** Inherits the receipts of the earlier stores, except those of the least recent writers. */
  #load(): void {
    const lines = this.#readLines();
    let since = lines[0]?.since;
    const log = lines.findLast((line) => line.log !== undefined)?.log;
    if (since === undefined || log !== this.#log) return;
    for (const receipt of lines.flatMap((line) => line.receipts ?? [])) {
      const [, , , sequence] = receipt;
      if (sequence <= this.#store.lastSequence) this.#add(receipt);
    }
    for (const [writer, receipts] of [...this.#byWriter].slice(0, -WRITERS_INHERITED_MAX)) {
      for (const [, , , sequence] of receipts.values()) since = Math.max(since, sequence);
      this.#byWriter.delete(writer);
    }
    this.#since = since;
  }

  #readLines(): Line[] {
    const file = this.#files.open(FILE_NAME);
    const bytes = new Uint8Array(file.size);
    file.read(0, bytes);
    file.close();
    // An unfinished last line precedes a write that was never applied.
    const lines = text(bytes).split('\n').slice(0, -1);
    return lines.map((line) => JSON.parse(line));
  }
}
