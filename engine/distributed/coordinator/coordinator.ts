// A coordinator: one server of the group whose log is the database.

import { type NodeEnvironment, TICKS_PER_MS } from '../../env/program.ts';
import { type ServerOptions, type ServerView, serverOf } from '../../replication/server.ts';
import type { Service } from '../../replication/service.ts';
import { DATABASE_CODEC, isDatabaseMessage } from '../codec.ts';
import type { DatabaseMessage } from '../messages.ts';
import type { NodeMetrics } from '../metrics.ts';
import { SESSION_MS } from '../records.ts';
import { COORDINATOR_MACHINE, type CoordinatorMachine } from './machine.ts';
import { CoordinatorDesk, type DeskOptions } from './request-handler.ts';

/** What a coordinator is told; the same on each of them. */
export interface CoordinatorOptions extends ServerOptions, Partial<DeskOptions> {}

/** A coordinator, to look at. */
export type CoordinatorView = ServerView<CoordinatorMachine, CoordinatorDesk>;

/** Nothing while it starts. */
export function coordinatorMetrics({ raft, desk }: CoordinatorView): NodeMetrics {
  return (raft && desk?.metrics(raft)) ?? {};
}

const DEFAULTS: DeskOptions = {
  tailBytesMax: 64 << 20,
  dutyTicks: 100 * TICKS_PER_MS,
  windowTicks: 5_000 * TICKS_PER_MS,
  sessionMs: SESSION_MS,
  copies: 3,
  silentTicks: 3_000 * TICKS_PER_MS,
  rangeBytesMax: 16 << 20,
  rangePerSecondMax: 1_000,
  balances: true,
};

const SNAPSHOT_DEFAULTS = { snapshotBytesMin: 4 << 20, logBytesMax: 16 << 20 };

const RAFT_DEFAULTS = {
  uncommittedBytesMax: 32 << 20,
  // Large enough for a returning follower to catch up while clients keep writing.
  chunkBytes: 1 << 20,
  appendBytesMax: 512 << 10,
  inFlightBytesMax: 4 << 20,
  keptEntriesMax: 50_000,
  // Only the leader responds to clients, so followers can learn the commit index later.
  tellsCommits: false,
};

/** The program of a coordinator. */
export function coordinator(
  options: CoordinatorOptions,
): (environment: NodeEnvironment) => CoordinatorView {
  const desk = { ...DEFAULTS, ...options };
  const service: Service<CoordinatorMachine, DatabaseMessage, CoordinatorDesk> = {
    machine: COORDINATOR_MACHINE,
    codec: DATABASE_CODEC,
    isOwn: isDatabaseMessage,
    desk: (environment, outbox) => new CoordinatorDesk(desk, outbox, environment),
  };
  const raft = { ...RAFT_DEFAULTS, ...options.raft };
  return serverOf(service, { ...SNAPSHOT_DEFAULTS, ...options, raft });
}
