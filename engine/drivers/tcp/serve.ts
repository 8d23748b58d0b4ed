// Starts a server of the database in this process.
//
//     serve({ directory: 'a', listen: '4501', cluster: ['4501', '4502', '4503'] })
//
//     a/identity/       its identity, with a readable copy in a/server.json (server-directory.ts)
//     a/coordinator/    node 1: a Raft voter, if its address is among the founders
//     a/storage/        node 11: a storage server
//
// This file interprets the options; server-process.ts runs the server.

import { FerrisError } from '../../base/errors.ts';
import { type KnownOptions, optionsOf } from '../../base/options.ts';
import { type Address, addressOf, formatAddress, isLocal, isWildcard } from './address.ts';
import { newServer, renumberedServer, restartedServer } from './bootstrap.ts';
import { loadServerState, ServerDirectory } from './server-directory.ts';
import type { ServerState } from './server-file.ts';
import { ServerProcess } from './server-process.ts';
import { keyOf } from './sockets.ts';

export interface ServeOptions {
  /** The data directory, which is created if it does not exist. */
  readonly directory: string;
  /** `4501` or `HOST:PORT`. Default: the previous address, or port 4500. */
  readonly listen?: string | undefined;
  /** The address that servers and clients dial, if it differs from `listen`. It is remembered. */
  readonly advertise?: string | undefined;
  /**
   * On the first start: the addresses of all founding coordinators, including this one, or of any
   * server of the cluster to join. Default: a cluster of this server alone.
   */
  readonly cluster?: readonly string[] | undefined;
  /** On the first start of a joining server: also run a coordinator, which `coordinate` can add. */
  readonly coordinates?: boolean | undefined;
  /**
   * How long a joining server keeps trying if no member of the cluster responds. Pass `Infinity` to
   * start servers in any order. Default 0, which makes one attempt.
   */
  readonly joinTimeoutMs?: number | undefined;
  /** Cancels that wait, so that `serve` rejects with FERRIS_CLOSED. It does not stop a server. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Shared by all servers and clients. Required if the last start had a secret, or if `listen` is
   * not a loopback address.
   */
  readonly secret?: string | undefined;
  /** Lets a server that had a secret start without one. Default false. */
  readonly removeSecret?: boolean | undefined;
  /** An address on which to serve `/health` and `/metrics`, without authentication. */
  readonly http?: string | undefined;
  /** The size of the storage server's block cache. Default 32 MiB. */
  readonly cacheBytes?: number | undefined;
  /** An election starts after one to two times this long without a leader. Default 1,000. */
  readonly electionTimeoutMs?: number | undefined;
  /** Receives messages for the operator. */
  readonly log?: ((line: string) => void) | undefined;
}

export interface Server {
  /** The advertised address. */
  readonly address: string;
  /** The address of the monitoring port, if `http` was given. */
  readonly httpAddress?: string | undefined;
  /** Transfers leadership if necessary, and stops the server. */
  stop(): Promise<void>;
  /** Resolves with the error that ended the server, or with undefined after `stop`. */
  readonly ended: Promise<unknown>;
}

const SERVE_OPTIONS: KnownOptions<ServeOptions> = {
  directory: true,
  listen: true,
  advertise: true,
  cluster: true,
  coordinates: true,
  joinTimeoutMs: true,
  signal: true,
  secret: true,
  removeSecret: true,
  http: true,
  cacheBytes: true,
  electionTimeoutMs: true,
  log: true,
};

const DEFAULT_PORT = '4500';
/** Of the servers that join at the same time, at least one gets its node ID in each attempt. */
const JOIN_ATTEMPTS_MAX = 20;

/**
 * Starts or restarts a server, and resolves once it is listening. The server votes and serves after
 * its peers have verified its directory, and a new server after the leader has added it. If they are
 * down, that happens later, and a refusal is reported through `ended`.
 * @throws FERRIS_INVALID_ARGUMENT, also for a wiped, outdated or foreign directory; FERRIS_IO;
 *   FERRIS_LOCKED if the server is already running; FERRIS_NO_QUORUM if the cluster to join is down
 *   for longer than `joinTimeoutMs`, or has another secret
 */
export async function serve(options: ServeOptions): Promise<Server> {
  optionsOf('serve', options, SERVE_OPTIONS);
  const { directory, cluster = [], coordinates = false, secret, cacheBytes } = options;
  if (cacheBytes !== undefined && !(Number.isSafeInteger(cacheBytes) && cacheBytes >= 0))
    throw invalid(`cacheBytes must be a non-negative integer, not ${cacheBytes}`);
  const stopping = new AbortController();
  const { joinTimeoutMs = 0, signal = stopping.signal } = options;
  if (!(typeof joinTimeoutMs === 'number' && joinTimeoutMs >= 0))
    throw invalid(`joinTimeoutMs must be a non-negative number, not ${joinTimeoutMs}`);
  if (typeof signal?.addEventListener !== 'function')
    throw invalid('signal must be an AbortSignal');
  const key = secret === undefined ? undefined : keyOf(secret);
  const stored = await loadServerState(directory, options.log);
  const listen = addressOf(options.listen ?? stored?.listen ?? stored?.address ?? DEFAULT_PORT);
  if (key === undefined && !isLocal(listen))
    throw invalid(
      `${formatAddress(listen)} is reachable from other machines, so the server needs a secret`,
    );
  if (key === undefined && stored?.hasSecret && options.removeSecret !== true)
    throw invalid(
      `the server in ${directory} was last started with a secret; pass it again (--secret FILE), or pass removeSecret (--remove-secret) to serve the data without one`,
    );
  const address = advertisedAddress(options, listen, stored);
  const seeds = cluster.map((seed) => formatAddress(addressOf(seed)));
  const bootstrap = { ...options, listen, address, seeds, coordinates, key, joinTimeoutMs, signal };
  const state = stored ? restartedServer(stored, bootstrap) : await newServer(bootstrap);
  if (coordinates && state.coordinator === undefined)
    options.log?.('warning: this server has no coordinator, which only a new directory can get');
  const ownListen = address === formatAddress(listen) ? undefined : formatAddress(listen);
  const start = async (first: ServerState): Promise<ServerProcess> => {
    const files = new ServerDirectory(directory, {
      ...first,
      listen: ownListen,
      hasSecret: key && true,
    });
    const started = new ServerProcess(files, { ...options, key, seeds });
    await started.start(listen);
    return started;
  };
  let server = await start(state);
  const run = async (): Promise<unknown> => {
    let error = await server.ended;
    for (let attempt = 1; server.hasLostNodeId && attempt < JOIN_ATTEMPTS_MAX; attempt++) {
      if (stopping.signal.aborted) return undefined;
      const rejoin = { ...bootstrap, signal: stopping.signal };
      server = await start(await renumberedServer(server.state, rejoin));
      if (stopping.signal.aborted) await server.stop();
      error = await server.ended;
    }
    return error;
  };
  const ended = run().catch((error: unknown) => (stopping.signal.aborted ? undefined : error));
  const stop = async (): Promise<void> => {
    stopping.abort();
    await Promise.all([server.stop(), ended]);
  };
  return { address: server.state.address, httpAddress: server.httpAddress, stop, ended };
}

function advertisedAddress(
  { advertise, log }: ServeOptions,
  listen: Address,
  stored: ServerState | undefined,
): string {
  if (advertise !== undefined) {
    const address = addressOf(advertise);
    if (!isWildcard(address) && address.port !== 0) return formatAddress(address);
    throw invalid(`cannot advertise ${advertise}; use a host and port that other servers can dial`);
  }
  if (stored?.listen === formatAddress(listen)) return stored.address;
  if (isWildcard(listen))
    log?.(
      `warning: other machines cannot dial ${formatAddress(listen)}; set an advertised address`,
    );
  return formatAddress(listen);
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
