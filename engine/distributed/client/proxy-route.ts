// Sends commits and requests for read versions through a commit proxy, if one has been offered.
//
//     leader: use proxy 14 ──> probe 14 ──> requests go to 14 ──x a failure ──> to the leader again
//
// 1. A proxy is used only after it has provided a read version, so one that this client cannot reach
//    delays no request.
// 2. A request goes to a proxy once. If that fails, the leader gets the same bytes, and the session
//    deduplicates a commit that took both routes.

import type { NodeId } from '../../env/program.ts';
import type { DatabaseMessage } from '../messages.ts';
import type { Call } from './calls.ts';
import {
  type LeaderContext,
  type LeaderDone,
  LeaderRequest,
  type LeaderRequestOptions,
} from './leader-request.ts';
import { requestOnce } from './request-once.ts';

/** A larger commit gains nothing from batching, and would delay the commits behind it. */
const PROXIED_BYTES_MAX = 64 << 10;
/**
 * A proxy has this many timeouts, 2 s by default, which covers its own wait for the leader. With a
 * short wait, an overload would send all clients to the leader, and so get worse.
 */
const ATTEMPT_TIMEOUTS = 8;
/** A silent proxy is avoided for one timeout, and for twice as long after each further failure. */
const AVOID_DOUBLINGS_MAX = 7;

export class ProxyRoute {
  readonly #client: LeaderContext;
  /** The proxy in use, or 0 for none. */
  #node: NodeId = 0;
  #isProbing = false;
  /** The timeouts since a proxy last responded to a commit. */
  #failures = 0;
  #avoided = { node: 0, untilTicks: 0 };

  constructor(client: LeaderContext) {
    this.#client = client;
  }

  /** Handles `use proxy`. Node 0 sends the client back to the leader. */
  offer(node: NodeId): void {
    const { nowTicks, timeoutTicks } = this.#client;
    if (node === 0) this.#node = 0;
    if (node === this.#node || this.#isProbing) return;
    if (node === this.#avoided.node && nowTicks < this.#avoided.untilTicks) return;
    this.#isProbing = true;
    const probe: Call['message'] = (request) => ({ type: 'begin', request });
    requestOnce(this.#client, node, ATTEMPT_TIMEOUTS * timeoutTicks, probe, (response) => {
      this.#isProbing = false;
      if (response?.type === 'begun') this.#node = node;
    });
  }

  /** Takes the arguments of `DatabaseClient.requestLeader`. */
  request<T>(
    message: Call['message'],
    parse: (response: DatabaseMessage) => T | undefined,
    done: LeaderDone<T>,
    options: LeaderRequestOptions | undefined,
    totalTimeoutTicks: number,
  ): void {
    const client = this.#client;
    const node = this.#node;
    if (node === 0 || (options?.sizeBytes ?? 0) > PROXIED_BYTES_MAX) {
      new LeaderRequest(client, message, parse, done).start(totalTimeoutTicks, options);
      return;
    }
    const { nowTicks: startTicks, timeoutTicks } = client;
    const ticks = Math.min(ATTEMPT_TIMEOUTS * timeoutTicks, Math.ceil(totalTimeoutTicks / 4));
    requestOnce(client, node, ticks, message, (response) => {
      const result = response && parse(response);
      if (response?.type === 'decided') {
        this.#failures = 0;
        // A late response shows that the commits behind this one are in a queue that is moving.
        if (client.nowTicks - startTicks > timeoutTicks)
          client.calls.progress(client.nowTicks, node);
      }
      if (result !== undefined) return done(result);
      this.#leave(node, response === undefined);
      const wasRejected =
        client.deliversAtMostOnce && response?.type === 'refused' && response.reason === 'busy';
      const ended: LeaderDone<T> = (result, hadNoEffect) =>
        done(result, wasRejected && hadNoEffect);
      const leftTicks = totalTimeoutTicks - Math.min(ticks, client.nowTicks - startTicks);
      new LeaderRequest(client, message, parse, ended).start(leftTicks, options);
    });
  }

  #leave(node: NodeId, isSilent: boolean): void {
    if (this.#node !== node) return;
    this.#node = 0;
    if (!isSilent) return;
    const { nowTicks, timeoutTicks } = this.#client;
    const timeouts = 2 ** Math.min(this.#failures++, AVOID_DOUBLINGS_MAX);
    this.#avoided = { node, untilTicks: nowTicks + timeouts * timeoutTicks };
  }
}
