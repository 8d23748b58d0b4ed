// The client of the distributed database. It uses callbacks instead of promises, so that it runs
// deterministically in the simulator.
//
//     begin      gets a read version from the leader
//     read       reads a page of a range at that version, from any replica
//     commit     is applied at most once, however often it is sent
//     watch      waits until a key's value changes
//     watchRange waits until a key range may have changed
//
// 1. `done` is called once, in a later step than the request.
// 2. A commit carries a session and a sequence number, so the coordinators recognize duplicates. If
//    it reaches its deadline without a response, it may have been applied, or may be applied later.
// 3. The data at a version never changes, so the pages of a scan may come from different replicas
//    at different times.
//
// This class assembles the other files of the directory, which see it only through the interfaces
// that extend `ClientContext`. Storage servers use it directly; applications reach it through
// client-program.ts and request-handler.ts.

import { copyOf } from '../../base/bytes.ts';
import type { Random } from '../../base/random.ts';
import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import { BatchHeader } from '../../lsm/batch.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import type { Sender } from '../../wire/outbox.ts';
import type { Decision } from '../coordinator/state.ts';
import type { DatabaseMessage, MessageOf, ReadPoint } from '../messages.ts';
import type { ClientMetrics } from '../metrics.ts';
import { encodeRecord, type LogRecord, SESSION_MS } from '../records.ts';
import { type Call, type CallOptions, Calls } from './calls.ts';
import { ConcurrencyLimiter } from './concurrency-limiter.ts';
import type { ClientContext, Done } from './context.ts';
import { HeldRead } from './held-read.ts';
import type { HeldVersion } from './held-version.ts';
import { LARGE_VALUE_BYTES, LargeValueWatch } from './large-value-watch.ts';
import { Leader } from './leader.ts';
import { type LeaderDone, LeaderRequest, type LeaderRequestOptions } from './leader-request.ts';
import { type Location, Locations } from './locations.ts';
import { ProxyRoute } from './proxy-route.ts';
import { type PageRange, type PageResult, RangeRead } from './range-read.ts';
import { RangeWatch } from './range-watch.ts';
import { Replicas } from './replicas.ts';
import { type CommitBody, Sessions } from './sessions.ts';
import { Transfers } from './transfers.ts';
import { KeyWatch, WatchMonitor } from './watch.ts';

export interface DatabaseClientOptions extends Partial<CallOptions> {
  /** The coordinators to contact first. */
  readonly coordinators: readonly NodeId[];
  /** The deadline of a call, including its retries. Default 10 s. */
  readonly totalTimeoutTicks?: number;
  /** The time after which the coordinators expire an idle session. Default 10 minutes. */
  readonly sessionMs?: number;
  /** A held version is released if it is not read for this long. Default one day. */
  readonly heldIdleTicks?: number;
  /** Set this if the network never duplicates a message (leader-request.ts). Default false. */
  readonly deliversAtMostOnce?: boolean;
}

interface VersionWaiter {
  readonly done: Done<ReadPoint | undefined>;
  readonly sinceTicks: number;
}

const DEFAULTS = {
  timeoutTicks: 250 * TICKS_PER_MS,
  pauseTicks: 20 * TICKS_PER_MS,
  totalTimeoutTicks: 10_000 * TICKS_PER_MS,
  sessionMs: SESSION_MS,
  heldIdleTicks: 24 * 3_600_000 * TICKS_PER_MS,
};

/** The limit on reads in flight. */
const READS_IN_FLIGHT_MAX = 256;
/** Servers have lower node IDs. */
const FIRST_CLIENT_ID = 100;
/** A range with fewer healthy replicas than this may be about to gain one. */
const REPLICAS_EXPECTED = 3;
/** The interval at which such a range is located again, in timeouts: 5 s by default. */
const REFRESH_TIMEOUTS = 20;

export class DatabaseClient implements ClientContext {
  readonly calls: Calls;
  readonly locations = new Locations();
  readonly leader: Leader;
  readonly proxy: ProxyRoute = new ProxyRoute(this);
  readonly replicas: Replicas = new Replicas(this);
  readonly transfers: Transfers = new Transfers(this);
  readonly watches: WatchMonitor = new WatchMonitor(this);
  readonly random: Random;
  readonly totalTimeoutTicks: number;
  readonly timeoutTicks: number;
  readonly pauseTicks: number;
  readonly heldIdleTicks: number;
  readonly deliversAtMostOnce: boolean;
  nowTicks = 0;
  readonly coordinators: readonly NodeId[];
  /** The cached list of storage servers; empty if it must be fetched. */
  storage: readonly NodeId[] = [];
  readonly #sessions: Sessions;
  readonly #reads = new ConcurrencyLimiter(this, READS_IN_FLIGHT_MAX);
  /** When each cached location was last requested from the leader. */
  readonly #locatedAtTicks = new WeakMap<Location, number>();
  /** Callers of `begin` whose request has not been sent yet. */
  readonly #versionWaiters: VersionWaiter[] = [];
  #isBeginning = false;

  constructor(options: DatabaseClientOptions, random: Random, outbox: Sender<DatabaseMessage>) {
    const all = { ...DEFAULTS, ...options };
    this.calls = new Calls(outbox, all, random.below(1 << 30) * 0x100000);
    this.random = random;
    this.totalTimeoutTicks = all.totalTimeoutTicks;
    this.timeoutTicks = all.timeoutTicks;
    this.heldIdleTicks = all.heldIdleTicks;
    this.coordinators = options.coordinators;
    this.pauseTicks = all.pauseTicks;
    this.deliversAtMostOnce = options.deliversAtMostOnce ?? false;
    this.leader = new Leader(this);
    this.#sessions = new Sessions(this, all.sessionMs);
  }

  /**
   * Gets a version that includes every acknowledged commit, or undefined at the deadline. Callers
   * share one request until it is sent; later callers wait for the next one.
   */
  begin(done: Done<ReadPoint | undefined>): void {
    this.#versionWaiters.push({ done, sinceTicks: this.nowTicks });
    if (!this.#isBeginning) this.#requestVersion();
  }

  /** Reads the first page of a range. Pass `held` if the version is held. */
  read(range: PageRange, readPoint: ReadPoint, done: Done<PageResult>, held?: HeldVersion): void {
    const begin = (end: () => void) => {
      const ended = (result: PageResult) => {
        done(result);
        end();
      };
      if (held?.isHeld) new HeldRead(this, range, held, ended).start();
      else new RangeRead(this, range, readPoint, ended).start();
    };
    this.#reads.run(begin, () => {
      // The read has been queued until its deadline, but behind reads that are making progress.
      if (this.transfers.areProgressing) this.read(range, readPoint, done, held);
      else done({ outcome: 'no answer' });
    });
  }

  /** Commits a transaction. The result is undefined if the outcome is unknown. */
  commit(body: CommitBody, done: Done<Decision | undefined>): void {
    this.#sessions.commit(body, done);
  }

  /** Calls `done` when the value of `key` differs from `seen`, its value at `readPoint`. */
  watch(
    key: Uint8Array,
    seen: Uint8Array | undefined,
    readPoint: ReadPoint,
    done: () => void,
  ): Pick<KeyWatch, 'cancel'> {
    if (seen !== undefined && seen.length >= LARGE_VALUE_BYTES) {
      const large = new LargeValueWatch(this, key, seen, done);
      large.start(readPoint);
      return large;
    }
    const watch = new KeyWatch(this, key, seen, readPoint, done);
    watch.start();
    return watch;
  }

  /** Calls `done` when `span` may differ from what it was at `readPoint`. */
  watchRange(
    span: KeySpan,
    readPoint: ReadPoint,
    done: () => void,
    ignoresExpiry = false,
  ): Pick<RangeWatch, 'cancel'> {
    const watch = new RangeWatch(this, span, readPoint, done, ignoresExpiry);
    watch.start();
    return watch;
  }

  /** Fetches and caches the location of `key`, or with `before` of the keys just before it. */
  locate(key: Uint8Array | undefined, done: Done<Location | undefined>, before = false): void {
    this.requestLeader(
      (request) => ({ type: 'locate', request, key, before }),
      (response) => (response.type === 'located' ? locationOf(response) : undefined),
      (location) => {
        if (location !== undefined) {
          this.locations.add(location);
          this.#locatedAtTicks.set(location, this.nowTicks);
        }
        done(location);
      },
    );
  }

  /**
   * Returns a location from the cache. A range that is short of healthy replicas is also refreshed in
   * the background, because no response would tell the client that a replica has been added.
   */
  cachedLocation(key: Uint8Array | undefined, before: boolean): Location | undefined {
    const location = this.locations.find(key, before);
    if (location === undefined) return undefined;
    const ageTicks = this.nowTicks - (this.#locatedAtTicks.get(location) ?? 0);
    if (ageTicks < REFRESH_TIMEOUTS * this.timeoutTicks) return location;
    const { replicas } = location;
    const healthy = replicas.filter(({ node, serves }) => serves && !this.replicas.hasFailed(node));
    if (healthy.length < REPLICAS_EXPECTED) {
      this.#locatedAtTicks.set(location, this.nowTicks);
      this.locate(key, () => {}, before);
    }
    return location;
  }

  /** Appends a record to the log. */
  propose(record: LogRecord, done: LeaderDone<Decision>): void {
    const bytes = encodeRecord(record);
    const message: Call['message'] = (request) => ({ type: 'propose', request, record: bytes });
    const options = { sizeBytes: bytes.length };
    // The purpose of an empty commit is to take a version, which it would have to share in a batch.
    const isBatched = record.type === 'commit' && record.writes.length > BatchHeader.size;
    if (!isBatched) this.requestLeader(message, decisionIn, done, options);
    else this.proxy.request(message, decisionIn, done, options, this.totalTimeoutTicks);
  }

  /** Makes exactly these nodes the voting coordinators. */
  coordinate(nodes: readonly NodeId[], done: Done<Decision | undefined>): void {
    this.requestLeader((request) => ({ type: 'coordinate', request, nodes }), decisionIn, done);
  }

  /** Fetches the leader's view of the cluster as JSON. */
  inspect(done: Done<string | undefined>): void {
    this.requestLeader(
      (request) => ({ type: 'inspect', request }),
      (response) => (response.type === 'view' ? response.text : undefined),
      done,
    );
  }

  get metrics(): ClientMetrics {
    const { counts, inFlight } = this.calls;
    return { ...this.#sessions.metrics, ...counts, requestsUnderWay: inFlight };
  }

  /** Fetches a server's metrics as JSON, without retrying. */
  measure(node: NodeId, done: Done<string | undefined>): void {
    const call: Call = {
      message: (request) => ({ type: 'measure', request }),
      to: () => node,
      responded(response) {
        done(response.type === 'view' ? response.text : undefined);
        return true;
      },
      giveUp: () => done(undefined),
    };
    this.calls.start(this.nowTicks, this.timeoutTicks, call);
  }

  receive(nowTicks: number, from: NodeId, message: DatabaseMessage): void {
    this.nowTicks = nowTicks;
    this.calls.receive(nowTicks, from, message);
  }

  /** Fails over the requests in flight to a node whose connection was closed or refused. */
  unreachable(nowTicks: number, node: NodeId): void {
    this.nowTicks = nowTicks;
    this.leader.unreachable(node);
    // A storage server also gets hints about its clients, which must not accumulate.
    if (node < FIRST_CLIENT_ID) this.replicas.markFailed(node);
    this.transfers.noteUnreachable(node);
    this.calls.unreachable(node);
  }

  work(nowTicks: number): void {
    this.nowTicks = nowTicks;
    this.calls.work(nowTicks);
  }

  /** Sends a request to the leader, and retries until `parse` accepts a response. */
  requestLeader<T>(
    message: (request: number) => DatabaseMessage,
    parse: (response: DatabaseMessage) => T | undefined,
    done: LeaderDone<T>,
    options?: LeaderRequestOptions,
    totalTimeoutTicks = this.totalTimeoutTicks,
  ): void {
    new LeaderRequest(this, message, parse, done).start(totalTimeoutTicks, options);
  }

  #requestVersion(): void {
    this.#isBeginning = true;
    let served: readonly VersionWaiter[] = [];
    const takeWaiters = () => {
      // A retry may get the response to the first attempt, which is too old for later callers.
      if (served.length === 0) served = this.#versionWaiters.splice(0);
    };
    const waitedTicks = this.nowTicks - (this.#versionWaiters[0] as VersionWaiter).sinceTicks;
    this.proxy.request(
      (request) => {
        takeWaiters();
        return { type: 'begin', request };
      },
      (response) =>
        response.type === 'begun'
          ? { version: response.version, timeMs: response.timeMs }
          : undefined,
      (readPoint) => {
        takeWaiters();
        this.#isBeginning = false;
        const isOver = ({ sinceTicks }: VersionWaiter) =>
          readPoint !== undefined || this.nowTicks - sinceTicks >= this.totalTimeoutTicks;
        this.#versionWaiters.unshift(...served.filter((one) => !isOver(one)));
        if (this.#versionWaiters.length > 0) this.#requestVersion();
        for (const one of served) if (isOver(one)) one.done(readPoint);
      },
      undefined,
      this.totalTimeoutTicks - waitedTicks,
    );
  }
}

function locationOf({ start, end, changed, places }: MessageOf<'located'>): Location {
  return { start: copyOf(start), end: end && copyOf(end), changed, replicas: places };
}

function decisionIn(response: DatabaseMessage): Decision | undefined {
  if (response.type !== 'decided') return undefined;
  return { ...response.decision, key: copyOf(response.decision.key) };
}
