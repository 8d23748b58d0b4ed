// Scenarios for the snapshot figures: a server reconnects after the leader has compacted the
// entries that it missed.

import { ms } from '../../../kit/text/time.ts';
import type { RaftAction } from '../../../systems/raft/actions.ts';
import { raftInvariants } from '../../../systems/raft/invariants.ts';
import { type RaftScenarioOptions, raftScenario } from '../../../systems/raft/scenario.ts';
import { STAGES, stage } from './stages.ts';
import { LAGGARD, narrate } from './story.ts';

export const [A, B, C] = [1, 2, LAGGARD] as const;

/** The number of entries between snapshots, scaled down for the figure. */
export const SNAPSHOT_ENTRIES = 6;
export const CHUNK_BYTES = 64;
export const EXERCISE_CHUNK_BYTES = 256;

/** Makes A the leader by expiring its timeout first. */
const lead: RaftAction = { do: 'clock', node: A, jumpTicks: ms(300), forTicks: ms(140) };
export const isolate: RaftAction = { do: 'isolate', node: C, forTicks: ms(20) };
export const heal: RaftAction = { do: 'heal', forTicks: ms(500) };
export const write = stage('Write x eight times', ms(100));

const cluster = {
  seed: 3,
  servers: 3,
  stages: STAGES,
  replica: { snapshotEntries: SNAPSHOT_ENTRIES },
  watch: raftInvariants(),
} as const;

export const snapshots = raftScenario({
  id: 'snapshots',
  setupCount: 1,
  ...cluster,
  raft: { chunkBytes: CHUNK_BYTES, keptEntriesMax: 0 },
  traceFiles: [A, B, C],
  script: [lead, isolate, write, heal],
  opening: 'C will be partitioned and miss some entries, which A and B will then discard.',
  buttons: [heal, isolate, write],
  narrate,
  /** Opens just before the network heals. */
  poster: (entries) => entries.findLastIndex(({ event }) => event.type === 'net.links'),
  prompt:
    'C was cut off and missed 8 writes. A has since replaced entries 1 to 6 with a snapshot. Reconnect C to see it catch up.',
});

/** Drops a chunk just after the network heals. */
export const LOSE_A_CHUNK: readonly RaftAction[] = [
  ...snapshots.script.slice(0, -1),
  stage('Heal and lose a chunk', ms(600)),
];

const catching: RaftScenarioOptions = {
  id: 'catch-up',
  setupCount: 1,
  ...cluster,
  raft: { chunkBytes: EXERCISE_CHUNK_BYTES, keptEntriesMax: 0 },
  script: [lead, isolate],
  opening: 'C is cut off. Write, heal the network, and see how many bytes C needs to catch up.',
  narrate,
  prompt: () => catchUp.opening,
  buttons: [stage('Write eight new keys', ms(100)), write, 'heal', 'run'],
  forTicks: ms(500),
};

export const catchUp = raftScenario(catching);

/** Returns the exercise's baseline: the same cluster without log compaction. */
export function withoutCompaction(): typeof catchUp {
  return raftScenario({ ...catching, replica: { snapshotEntries: 0 } });
}
