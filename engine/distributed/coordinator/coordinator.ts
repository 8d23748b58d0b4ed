// A coordinator: one member of the Raft group whose log orders all transactions.

import { type NodeEnvironment, TICKS_PER_MS } from '../../env/program.ts';
import { type ServerOptions, type ServerView, serverOf } from '../../replication/server.ts';
import type { Service } from '../../replication/service.ts';
import { DATABASE_CODEC, isDatabaseMessage } from '../codec.ts';
import type { DatabaseMessage } from '../messages.ts';
import type { NodeMetrics } from '../metrics.ts';
import { SESSION_MS } from '../records.ts';
import { COORDINATOR_MACHINE, type CoordinatorMachine } from './machine.ts';
import { CoordinatorRequestHandler, type RequestHandlerOptions } from './request-handler.ts';

/** The options of a coordinator, which must be the same on all of them. */
export type CoordinatorOptions = ServerOptions & Partial<RequestHandlerOptions>;

/** A read-only view of a coordinator. */
export type CoordinatorView = ServerView<CoordinatorMachine, CoordinatorRequestHandler>;

/** Returns a coordinator's metrics, which are empty while it is starting. */
export function coordinatorMetrics({ raft, handler }: CoordinatorView): NodeMetrics {
  return (raft && handler?.metrics(raft)) ?? {};
}

const DEFAULTS: RequestHandlerOptions = {
  tailBytesMax: 64 << 20,
  dutyTicks: 100 * TICKS_PER_MS,
  windowTicks: 5_000 * TICKS_PER_MS,
  sessionMs: SESSION_MS,
  replicationFactor: 3,
  silentTicks: 3_000 * TICKS_PER_MS,
  rangeBytesMax: 16 << 20,
  rangePerSecondMax: 1_000,
  balances: true,
};

const SERVER_DEFAULTS = {
  snapshotBytesMin: 4 << 20,
  logBytesMax: 16 << 20,
  detectsLogLoss: true,
  groupsAppends: true,
  fullPauseTicks: 1_000 * TICKS_PER_MS,
};

const RAFT_DEFAULTS = {
  uncommittedBytesMax: 32 << 20,
  // Large enough for a returning follower to catch up while clients keep writing.
  chunkBytes: 1 << 20,
  appendBytesMax: 512 << 10,
  inFlightBytesMax: 4 << 20,
  keptEntriesMax: 50_000,
  // Only the leader responds to clients, so followers can learn the commit index later, unless they
  // feed storage servers.
  tellsCommits: false,
};

/** Returns the program of a coordinator. */
export function coordinator(
  options: CoordinatorOptions,
): (environment: NodeEnvironment) => CoordinatorView {
  const handlerOptions = { ...DEFAULTS, ...SERVER_DEFAULTS, ...options };
  const service: Service<CoordinatorMachine, DatabaseMessage, CoordinatorRequestHandler> = {
    machine: COORDINATOR_MACHINE,
    codec: DATABASE_CODEC,
    isServiceMessage: isDatabaseMessage,
    createHandler: (environment, outbox) =>
      new CoordinatorRequestHandler(handlerOptions, outbox, environment),
  };
  const raft = { ...RAFT_DEFAULTS, ...options.raft };
  return serverOf(service, { ...SERVER_DEFAULTS, ...options, raft });
}
