// Making a copy of a range, while the log goes on.
//
//     range      |#######|........... |         # copied        . still to come
//     ask for the next piece as of the newest version applied here; meanwhile
//     what is written to the rest is kept
//     the piece comes: write it, and what was kept over it, in one batch
//
// 1. So the piece is as it would be had it been here all the time. As of any other version changes
//    would be lost, or made twice.
// 2. The copy can answer from the version on at which its last piece came, and no earlier.
// 3. It is offered to the map when all of it is on the disk, by the version at which it began: a
//    claim that comes late says nothing of a later copy.

import { equalBytes } from '../../base/bytes.ts';
import type { NodeId } from '../../env/program.ts';
import type { Batch } from '../../lsm/batch.ts';
import type { DatabaseClient } from '../client/database-client.ts';
import type { PageResult } from '../client/range-read.ts';
import type { TailWrites } from '../coordinator/tail.ts';
import type { Moment } from '../messages.ts';
import type { ServerId } from '../records.ts';
import { applyWrites } from './apply-writes.ts';
import type { Copies, StoredCopy } from './range-replicas.ts';

/** What it needs of its server. */
interface Host {
  readonly node: NodeId;
  id(): ServerId | undefined;
  /** The newest version applied. */
  moment(): Moment;
  /** What was written up to this sequence number is on the disk. */
  isDurable(sequence: number): boolean;
  /** Returns the sequence number at its end. */
  write(fill: (batch: Batch) => void): number;
}

/** A page is cut by its bytes, not by this. */
const NO_LIMIT = 0xffffffff;

export class Copying {
  readonly #client: DatabaseClient;
  readonly #copies: Copies;
  readonly #host: Host;
  /** What was written since the piece under way was asked for; undefined: none is. */
  #since: TailWrites[] | undefined;
  #isClaiming = false;
  /** Where the last piece that was written ends. */
  #writtenTo: number;

  /** @param writtenTo where what was found on the disk ends */
  constructor(client: DatabaseClient, copies: Copies, host: Host, writtenTo: number) {
    this.#writtenTo = writtenTo;
    this.#client = client;
    this.#copies = copies;
    this.#host = host;
  }

  /** A version was applied. */
  keep(writes: TailWrites): void {
    this.#since?.push(writes);
  }

  /** Asks for the next piece, or offers what is complete, if it is time. */
  goOn(): void {
    const copy = this.#copies.incomplete;
    if (copy !== undefined && this.#since === undefined) this.#ask(copy);
    const whole = this.#copies.unclaimed;
    if (whole !== undefined && !this.#isClaiming && this.#host.isDurable(this.#writtenTo))
      this.#claim(whole);
  }

  #ask(copy: StoredCopy): void {
    this.#since = [];
    const { start, copiedTo = start, end } = copy;
    const range = { start: copiedTo, end, reverse: false, limit: NO_LIMIT };
    const options = { form: 'stored', without: this.#host.node } as const;
    this.#client.read({ ...range, ...options }, this.#host.moment(), (result) => {
      const since = this.#since as TailWrites[];
      this.#since = undefined;
      const now = this.#copies.incomplete;
      // The map may have changed its mind.
      const isWanted =
        now?.joined === copy.joined &&
        equalBytes(now.start, start) &&
        equalBytes(now.copiedTo as Uint8Array, copiedTo);
      if (result.outcome === 'ok' && isWanted) this.#take(now, result, since);
    });
  }

  #take(
    copy: StoredCopy,
    { entries, rest }: Extract<PageResult, { outcome: 'ok' }>,
    since: readonly TailWrites[],
  ): void {
    const part = { start: copy.copiedTo as Uint8Array, end: rest?.start ?? copy.end };
    this.#writtenTo = this.#host.write((batch) => {
      applyWrites({ batch: entries, openEnded: [] }, [part], batch);
      for (const writes of since) applyWrites(writes, [part], batch);
      this.#copies.advance(copy, rest?.start, this.#host.moment().version, batch);
    });
  }

  #claim({ start, joined }: StoredCopy): void {
    this.#isClaiming = true;
    const server = this.#host.id() as ServerId;
    this.#client.propose({ type: 'serve', start, server, joined }, () => {
      // The map has it by now, and the log will say so.
      this.#client.calls.later(this.#client.nowTicks, () => {
        this.#isClaiming = false;
      });
    });
  }
}
