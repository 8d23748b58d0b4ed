// Scenarios for the log replication figures, in which followers converge on the leader's log.

import { BEHAVIOR_VERSION } from '../../../kit/engine.ts';
import { ms } from '../../../kit/text/time.ts';
import type { RaftAction } from '../../../systems/raft/actions.ts';
import {
  CHOSEN_CANDIDATES,
  crash,
  request,
  SETTLING,
  WITHOUT_D_AND_E,
} from '../../../systems/raft/moves.ts';
import { raftScenario } from '../../../systems/raft/scenario.ts';
import { narrateLogs, narrateOldLog, STAGES } from './logs.ts';
import { narrate, put, slowDisk } from './story.ts';

/** A write that is acknowledged while two slow disks are still storing it. */
export const replication = raftScenario({
  id: 'replication',
  setupCount: 3,
  seed: 3,
  script: [{ do: 'run', ticks: ms(330) }, slowDisk(4), slowDisk(5), put('1')],
  opening: 'A client is about to write.',
  buttons: ['put', 'run', 'isolate leader', 'heal'],
  narrate,
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'client.invoke'),
  prompt:
    'C is the leader, and D and E have slow disks. Press “Put x = 1” to see how many copies the client waits for, or select a server.',
});

const stage = (name: keyof typeof STAGES, forMs = 0): RaftAction => ({
  do: 'stage',
  stage: name,
  forTicks: ms(forMs),
});

/** Each request carries one entry, so that an old entry can be replicated without a newer one. */
export const STAGED = {
  raft: { appendBytesMax: 1, preVote: false, checkQuorum: false },
  stages: STAGES,
};
/** Makes A the leader, and lets it commit its no-op. */
const A_LEADS: RaftAction = { do: 'clock', node: 1, jumpTicks: ms(300), forTicks: ms(100) };
const WRITE_OLD = [A_LEADS, stage('(a) A leads', 15)];
export const LOGS = {
  ...STAGED,
  clientTimeoutTicks: ms(20),
  clientGiveUpTicks: ms(150),
  narrate: narrateLogs,
  buttons: ['run'],
} as const;

export const DIVERGED = [...WRITE_OLD, stage('C leads')];
export const HEAL: RaftAction = { do: 'heal', forTicks: ms(150) };
export const FAILOVER = stage('D leads', 150);

export const logRepair = raftScenario({
  id: 'log-repair',
  setupCount: 1,
  ...LOGS,
  script: [A_LEADS],
  prompt:
    'Each row is one server’s log. All five hold the no-op that A appended when it was elected.',
});

/** A commits a write without D and E, and crashes as they rejoin. */
export const TWO_BEHIND: readonly RaftAction[] = [
  ...WITHOUT_D_AND_E,
  request(1, 'x', '1'),
  crash(1),
  { do: 'heal' },
];
export const E_ASKS: RaftAction = { do: 'timeout', node: 5 };
export const B_ASKS: RaftAction = { do: 'timeout', node: 2, ...SETTLING };

export const oldLog = raftScenario({
  id: 'old-log',
  raft: CHOSEN_CANDIDATES,
  script: TWO_BEHIND,
  setupCount: TWO_BEHIND.length,
  narrate: narrateOldLog,
  buttons: ['run'],
  prompt: 'A has committed x = 1 with B and C, and then crashed. D and E never received the entry.',
});

/** Figure 8 of the Raft paper up to stage (c), and its two endings. */
export const ON_A_MAJORITY = [...WRITE_OLD, stage('(b, c) E leads, and then A')];
export const A_CRASHES = stage('(d) A is gone again');
export const A_STAYS = stage('(e) A stays');

const prompt =
  'A, the leader of term 1, has copied x=old only to B. Crash and restart A, so that the entry reaches a majority in a later term.';
export const figureEight = {
  ...raftScenario({ id: 'figure-eight', ...LOGS, script: WRITE_OLD, setupCount: 2, prompt }),
  version: BEHAVIOR_VERSION + 1,
};

/** Both exercises start with an elected leader and no writes. */
const quiet = { seed: 3, script: [{ do: 'run', ticks: ms(330) }] } as const;

/**
 * The virtual time that runs after a button press. A partitioned leader steps down after about 300
 * ms, so the reader can inspect the partition and still write.
 */
export const LOSE_STEP_TICKS = ms(100);

export const loseOne = raftScenario({
  id: 'lose-one',
  setupCount: 1,
  ...quiet,
  forTicks: LOSE_STEP_TICKS,
  opening: 'C is the leader. Make it discard an entry that is already on its disk.',
  prompt: () => loseOne.opening,
  buttons: ['isolate leader', 'put', 'run', 'heal'],
});

export const keepOne = raftScenario({
  id: 'keep-one',
  setupCount: 1,
  ...quiet,
  opening: 'Write a value, wait for the acknowledgment, and then try to lose the write.',
  prompt: () => keepOne.opening,
  buttons: ['put', 'crash leader', 'restart', 'get'],
});
