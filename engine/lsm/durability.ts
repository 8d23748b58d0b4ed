// Tracks which writes would survive a power failure.
//
// Each write group ends at some offset in some log. Syncs complete in order (env/files.ts, rule 3),
// so groups also become durable in order. A single number therefore describes the state: every
// write at or below the durable sequence is safe.

/** The part of a log or file that this module reads. */
interface Watermark {
  readonly durableBytes: number;
}

interface Group {
  readonly log: Watermark;
  readonly endBytes: number;
  readonly lastSequence: number;
}

/** Derives the durable sequence from the logs' watermarks. */
export class Durability {
  #durableSequence: number;
  #groups: Group[] = [];

  /** @param durableSequence the last sequence number stored in a table */
  constructor(durableSequence: number) {
    this.#durableSequence = durableSequence;
  }

  /** Every write up to this sequence number survives a power failure. */
  get durableSequence(): number {
    return this.#durableSequence;
  }

  /**
   * Records a write group that ends at `endBytes` in `log`.
   * @param syncRequestedBytes the length of the log for which a sync has been requested
   */
  wrote(log: Watermark, endBytes: number, lastSequence: number, syncRequestedBytes: number): void {
    const last = this.#groups.at(-1);
    // With no sync between the two groups, the watermark passes both together, so keep only one.
    if (last?.log === log && last.endBytes > syncRequestedBytes) this.#groups.pop();
    this.#groups.push({ log, endBytes, lastSequence });
  }

  /** Rereads the watermarks and returns the durable sequence. */
  advance(): number {
    let passed = 0;
    for (const { log, endBytes, lastSequence } of this.#groups) {
      if (log.durableBytes < endBytes) break;
      this.#durableSequence = lastSequence;
      passed++;
    }
    if (passed > 0) this.#groups.splice(0, passed);
    return this.#durableSequence;
  }
}
