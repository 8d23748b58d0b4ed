// Gets the node IDs of a joining server, and waits if no member of the cluster responds yet.
//
// A server has no endpoint until it has its IDs. While it waits for them, it only locks its
// directory and responds to health checks. Waiting for a quorum comes later (admission.ts).

import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { FerrisError } from '../../base/errors.ts';
import { nodeFiles } from '../../env/node/files-node.ts';
import { type Address, addressOf } from './address.ts';
import { findNodeId, isMisconfigured, type NodeAssignment, unreachableError } from './discovery.ts';
import type { NodeKind } from './greeting.ts';
import { type HttpListener, listenHttp } from './http.ts';
import { formatMetrics } from './prometheus.ts';
import { withoutRepeats } from './server-log.ts';
import { listenAt } from './sockets.ts';

export interface JoinOptions {
  readonly directory: string;
  readonly listen: Address;
  /** The advertised address. */
  readonly address: string;
  /** The canonical addresses given as `cluster`; empty by default. */
  readonly seeds: readonly string[];
  readonly key: Buffer | undefined;
  readonly joinTimeoutMs: number;
  readonly signal: AbortSignal;
  readonly http?: string | undefined;
  readonly log?: ((message: string) => void) | undefined;
}

const PAUSE_MS = { first: 50, max: 1_000 };
const WAITING = 'waiting for a member of the cluster to respond';

/**
 * Asks the seeds for a node ID until one offers it, or until the timeout has passed.
 * @throws FERRIS_NO_QUORUM, at once if waiting cannot help; FERRIS_CLOSED if the signal is aborted;
 *   FERRIS_INVALID_ARGUMENT, FERRIS_IO, FERRIS_LOCKED
 */
export async function waitForNodeId(kind: NodeKind, options: JoinOptions): Promise<NodeAssignment> {
  const { address, seeds, key, signal } = options;
  const deadlineMs = performance.now() + options.joinTimeoutMs;
  const log = withoutRepeats(options.log ?? (() => {}));
  let release: (() => Promise<void>) | undefined;
  try {
    for (let ms = PAUSE_MS.first; !signal.aborted; ms = Math.min(2 * ms, PAUSE_MS.max)) {
      const result = await findNodeId(seeds, kind, key, signal);
      if (signal.aborted) break;
      if ('id' in result) return result;
      const leftMs = deadlineMs - performance.now();
      if (leftMs <= 0 || (await isMisconfigured(result, seeds, signal)))
        throw unreachableError(result);
      if (release === undefined) {
        release = await reserve(options);
        log(`joining an existing cluster, because ${address} is not among the listed servers`);
      }
      log(`${WAITING} (${result.summary})`);
      await sleep(Math.min(ms, leftMs), undefined, { signal }).catch(() => {});
    }
  } finally {
    await release?.();
  }
  const message = 'the server was stopped before it joined the cluster; start it again to join';
  throw new FerrisError('FERRIS_CLOSED', message, {}, signal.reason);
}

/**
 * Tries the server's address, locks its directory and opens its monitoring port, so that a mistake
 * in any of them is reported before the wait. Returns a function that releases them.
 */
async function reserve({ directory, listen, http }: JoinOptions): Promise<() => Promise<void>> {
  const trial = createServer((socket) => socket.destroy());
  await listenAt(trial, listen);
  await once(trial.close(), 'close');
  const volume = await nodeFiles(join(directory, 'storage')).mount();
  const problem = `starting; ${WAITING}`;
  const health = { problem, hasLeader: false, isDiskFull: false, isDiskStalled: false };
  const monitored = {
    problem: () => problem,
    metrics: () => formatMetrics({ health, cluster: undefined }),
  };
  let listener: HttpListener | undefined;
  try {
    if (http !== undefined) listener = await listenHttp(addressOf(`${http}`), monitored);
  } catch (error) {
    await volume.close();
    throw error;
  }
  return async () => {
    await volume.close();
    listener?.close();
  };
}
