// Reads one page of a range at a held version, from any server that holds that part of it.
//
//     a holder ── ok ──> the page, and the rest of the range
//          │  no response: try another holder, or this one again after a pause
//          │  it lost the version in a restart: try another holder
//          └─ no holder is left: too old
//
// Exports and backups have a longer deadline than other reads, because they cannot be resumed.

import { startsInsideLog } from '../change-log/keys.ts';
import type { Done } from './context.ts';
import type { HeldVersion, Holder } from './held-version.ts';
import { PageAttempts } from './page-attempts.ts';
import {
  type PageRange,
  type PageResult,
  pageOf,
  type ReadContext,
  requestFor,
} from './range-read.ts';

export class HeldRead {
  readonly #client: ReadContext;
  readonly #range: PageRange;
  readonly #held: HeldVersion;
  readonly #attempts: PageAttempts<PageResult>;

  constructor(client: ReadContext, range: PageRange, held: HeldVersion, done: Done<PageResult>) {
    this.#client = client;
    this.#range = range;
    this.#held = held;
    const isExport = (range.form ?? 'value') !== 'value' && !startsInsideLog(range);
    const timeoutTicks = Math.max(client.totalTimeoutTicks, isExport ? held.lapseTicks / 2 : 0);
    this.#attempts = new PageAttempts(client, timeoutTicks, done);
  }

  start(): void {
    if (this.#attempts.isFinished) return;
    const { replicas } = this.#client;
    const { reverse, start, end } = this.#range;
    const holders = this.#held.holdersOf(reverse ? end : start, reverse);
    const preferred = replicas.preferred(holders);
    const chosen = replicas.choose(preferred);
    if (chosen === undefined) this.#attempts.fail({ outcome: 'too old' });
    else this.#readFrom(chosen, holders);
    for (const { node, part } of holders.filter((holder) => !preferred.includes(holder)))
      replicas.probe(node, requestFor(this.#range, part, this.#held.readPoint));
  }

  #readFrom({ node, part }: Holder, holders: readonly Holder[]): void {
    const read = requestFor(this.#range, part, this.#held.readPoint);
    this.#attempts.tryReplica(node, read, {
      responded: (page, isLate) => {
        if (page.outcome === 'ok') this.#attempts.finish(pageOf(page, this.#range, part));
        else {
          this.#held.noteLost(node);
          if (!isLate) this.start();
        }
      },
      failed: () => this.#retry(holders),
    });
  }

  #retry(holders: readonly Holder[]): void {
    const { calls, nowTicks, replicas } = this.#client;
    const nodes = holders.map(({ node }) => node);
    if (this.#attempts.isOverdue) this.#attempts.fail({ outcome: 'no answer', replicas: nodes });
    else if (nodes.some((node) => !replicas.hasFailed(node))) this.start();
    else calls.later(nowTicks, () => this.start());
  }
}
