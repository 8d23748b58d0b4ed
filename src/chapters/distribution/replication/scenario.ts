// Scenarios for the log replication figures, in which followers converge on the leader's log.

import { code, sentence } from '../../../kit/play/sentence.ts';
import { clusterScenario } from '../../../kit/worlds/raft/scenario.ts';
import { ms } from '../../../kit/worlds/time.ts';
import { FIGURE_EIGHT, type FigureEightStage, narrateEight } from './figure-eight.ts';
import { narrate, put } from './story.ts';

/** Longer than a write takes on the other disks, but shorter than an election timeout. */
const SLOW_SYNC_TICKS = ms(60);
export const slowDisk = (node: number) =>
  ({ do: 'disk', node, fault: 'slow', syncTicks: SLOW_SYNC_TICKS }) as const;

/** A write that is acknowledged while two slow disks are still storing it. */
export const replication = clusterScenario({
  id: 'replication',
  seed: 3,
  script: [{ do: 'run', ticks: ms(330) }, slowDisk(4), slowDisk(5), put('1')],
  opening: 'A client is about to write.',
  buttons: ['put', 'run', 'isolate leader', 'divergent logs', 'heal'],
  narrate,
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'client.invoke'),
  prompt:
    'C is the leader, and D and E have slow disks. Press “Put x = 1” to see how many copies the client has to wait for.',
});

const stage = (name: FigureEightStage) => ({ do: 'stage', stage: name }) as const;

/** Figure 8 of the Raft paper. See figure-eight.ts. */
export const figureEight = clusterScenario({
  id: 'figure-eight',
  raft: { appendBytesMax: 1, preVote: false, checkQuorum: false },
  clientTimeoutTicks: ms(20),
  clientGiveUpTicks: ms(150),
  stages: FIGURE_EIGHT,
  narrate: narrateEight,
  script: [
    stage('(a) A leads'),
    stage('(b) E leads'),
    stage('(c) A is back'),
    stage('(d) A is gone again'),
  ],
  opening: 'Watch the entry at index 2 in A’s log. How many servers have it?',
  prompt: sentence`${code('x=old')} was on a majority: A, B and C. E is now the leader, and B and C have had to ${{ concept: 'lost', text: 'discard' }} it.`,
  buttons: [stage('(e) A stays'), 'run'],
});

/** The other outcome of Figure 8, in which A doesn't crash after (c). */
export const A_STAYS = [...figureEight.script.slice(0, 3), stage('(e) A stays')];

/** Both exercises start with an elected leader and no writes. */
const quiet = { seed: 3, script: [{ do: 'run', ticks: ms(330) }] } as const;

/**
 * The virtual time that runs after a button press. A partitioned leader steps down after about 300
 * ms, so the reader can inspect the partition and still write.
 */
export const LOSE_STEP_TICKS = ms(100);

export const loseOne = clusterScenario({
  id: 'lose-one',
  ...quiet,
  forTicks: LOSE_STEP_TICKS,
  opening: 'C is the leader. Make it discard an entry that is already on its disk.',
  prompt: () => loseOne.opening,
  buttons: ['put', 'run', 'isolate leader', 'heal'],
});

export const keepOne = clusterScenario({
  id: 'keep-one',
  ...quiet,
  opening: 'Write a value, wait for the acknowledgment, and then try to lose the write.',
  prompt: () => keepOne.opening,
  buttons: ['put', 'get', 'run', 'isolate leader', 'divergent logs', 'heal'],
});
