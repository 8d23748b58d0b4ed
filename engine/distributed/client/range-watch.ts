// Range watches: one replica of each range that a span crosses waits for a write to its part.
//
//     span        [------------------------)
//     ranges   [ a..g on 11 )[ g..p on 13 )[ p.. on 12 )     the first response ends all three
//
// 1. A range watch may fire although nothing has changed. It fires whenever a replica fails, falls
//    behind or loses its range, and its caller then reads the span and starts a new watch.
// 2. A replica acknowledges the request and each renewal. Otherwise the watch fires after one
//    renewal interval.

import { compareBytes } from '../../base/bytes.ts';
import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import { isBefore, type KeySpan } from '../../lsm/key-span.ts';
import type { ReadPoint } from '../messages.ts';
import type { Call } from './calls.ts';
import type { Location } from './locations.ts';
import type { MonitoredWatch, WatchContext } from './watch.ts';

/** Must be shorter than the time after which a storage server drops a watch. */
const RENEW_TICKS = 1_000 * TICKS_PER_MS;

/** The part of the span that one replica watches. */
interface Part extends MonitoredWatch {
  readonly node: NodeId;
  readonly request: number;
}

export class RangeWatch {
  readonly #type: 'watch range' | 'watch writes';
  readonly #client: WatchContext;
  readonly #span: KeySpan;
  readonly #readPoint: ReadPoint;
  readonly #done: () => void;
  readonly #parts = new Set<Part>();
  #isOver = false;

  /** @param done called once the span may differ from what it was at `readPoint` */
  constructor(
    client: WatchContext,
    span: KeySpan,
    readPoint: ReadPoint,
    done: () => void,
    ignoresExpiry = false,
  ) {
    this.#type = ignoresExpiry ? 'watch writes' : 'watch range';
    this.#client = client;
    this.#span = span;
    this.#readPoint = readPoint;
    this.#done = done;
  }

  start(): void {
    this.#registerFrom(this.#span.start);
  }

  cancel(): void {
    this.#isOver = true;
    for (const part of this.#parts) {
      this.#remove(part);
      this.#sendUnwatch(part);
    }
  }

  /** Registers the parts from `first` to the end of the span. */
  #registerFrom(first: Uint8Array | undefined): void {
    let next = first;
    while (next !== undefined && isBefore(next, this.#span.end) && !this.#isOver) {
      const start = next;
      const cached = this.#client.cachedLocation(start, false);
      if (cached === undefined) {
        this.#client.locate(start, (location) => {
          if (location === undefined) this.#giveUp();
          else if (!this.#isOver) this.#registerFrom(this.#register(start, location));
        });
        return;
      }
      next = this.#register(start, cached);
    }
  }

  /** Watches the keys from `start` that are in `location`. Returns the end of those keys. */
  #register(start: Uint8Array, location: Location): Uint8Array | undefined {
    const { calls, locations, nowTicks, replicas, watches } = this.#client;
    const end = earlierEnd(location.end, this.#span.end);
    const relocate = (): void => {
      locations.forget(location);
      this.#giveUp();
    };
    const node = replicas.choose(location.replicas.filter(({ serves }) => serves))?.node;
    if (node === undefined) {
      relocate();
      return undefined;
    }
    const readPoint = this.#readPoint;
    let isAcknowledged = false;
    let renewAtTicks = 0;
    const call: Call = {
      message: (request) => {
        renewAtTicks = this.#client.nowTicks + RENEW_TICKS;
        return { type: this.#type, request, start, end, ...readPoint };
      },
      to: () => node,
      acknowledged: () => {
        isAcknowledged = true;
      },
      // The acknowledgment may be queued behind a page, but the renewal must still be on time.
      progressed: () => calls.retryAt(request, renewAtTicks),
      timedOut: () => {
        if (!isAcknowledged) this.#giveUp();
        isAcknowledged = false;
      },
      responded: (response) => {
        this.#remove(part);
        if (response.type === 'changed' && response.outcome === 'changed') {
          this.cancel();
          this.#done();
        } else relocate();
        return true;
      },
      unreachable: () => this.#giveUp(),
      giveUp: relocate,
    };
    const options = { timeoutTicks: RENEW_TICKS };
    const request = calls.start(nowTicks, Number.POSITIVE_INFINITY, call, options);
    const part: Part = { node, request, key: start, readPoint, move: () => this.#giveUp() };
    this.#parts.add(part);
    watches.add(part, node);
    return end;
  }

  /** Fires after a pause, so that a lasting failure does not cause a busy loop (rule 1). */
  #giveUp(): void {
    if (this.#isOver) return;
    this.cancel();
    this.#client.calls.later(this.#client.nowTicks, this.#done);
  }

  #remove(part: Part): void {
    this.#parts.delete(part);
    this.#client.calls.cancel(part.request);
    this.#client.watches.delete(part);
  }

  /** Sends the message once. If it is lost, the watch lapses because it is not renewed. */
  #sendUnwatch({ node, request }: Part): void {
    const { calls, nowTicks, pauseTicks } = this.#client;
    calls.start(nowTicks, pauseTicks, {
      message: () => ({ type: 'unwatch', request }),
      to: () => node,
      responded: () => true,
      giveUp: () => {},
    });
  }
}

function earlierEnd(a: Uint8Array | undefined, b: Uint8Array | undefined): Uint8Array | undefined {
  if (a === undefined || b === undefined) return a ?? b;
  return compareBytes(a, b) <= 0 ? a : b;
}
