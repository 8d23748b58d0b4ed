// The servers and client of one tab, which run in its worker. They are the same programs as in the
// simulator, with channels between tabs as the network and OPFS as the disk.

import {
  type CoordinatorView,
  coordinator,
  type Database,
  drive,
  type FilesSource,
  isFerrisError,
  joinCluster,
  type NodeId,
  opfsFiles,
  type Program,
  type RunningProgram,
  type StorageView,
  storageServer,
  TICKS_PER_MS,
  tabNetworks,
  type Volume,
} from '../../kit/engine.ts';
import type { TabStatus } from './protocol.ts';
import { clientOf, filesOf, isServer, SERVERS, storageOf } from './slots.ts';

/**
 * Raft timing for tabs. A hidden tab gets less CPU time, and some browsers fire its timers only
 * once a second. The timeouts are longer than a server's so that this does not cause an election.
 */
const RAFT = {
  configuration: {
    voters: SERVERS,
    outgoing: [],
    learners: [],
    learnersNext: [],
    autoLeave: false,
  },
  electionTicksMin: 1_000 * TICKS_PER_MS,
  electionTicksMax: 2_000 * TICKS_PER_MS,
  heartbeatTicks: 200 * TICKS_PER_MS,
};
/** Two tabs are enough to start. The third gets its replica when it joins. */
const FOUNDERS = 2;
/** The files may still be locked by a tab that just closed. Each attempt waits one second. */
const MOUNT_TRIES = 10;

export interface TabServer {
  readonly db: Database<'utf8'>;
  /** Resolves with the reason when one of the servers stops. Never settles in a standby tab. */
  readonly ended: Promise<unknown>;
  /** Returns the current status of the servers. */
  state(): Pick<TabStatus, 'raft' | 'version' | 'copy'>;
}

type Booting<V extends RunningProgram> = (environment: Parameters<Program>[0]) => V;

export async function startServer(slot: number): Promise<TabServer> {
  const networkOf = tabNetworks('tabs');
  const ended: Promise<unknown>[] = [];
  /** Starts a program, and returns it for inspection. */
  const run = async <V extends RunningProgram>(id: NodeId, place: string, boot: Booting<V>) => {
    const volume = await mount(opfsFiles(place));
    let running: V | undefined;
    const watched: Program = (environment) => {
      running = boot(environment);
      return running;
    };
    ended.push(drive(watched, { id, network: networkOf(id), volume }).ended);
    return running;
  };

  let [leading, storing]: [CoordinatorView?, StorageView?] = [];
  if (isServer(slot)) {
    const files = filesOf(slot);
    leading = await run(slot, files.coordinator, coordinator({ raft: RAFT, founders: FOUNDERS }));
    storing = await run(storageOf(slot), files.storage, storageServer({ coordinators: SERVERS }));
  }
  const id = clientOf(slot);
  const membership = { id, coordinators: SERVERS, encoding: 'utf8' } as const;
  const db = await joinCluster({ ...membership, network: networkOf(id) });
  return { db, ended: Promise.race(ended), state: () => stateOf(leading, storing) };
}

async function mount(source: FilesSource): Promise<Volume> {
  for (let tries = 1; ; tries++) {
    try {
      return await source.mount();
    } catch (error) {
      if (tries === MOUNT_TRIES || !isFerrisError(error, 'FERRIS_LOCKED')) throw error;
    }
  }
}

function stateOf(
  leading: CoordinatorView | undefined,
  storing: StorageView | undefined,
): ReturnType<TabServer['state']> {
  const status = leading?.raft?.status();
  const replicas = storing?.replicas ?? [];
  return {
    raft: status && { role: status.role, term: status.term },
    version: storing?.applied ?? 0,
    copy:
      replicas.length === 0 ? 'none' : replicas.every(({ serves }) => serves) ? 'whole' : 'is made',
  };
}
