// Fetches the writes of tail entries from the log servers that the entries name.
//
// 1. The batches of one team of log servers share a request, which goes to this server itself if it
//    is in the team, and otherwise to the members in rotation.
// 2. A log server that fails or lacks a batch is asked last for a while, but never excluded, and its
//    late response still counts. The fetch continues until it succeeds or is canceled.
// 3. A server may have hundreds of ranges, so it sends them to a log server only when they change, or
//    when that log server has forgotten them. Their ID is that of the request that first had them.

import type { NodeEnvironment, NodeId } from '../../env/program.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import type { ClientContext, Done } from '../client/context.ts';
import type { StoredEntry, TailEntry, TailWrites } from '../coordinator/tail.ts';
import type { Version } from '../records.ts';

interface Job {
  readonly entries: readonly TailEntry[];
  readonly found: Map<Version, TailWrites>;
  readonly wantedCount: number;
  readonly done: Done<readonly TailEntry[]>;
  warnAtTicks: number;
}

/** A failure is remembered for this many timeouts, 4 s by default, and a wait then reported. */
const FAILURE_TIMEOUTS = 16;

export class BatchFetcher {
  readonly #client: ClientContext;
  readonly #environment: NodeEnvironment;
  readonly #avoidUntilTicks = new Map<NodeId, number>();
  /** The destination of each request in flight. */
  readonly #requests = new Map<number, NodeId>();
  #job: Job | undefined;
  #rotation = 0;
  #spans: readonly KeySpan[] = [];
  /** The ID of `#spans` at each log server that they have been sent to. */
  readonly #spansIds = new Map<NodeId, number>();

  constructor(client: ClientContext, environment: NodeEnvironment) {
    this.#client = client;
    this.#environment = environment;
  }

  /** Calls `done` with the same entries, once they all have their writes to `spans`. */
  start(entries: readonly TailEntry[], spans: readonly KeySpan[], done: Job['done']): void {
    const wanted = entries.filter((entry): entry is StoredEntry => entry.stored !== undefined);
    if (wanted.length === 0) {
      done(entries);
      return;
    }
    const warnAtTicks = this.#laterTicks;
    this.#job = {
      entries,
      found: new Map(),
      wantedCount: wanted.length,
      done,
      warnAtTicks,
    };
    if (spans !== this.#spans) this.#spansIds.clear();
    this.#spans = spans;
    this.#rotation++;
    this.#requestAll(this.#job, wanted);
  }

  awaits(node: NodeId): boolean {
    return [...this.#requests.values()].includes(node);
  }

  cancel(): void {
    for (const request of this.#requests.keys()) this.#client.calls.cancel(request);
    this.#requests.clear();
    this.#job = undefined;
  }

  get #laterTicks(): number {
    return this.#client.nowTicks + FAILURE_TIMEOUTS * this.#client.timeoutTicks;
  }

  #requestAll(job: Job, wanted: readonly StoredEntry[]): void {
    const byNode = Map.groupBy(wanted, ({ stored }) => this.#choose(stored.logServers));
    for (const [node, entries] of byNode) this.#request(job, node, entries);
  }

  #choose(logServers: readonly NodeId[]): NodeId {
    const { id } = this.#environment;
    const { nowTicks } = this.#client;
    const usableAt = (node: NodeId): number =>
      Math.max(nowTicks, this.#avoidUntilTicks.get(node) ?? nowTicks);
    const next = logServers[(id + this.#rotation) % logServers.length] as NodeId;
    const first = logServers.includes(id) ? id : next;
    return logServers.reduce(
      (best, node) => (usableAt(node) < usableAt(best) ? node : best),
      first,
    );
  }

  #request(job: Job, node: NodeId, wanted: readonly StoredEntry[]): void {
    const { calls, nowTicks, totalTimeoutTicks } = this.#client;
    const batches = wanted.map(({ version, stored }) => ({ version, ...stored }));
    let hasFailed = false;
    const fail = (): void => {
      calls.retryAt(request, Number.POSITIVE_INFINITY);
      if (hasFailed) return;
      hasFailed = true;
      this.#avoidUntilTicks.set(node, this.#laterTicks);
      calls.later(this.#client.nowTicks, () => this.#retry(job, wanted));
    };
    const request = calls.start(nowTicks, totalTimeoutTicks, {
      message: (request) => {
        const spansId = this.#spansIds.get(node) ?? request;
        const spans = spansId === request ? this.#spans : undefined;
        this.#spansIds.set(node, spansId);
        return { type: 'fetch', request, batches, spansId, spans };
      },
      refused: () => this.#spansIds.delete(node),
      to: () => node,
      responded: (response) => {
        if (response.type !== 'fetched') return false;
        this.#requests.delete(request);
        for (const [i, { version }] of wanted.entries()) {
          const writes = response.writes[i];
          if (writes === undefined) fail();
          else job.found.set(version, writes);
        }
        if (job.found.size === job.wantedCount) this.#finish(job);
        return true;
      },
      timedOut: fail,
      unreachable: fail,
      giveUp: () => {
        this.#requests.delete(request);
        fail();
      },
    });
    this.#requests.set(request, node);
  }

  #retry(job: Job, wanted: readonly StoredEntry[]): void {
    const missing = wanted.filter(({ version }) => !job.found.has(version));
    if (job !== this.#job || missing[0] === undefined) return;
    if (this.#client.nowTicks >= job.warnAtTicks) {
      job.warnAtTicks = Number.POSITIVE_INFINITY;
      const { version, stored } = missing[0];
      this.#environment.trace?.({
        type: 'storage.blocked',
        version,
        logServers: stored.logServers,
      });
    }
    this.#requestAll(job, missing);
  }

  #finish({ entries, found, done }: Job): void {
    this.cancel();
    done(entries.map((entry) => ({ ...entry, writes: found.get(entry.version) ?? entry.writes })));
  }
}
