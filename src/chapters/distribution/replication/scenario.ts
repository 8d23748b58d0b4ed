// Scenarios for the log replication figures, in which followers converge on the leader's log.

import { FIRST_CLIENT, TICKS_PER_MS } from '../../../kit/engine.ts';
import { clusterScenario } from '../../../kit/worlds/raft/world.ts';
import { FIGURE_EIGHT, type FigureEightStage } from './figure-eight.ts';

const ms = (count: number) => count * TICKS_PER_MS;
const put = (value: string) => ({ do: 'put', client: FIRST_CLIENT, key: 'x', value }) as const;

/** Three writes, each replicated to a majority. */
export const replication = clusterScenario({
  id: 'replication',
  seed: 3,
  script: [
    { do: 'run', ticks: ms(330) },
    { ...put('1'), forTicks: ms(70) },
    { ...put('2'), forTicks: ms(70) },
    { ...put('3'), forTicks: ms(120) },
  ],
  opening: ['A client is about to write.'],
  buttons: ['put', 'run', 'isolate leader', 'divergent logs', 'heal'],
  /** Opens when the last write is on the leader's disk and in flight to the followers. */
  poster: (entries) => {
    const invoked = entries.findLastIndex(({ event }) => event.type === 'client.invoke');
    return (
      entries.findIndex(({ event }, at) => at > invoked && event.type === 'raft.persisted') + 1
    );
  },
  posed: () => [
    'Only the leader has stored ',
    { code: 'x = 3' },
    ', so one failure could lose it and the client must wait. Press Play, or crash followers first.',
  ],
});

const stage = (name: FigureEightStage) => ({ do: 'stage', stage: name }) as const;

/** Figure 8 of the Raft paper. See figure-eight.ts. */
export const figureEight = clusterScenario({
  id: 'figure-eight',
  seed: 1,
  raft: { appendBytesMax: 1, preVote: false, checkQuorum: false },
  clientTimeoutTicks: ms(20),
  clientGiveUpTicks: ms(150),
  stages: FIGURE_EIGHT,
  script: [
    stage('(a) A leads'),
    stage('(b) E leads'),
    stage('(c) A is back'),
    stage('(d) A is gone again'),
  ],
  opening: ['Watch the entry at index 2 in A’s log. How many servers have it?'],
  posed: () => [
    { code: 'x=old' },
    ' was on a majority: A, B and C. E is now the leader, and B and C have had to ',
    { concept: 'lost', text: 'discard' },
    ' it.',
  ],
  buttons: [stage('(e) A stays'), 'run'],
});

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
  opening: ['C is the leader. Make it discard an entry that is already on its disk.'],
  posed: () => loseOne.opening,
  buttons: ['put', 'run', 'isolate leader', 'heal'],
});

export const keepOne = clusterScenario({
  id: 'keep-one',
  ...quiet,
  opening: ['Write a value, wait for the acknowledgment, and then try to lose the write.'],
  posed: () => keepOne.opening,
  buttons: ['put', 'get', 'run', 'isolate leader', 'divergent logs', 'heal'],
});
