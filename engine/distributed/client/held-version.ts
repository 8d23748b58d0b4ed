// A held version stays readable for as long as the client renews it, for hours if necessary.
//
//     inspect ──> the list of storage servers
//     hold ─────> each server ──> held a..g, p..     the spans that it can serve
//                             ──> held a..p          together they cover all keys: reads may start
//     hold, periodically                             a server that restarted has lost its hold
//
// 1. Coverage is computed from the responses, because the range map may change between any two
//    messages. If there is a gap, the client lists the servers again and retries.
// 2. After that the range map is irrelevant: a holder serves its spans even if its replica moves.
//    The version is gone only when every holder of some span has lost it.
// 3. A version that is not read for a day is presumed leaked, and is released.

import { compareBytes } from '../../base/bytes.ts';
import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import { isBefore, type KeySpan } from '../../lsm/key-span.ts';
import type { DatabaseView } from '../coordinator/view.ts';
import type { DatabaseMessage, ReadPoint } from '../messages.ts';
import type { ClientContext, Done } from './context.ts';
import { copySpan, endsAtOrAfter, holds } from './locations.ts';
import type { Replicas } from './replicas.ts';
import { type Steps, waitFor } from './steps.ts';

export type HoldResult = 'held' | 'too old' | 'no answer';

/** A server that holds part of a range. */
export interface Holder {
  readonly node: NodeId;
  /** The contiguous span that it holds. */
  readonly part: KeySpan;
}

/** The parts of the client that find the storage servers. */
export interface HoldContext extends ClientContext {
  readonly replicas: Replicas;
  readonly heldIdleTicks: number;
  /** The cached list of storage servers; empty if it must be fetched. */
  storage: readonly NodeId[];
  inspect(done: Done<string | undefined>): void;
}

/** The number of renewals per lapse period. */
const RENEWALS = 4;
/** The caller waits for this many attempts at each server. */
const ATTEMPTS_AWAITED = 2;
/** Further attempts continue in the background, so that a slow server still becomes a holder. */
const ATTEMPTS_MAX = 12;

export class HeldVersion {
  readonly readPoint: ReadPoint;
  readonly #client: HoldContext;
  readonly #span: KeySpan;
  /** Identifies this hold to the servers. */
  #holdId = 0;
  /** The spans that each server holds. */
  readonly #holders = new Map<NodeId, readonly KeySpan[]>();
  /** The shortest time after which a server drops a hold that is not renewed. */
  lapseTicks = Number.POSITIVE_INFINITY;
  #readAtTicks: number;
  #isHeld = false;
  #isOver = false;

  /** @param span the keys that will be read */
  constructor(client: HoldContext, readPoint: ReadPoint, span: KeySpan) {
    this.#client = client;
    this.readPoint = readPoint;
    this.#span = span;
    this.#readAtTicks = client.nowTicks;
  }

  /** True once the whole span was held, even if part of it has been lost since. */
  get isHeld(): boolean {
    return this.#isHeld;
  }

  /** Takes the hold on `servers`, or else on all servers. After a failure nothing is held. */
  *take(servers?: readonly NodeId[]): Steps<HoldResult> {
    const giveUpAtTicks = this.#client.nowTicks + this.#client.totalTimeoutTicks;
    if (!this.#isOver) this.#holdId = this.#client.random.u32();
    for (let isFirst = true; !this.#isOver; isFirst = false) {
      const nodes = servers ?? (yield* storageNodes(this.#client, isFirst));
      const haveAllResponded = yield* waitFor<boolean>((resume) => this.#send(nodes, resume));
      if (this.#isOver) break;
      if (isCovered(this.#span, this.#parts)) {
        this.#isHeld = true;
        this.#renewLater();
        return 'held';
      }
      // A gap in the first round may only mean that the range map changed during it.
      const isTooOld = haveAllResponded && nodes.length > 0 && !isFirst;
      if (isTooOld || this.#client.nowTicks >= giveUpAtTicks) {
        this.release();
        return isTooOld ? 'too old' : 'no answer';
      }
      yield* waitFor<void>((resume) => this.#client.calls.later(this.#client.nowTicks, resume));
    }
    return 'too old';
  }

  /** Releases the hold on all servers. */
  release(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    const nodes = [...this.#holders.keys()];
    this.#send(nodes, () => this.#holders.clear());
  }

  /** Returns the holders of `key`, or with `before` of the keys just before it. */
  holdersOf(key: Uint8Array | undefined, before: boolean): readonly Holder[] {
    this.#readAtTicks = this.#client.nowTicks;
    return [...this.#holders].flatMap(([node, parts]) => {
      const part = parts.find((span) =>
        before ? endsAtOrAfter(span, key) : key !== undefined && holds(span, key),
      );
      return part === undefined ? [] : [{ node, part }];
    });
  }

  /** Records that a server no longer holds the version. */
  noteLost(node: NodeId): void {
    this.#holders.delete(node);
  }

  get #parts(): readonly KeySpan[] {
    return [...this.#holders.values()].flat();
  }

  #renewLater(): void {
    const { calls, nowTicks } = this.#client;
    calls.later(nowTicks, () => this.#renew(), this.lapseTicks / RENEWALS);
  }

  #renew(): void {
    if (this.#isOver) return;
    const idleTicks = this.#client.nowTicks - this.#readAtTicks;
    if (idleTicks >= this.#client.heldIdleTicks || this.#holders.size === 0) this.release();
    else this.#send([...this.#holders.keys()], () => this.#renewLater());
  }

  /**
   * Sends the hold or its release to `nodes`. Calls `done` once every node has responded or timed
   * out. If the others cover the span, it does not wait for nodes that are known to have failed, or
   * whose responses are queued behind a large page, which could delay the next renewal for too long.
   */
  #send(nodes: readonly NodeId[], done: (haveAllResponded: boolean) => void): void {
    const { calls, nowTicks, replicas, timeoutTicks } = this.#client;
    const waiting = new Set(nodes);
    const sending = new Set<NodeId>();
    const isAwaited = (node: NodeId): boolean => !replicas.hasFailed(node) && !sending.has(node);
    let responses = 0;
    let isDone = false;
    const settle = (): void => {
      if (isDone || [...waiting].some(isAwaited)) return;
      if (waiting.size > 0 && !isCovered(this.#span, this.#parts)) return;
      isDone = true;
      done(responses === nodes.length);
    };
    if (nodes.length === 0) settle();
    for (const node of nodes) {
      // The server may take the hold even if its response is lost, so it must get the release.
      if (!this.#holders.has(node)) this.#holders.set(node, []);
      let timeouts = 0;
      const stopWaiting = (): void => {
        this.#client.storage = []; // the server may have been removed
        waiting.delete(node);
        settle();
        if (this.#isOver) calls.cancel(id);
      };
      const id = calls.start(nowTicks, ATTEMPTS_MAX * timeoutTicks, {
        message: (request) => ({
          type: 'hold',
          request,
          ...this.readPoint,
          hold: this.#holdId,
          isWanted: !this.#isOver, // a retry after the release must not take the hold again
        }),
        to: () => node,
        responded: (response) => {
          if (!this.#isOver) this.#recordResponse(node, response);
          responses++;
          waiting.delete(node);
          settle();
          return true;
        },
        progressed: () => {
          sending.add(node);
          settle();
        },
        timedOut: () => {
          replicas.markFailed(node);
          if (++timeouts < ATTEMPTS_AWAITED) settle();
          else stopWaiting();
        },
        unreachable: settle,
        giveUp: stopWaiting,
      });
    }
  }

  #recordResponse(node: NodeId, response: DatabaseMessage): void {
    if (response.type !== 'held') return;
    this.lapseTicks = Math.min(this.lapseTicks, response.lapseMs * TICKS_PER_MS);
    if (response.parts.length === 0) this.#holders.delete(node);
    else this.#holders.set(node, response.parts.map(copySpan));
  }
}

/** Lists the storage servers. The first round uses the cached list of responsive ones. */
function* storageNodes(client: HoldContext, isFirst: boolean): Steps<readonly NodeId[]> {
  if (isFirst && client.storage.length > 0) return client.storage;
  const text = yield* waitFor<string | undefined>((resume) => client.inspect(resume));
  const { servers } = JSON.parse(text ?? '{"servers":[]}') as DatabaseView;
  const nodesOf = (some: DatabaseView['servers']) => [...new Set(some.map(({ node }) => node))];
  client.storage = nodesOf(servers.filter(({ state }) => state !== 'silent'));
  return isFirst ? client.storage : nodesOf(servers);
}

/** Reports whether the parts together contain every key of the span. */
function isCovered({ start, end }: KeySpan, parts: readonly KeySpan[]): boolean {
  for (let at = start; isBefore(at, end);) {
    const next = parts.filter((part) => holds(part, at)).map((part) => part.end);
    if (next.length === 0) return false;
    if (next.includes(undefined)) return true;
    at = (next as Uint8Array[]).reduce((a, b) => (compareBytes(a, b) < 0 ? b : a));
  }
  return true;
}
