// Scenarios for Raft's persistent state, with reliable disks and with a disk that ignores syncs.

import { FIRST_CLIENT } from '../../../kit/engine.ts';
import { ms } from '../../../kit/text/time.ts';
import type { RaftAction } from '../../../systems/raft/actions.ts';
import { raftInvariants } from '../../../systems/raft/invariants.ts';
import { pairScenario } from '../../../systems/raft/pair.ts';
import { raftScenario } from '../../../systems/raft/scenario.ts';
import { narrate, narrateSecondVote, VOTER } from './story.ts';

export const [A, B, C] = [1, VOTER, 3] as const;

/** Longer than any election timeout, so a clock jump of this size starts an election. */
const CLOCK_JUMP_TICKS = ms(300);
/** Enough time for vote requests, replies and syncs, but less than an election timeout. */
const CAMPAIGN_TICKS = ms(140);

const hurry = (node: number): RaftAction => ({
  do: 'clock',
  node,
  jumpTicks: CLOCK_JUMP_TICKS,
  forTicks: CAMPAIGN_TICKS,
});
const put = (value: string, forTicks: number): RaftAction => ({
  do: 'put',
  client: FIRST_CLIENT,
  key: 'x',
  value,
  forTicks,
});
export const crash: RaftAction = { do: 'crash', node: B, survive: 'nothing', forTicks: ms(60) };
export const restart: RaftAction = { do: 'restart', node: B, forTicks: ms(250) };
/** A restart that ends before the leader's next heartbeat arrives. */
export const RECOVER: RaftAction = { ...restart, forTicks: ms(10) };
/** From the opening position, long enough for A's request, B's sync and B's response. */
export const ask: RaftAction = { do: 'run', ticks: ms(27) };
/** Long enough for a sync to finish and for the vote to reach A. */
export const finishSync: RaftAction = { do: 'run', ticks: ms(20) };

/** A vote, an entry and a crash. The file events mark the start of each sync. */
export const realLog = raftScenario({
  id: 'real-log',
  setupCount: 1,
  seed: 4,
  servers: 3,
  traceFiles: [A, B, C],
  watch: raftInvariants(),
  script: [hurry(A), put('1', ms(120)), crash, restart],
  opening: 'A requests votes. What does B do before it responds?',
  buttons: [crash, restart, 'run'],
  narrate,
  poster: (entries) =>
    entries.findLastIndex(({ event }) => event.type === 'net.send' && event.name === 'vote') + 1,
  prompt:
    'A asks for votes. Deliver its request to see what B does before it responds, and crash B at any moment.',
});

/** A's election, cut short in the middle of the sync of B's vote. */
export const HOLDING: readonly RaftAction[] = [{ ...hurry(A), forTicks: ms(37.5) }];

export const DISK_NAMES = ['honest disks', 'disks that lie'] as const;

/** A and B elect A, B loses power, and then B and C hold another election. */
export const TWICE: readonly RaftAction[] = [
  { do: 'partition', groups: [[A, B], [C]], forTicks: ms(10) },
  hurry(A),
  put('1', ms(150)),
  { ...crash, forTicks: ms(20) },
  { do: 'partition', groups: [[A], [B, C]] },
  { do: 'restart', node: B, forTicks: ms(10) },
  { ...hurry(C), forTicks: ms(700) },
];

/** Tolerates lost state, so that the run continues until the consequence appears. */
const watch = raftInvariants({ forgives: true });

const pair = pairScenario({
  id: 'forgetful',
  setupCount: 2,
  seed: 4,
  sides: [
    { name: DISK_NAMES[0], servers: 3, watch },
    { name: DISK_NAMES[1], servers: 3, watch, disk: { syncLies: true } },
  ],
  script: TWICE.slice(0, 3),
  prompt:
    'In both clusters, A has won term 1 with B’s vote, while C was cut off. Crash B to see whether it keeps that vote.',
  buttons: [{ do: 'run', ticks: ms(400) }],
});

export const forgetful: typeof pair = {
  ...pair,
  // The last caption explains the violation, and the figure offers no action after it.
  ended: () => undefined,
  narrate: (passage) => narrateSecondVote(passage) ?? pair.narrate(passage),
};

/** The exercise: three servers, of which B has a disk that ignores syncs. */
export const twoLeaders = raftScenario({
  id: 'two-leaders',
  seed: 22,
  servers: 3,
  clients: 0,
  watch,
  script: [{ do: 'disk', node: B, fault: 'lie' }],
  opening: 'B’s disk ignores syncs. Elect two leaders in one term.',
  prompt: () => twoLeaders.opening,
  buttons: ['run', crash, restart],
});
