// Runs one server in the current thread. It is the program that runs in the simulator, with real
// channels, a real clock and real files.

import {
  coordinator,
  type Driven,
  drive,
  type FilesSource,
  isFerrisError,
  replica,
  storageServer,
  TICKS_PER_MS,
} from '../../engine/index.ts';

/** Each attempt to mount private files in a browser waits one second for their lock. */
const MOUNT_ATTEMPTS = 30;

/** `replica` is for the Raft key-value store, and the others are for ../whole-database. */
export type Role = 'replica' | 'coordinator' | 'storage server';

/** The first message to a worker: its role, and a port to each other node. */
export interface Invitation {
  readonly id: number;
  readonly role: Role;
  /** The members of the Raft group: the replicas or the coordinators. */
  readonly voters: readonly number[];
  readonly ports: ReadonlyMap<number, MessagePort>;
  /** The directory or OPFS name of its files. */
  readonly place: string;
}

export async function serve(invitation: Invitation, source: FilesSource): Promise<Driven> {
  const { id, ports } = invitation;
  return drive(programOf(invitation), { id, volume: await mount(source), channels: ports });
}

/** A terminated worker keeps its locks until the browser has cleaned it up, which can take seconds. */
async function mount(source: FilesSource): ReturnType<FilesSource['mount']> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await source.mount();
    } catch (error) {
      if (!isFerrisError(error, 'FERRIS_LOCKED') || attempt === MOUNT_ATTEMPTS) throw error;
    }
  }
}

function programOf({ role, voters }: Invitation) {
  if (role === 'storage server') return storageServer({ coordinators: voters });
  const raft = {
    configuration: { voters, outgoing: [], learners: [], learnersNext: [], autoLeave: false },
    // As in `ferrisdb serve`. An election takes several syncs, which must fit into the timeout.
    electionTicksMin: 1_000 * TICKS_PER_MS,
    electionTicksMax: 2_000 * TICKS_PER_MS,
    heartbeatTicks: 100 * TICKS_PER_MS,
  };
  return role === 'replica' ? replica({ raft }) : coordinator({ raft });
}
