// The scenarios of Raft swarm runs. Each defines a cluster and the faults that may occur in it.

import { FAULT_KINDS, type FaultKind } from './nemesis.ts';

/** A family of runs, of which a seed selects one. */
export interface SwarmScenario {
  readonly name: string;
  /** The behavior under test, in a sentence. */
  readonly purpose: string;
  /** Founding servers, numbered from 1. */
  readonly servers: number;
  /** Further servers, which start with an empty log and may be added. */
  readonly spares: number;
  /** Clients that read and write. One additional client runs the liveness check. */
  readonly clients: number;
  /** The number of keys, which is small so that clients contend for them. */
  readonly keys: number;
  /** The state machine: an in-memory map, or a store on the node's disk. */
  readonly machine: 'map' | 'store';
  /** Whether disks preallocate zeros at the end of logs (rule 9 of env/files.ts). */
  readonly reserves: boolean;
  /** The choices for the number of entries between snapshots; 0 disables snapshots. */
  readonly snapshotEntries: readonly number[];
  readonly faults: readonly FaultKind[];
  /** Whether faults also react to what servers do (reactions.ts). `planSwarm` adds those. */
  readonly reactive?: boolean;
  /** Whether clients also request membership changes. */
  readonly membership: boolean;
  /** The maximum interval between membership changes. */
  readonly membershipMs: number;
  /** The number of nonexistent servers that changes may name. The cluster must survive that. */
  readonly strangers: number;
  /** The maximum interval between leadership transfers; 0 disables them. */
  readonly transferMs: number;
  /** Whether reads use leases. Leases rely on clocks, so `faults` must not include 'clock'. */
  readonly leases: boolean;
  /** The duration of the faults, and the deadline for progress after them, in simulated time. */
  readonly safetyMs: number;
  readonly livenessMs: number;
}

const BASE: Omit<SwarmScenario, 'name' | 'purpose'> = {
  servers: 5,
  spares: 0,
  clients: 3,
  keys: 2,
  machine: 'map',
  reserves: false,
  snapshotEntries: [0, 20],
  faults: FAULT_KINDS,
  membership: false,
  membershipMs: 400,
  strangers: 0,
  transferMs: 1_000,
  leases: false,
  safetyMs: 3_000,
  livenessMs: 15_000,
};

/** Faults that vary the timing and cause elections, so that reactive faults have triggers. */
const BACKGROUND_FAULTS: readonly FaultKind[] = [
  'bad network',
  'slow disk',
  'one-way cut',
  'pause',
];

const ALL: readonly SwarmScenario[] = [
  {
    ...BASE,
    name: 'raft-3',
    purpose: 'three servers, so every majority needs all but one',
    servers: 3,
  },
  { ...BASE, name: 'raft-5', purpose: 'five servers, of which two may fail' },
  {
    ...BASE,
    name: 'raft-3-reads',
    purpose: 'many clients share one key while leaders are isolated or paused: no stale reads',
    servers: 3,
    clients: 6,
    keys: 1,
    faults: ['pause', 'partition', 'one-way cut', 'flapping partition'],
  },
  {
    ...BASE,
    name: 'raft-3-lease',
    purpose: 'lease reads with accurate clocks, while leaders change and are isolated',
    servers: 3,
    clients: 6,
    keys: 1,
    transferMs: 150,
    leases: true,
    faults: ['pause', 'partition', 'one-way cut', 'flapping partition', 'crash', 'slow disk'],
  },
  {
    ...BASE,
    name: 'raft-5-membership',
    purpose: 'servers are added and removed during all other faults',
    servers: 3,
    spares: 2,
    membership: true,
    snapshotEntries: [0, 3, 10],
  },
  {
    ...BASE,
    name: 'raft-3-strangers',
    purpose: 'membership changes name servers that never run, and must not halt the cluster',
    servers: 3,
    spares: 1,
    membership: true,
    membershipMs: 20, // so that a change can arrive before the previous one commits
    strangers: 3,
  },
  {
    ...BASE,
    name: 'raft-5-snapshots',
    purpose: 'a snapshot every few entries, so that a returning server needs one',
    snapshotEntries: [3, 6, 10],
    safetyMs: 4_000,
  },
  {
    ...BASE,
    name: 'raft-3-store',
    purpose: 'the state machine is a persistent store on each server’s disk',
    servers: 3,
    machine: 'store',
    snapshotEntries: [0, 6, 20],
  },
  {
    ...BASE,
    name: 'raft-3-reserves',
    purpose: 'logs end in preallocated zeros after a crash, and stores must recover',
    servers: 3,
    machine: 'store',
    reserves: true,
    snapshotEntries: [0, 6, 20],
    faults: ['crash', 'slow disk', 'partition', 'pause'],
  },
  {
    ...BASE,
    name: 'raft-3-reactive',
    purpose: 'one of three servers fails just after it votes, wins, syncs or commits',
    servers: 3,
    faults: BACKGROUND_FAULTS,
    reactive: true,
  },
  {
    ...BASE,
    name: 'raft-5-reactive',
    purpose: 'one of five servers fails just after it votes, wins, syncs or commits',
    faults: BACKGROUND_FAULTS,
    reactive: true,
  },
];

/** The scenarios, by name. */
export const SWARM_SCENARIOS: ReadonlyMap<string, SwarmScenario> = new Map(
  ALL.map((scenario) => [scenario.name, scenario]),
);
