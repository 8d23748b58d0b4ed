// Reads one page of a range at a held version, from any server that holds that part of it.
//
//     a holder ── ok ──> the page, and the rest of the range
//          │  no response: try another holder, or this one again after a pause
//          │  it lost the version in a restart: try another holder
//          └─ no holder is left: too old
//
// Exports and backups have a longer deadline than other reads, because they cannot be resumed.

import type { DatabaseClient, Done } from './database-client.ts';
import type { HeldPlace, HeldVersion } from './held-version.ts';
import { type PageRange, type PageResult, requestFor, resultOf } from './range-read.ts';

export class HeldRead {
  readonly #client: DatabaseClient;
  readonly #range: PageRange;
  readonly #held: HeldVersion;
  readonly #done: Done<PageResult>;
  readonly #giveUpAtTicks: number;
  /** Every attempt so far; one that has timed out may still deliver the page. */
  readonly #requests: number[] = [];
  #isFinished = false;

  constructor(client: DatabaseClient, range: PageRange, held: HeldVersion, done: Done<PageResult>) {
    this.#client = client;
    this.#range = range;
    this.#held = held;
    this.#done = done;
    const { patienceTicks, nowTicks } = client;
    const isExport = range.form === 'expiring';
    this.#giveUpAtTicks = nowTicks + Math.max(patienceTicks, isExport ? held.lapseTicks / 2 : 0);
  }

  start(): void {
    if (this.#isFinished) return;
    const { replicas } = this.#client;
    const { reverse, start, end } = this.#range;
    const places = this.#held.placesOf(reverse ? end : start, reverse);
    const preferred = replicas.preferred(places);
    const chosen = replicas.choose(preferred);
    if (chosen === undefined) this.#finish({ outcome: 'too old' });
    else this.#readFrom(chosen, places);
    for (const { node, part } of places.filter((place) => !preferred.includes(place)))
      replicas.probe(node, requestFor(this.#range, part, this.#held.moment));
  }

  #readFrom({ node, part }: HeldPlace, places: readonly HeldPlace[]): void {
    const read = requestFor(this.#range, part, this.#held.moment);
    const request = this.#client.replicas.read(node, read, {
      responded: (page, isLate) => {
        if (page.outcome === 'ok') this.#finish(resultOf(page, this.#range, part));
        else {
          this.#held.noteLost(node);
          if (!isLate) this.start();
        }
      },
      failed: () => this.#retry(places),
    });
    this.#requests.push(request);
  }

  #retry(places: readonly HeldPlace[]): void {
    const { calls, nowTicks, replicas } = this.#client;
    const nodes = places.map(({ node }) => node);
    if (nowTicks >= this.#giveUpAtTicks) this.#finish({ outcome: 'no answer', replicas: nodes });
    else if (nodes.some((node) => !replicas.hasFailed(node))) this.start();
    else calls.later(nowTicks, () => this.start());
  }

  #finish(result: PageResult): void {
    this.#isFinished = true;
    for (const request of this.#requests) this.#client.calls.cancel(request);
    this.#done(result);
  }
}
