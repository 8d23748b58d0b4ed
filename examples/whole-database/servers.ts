// Starts the distributed database in threads, with the calling thread as its client.
//
//     coordinators 1 2 3        one log, replicated with Raft: every transaction is in it
//          │   │   │
//     storage servers 11 12 13 14     follow the log, each with files of its own
//          │   │   │   │
//     this thread               begins, reads, commits
//
// Every pair of nodes has a MessageChannel.

import { type Database, joinCluster } from '../../engine/index.ts';
import { connect } from '../three-workers/channels.ts';
import { allReady, type Start, type Stoppable } from '../three-workers/cluster.ts';

const COORDINATORS = [1, 2, 3] as const;
const STORAGE = [11, 12, 13, 14] as const;
const CLIENT = 100;

export interface Servers {
  readonly db: Database<'utf8'>;
  /** Stops a server abruptly. */
  kill(id: number): Promise<void>;
  close(): Promise<void>;
}

/** @param place returns the location of a server's files */
export async function startServers(start: Start, place: (id: number) => string): Promise<Servers> {
  const ports = connect([...COORDINATORS, ...STORAGE, CLIENT]);
  const threads = new Map<number, Stoppable>();
  const invite = (id: number, role: 'coordinator' | 'storage server') => {
    const own = ports.get(id) as Map<number, MessagePort>;
    const invitation = { id, role, voters: COORDINATORS, ports: own, place: place(id) };
    threads.set(id, start(invitation, [...own.values()]));
  };
  for (const id of COORDINATORS) invite(id, 'coordinator');
  for (const id of STORAGE) invite(id, 'storage server');
  await allReady([...threads.values()]);

  const channels = ports.get(CLIENT) as Map<number, MessagePort>;
  const db = await joinCluster({
    id: CLIENT,
    coordinators: COORDINATORS,
    channels,
    encoding: 'utf8',
    timeoutMs: 60_000, // seven servers share one machine, which may be busy
  });
  const kill = async (id: number) => {
    const thread = threads.get(id);
    threads.delete(id);
    await thread?.stop();
  };
  return {
    db,
    kill,
    async close() {
      await db.close();
      await Promise.all([...threads.keys()].map(kill));
    },
  };
}
