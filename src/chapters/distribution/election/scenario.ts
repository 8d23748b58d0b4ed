// Scenarios for the election figures. All run real Raft servers, with different options.

import { unnamed } from '../../../kit/play/steps.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import { ms } from '../../../kit/text/time.ts';
import { buttonOf, type RaftAction } from '../../../systems/raft/actions.ts';
import { narratePair } from '../../../systems/raft/narrate-pair.ts';
import { type PairScenario, pairScenario } from '../../../systems/raft/pair.ts';
import { withPhrases } from '../../../systems/raft/phrases.ts';
import { leadersOf } from '../../../systems/raft/projection/state.ts';
import { type RaftScenario, raftScenario } from '../../../systems/raft/scenario.ts';
import { narrate, stepsOf } from './story.ts';

/** The leader of the first term with this seed. A test verifies it. */
export const FIRST_LEADER = 4;

export const ELECT: RaftAction = { do: 'run', ticks: ms(420) };
export const CRASH: RaftAction = { do: 'crash', node: FIRST_LEADER, forTicks: ms(600) };
/** Ends after the majority has elected a leader, and before the old leader steps down. */
export const PARTITION: RaftAction = { do: 'isolate', node: FIRST_LEADER, forTicks: ms(200) };
export const SPLIT: RaftAction = { do: 'tell', state: 'split vote' };
export const HEAL: RaftAction = { do: 'heal', forTicks: ms(100) };
export const WAIT: RaftAction = { do: 'run', ticks: ms(300) };

/**
 * An election, a leader crash, and a second election. Each election has a single candidate and no
 * pre-vote, so that the first figure shows only the three rules in the text.
 */
export const election = raftScenario({
  id: 'election',
  seed: 13,
  clients: 0,
  raft: { preVote: false },
  narrate,
  hasClock: true,
  script: [ELECT, CRASH, { do: 'restart', node: FIRST_LEADER, forTicks: ms(200) }],
  opening: 'This cluster of five servers is new, and has no leader yet.',
  buttons: ['run', 'isolate leader', 'split vote', 'heal'],
  /** Opens when the candidate has counted its third vote and the other two are in flight. */
  poster: (entries) =>
    entries.findIndex(({ event }) => event.type === 'raft.role' && event.role === 'leader') + 1,
  prompt: [
    `${letterOf(FIRST_LEADER)} has received three of the five votes, so it is the `,
    { concept: 'leader' },
    '. Crash the leader to see the others replace it.',
  ],
});

/** All servers have exactly the same election timeout. */
export const equalTimeouts = raftScenario({
  id: 'equal-timeouts',
  seed: 2,
  clients: 0,
  raft: { electionTicksMin: ms(150), electionTicksMax: ms(151), preVote: false },
  // The rivals time out within a millisecond, so only the first timeout remains as a detail.
  narrate: (passage) =>
    unnamed(withPhrases(passage, stepsOf(passage)).filter((one, nth) => !one.isDetail || nth < 1)),
  script: [{ do: 'run', ticks: ms(700) }],
  opening: 'All five servers time out after about 150 milliseconds. What happens then?',
  /** Opens before the first timeout, so that the figure does not answer the prediction. */
  poster: (entries) => entries.findIndex(({ timeTicks }) => timeTicks >= ms(150)),
  prompt: () => equalTimeouts.opening,
  buttons: ['run'],
});

export const SETTLE: RaftAction = { do: 'run', ticks: ms(500) };
export const ISOLATE_B: RaftAction = { do: 'isolate', node: 2, forTicks: ms(1500) };
export const REJOIN: RaftAction = { do: 'heal', forTicks: ms(700) };

export const PRE_VOTE_NAMES = ['without pre-vote', 'with pre-vote'] as const;

export const preVote: PairScenario = {
  ...pairScenario({
    id: 'pre-vote',
    setupCount: 1,
    seed: 3,
    sides: [
      { name: PRE_VOTE_NAMES[0], clients: 0, raft: { preVote: false } },
      { name: PRE_VOTE_NAMES[1], clients: 0, raft: { preVote: true } },
    ],
    script: [SETTLE, ISOLATE_B, REJOIN],
    opening: 'One server is partitioned for 1.5 seconds. What happens when it rejoins?',
    prompt:
      'C leads term 1 in both clusters. Isolate B for 1.5 seconds, and then heal the network.',
  }),
  narrate(passage) {
    const steps = withPhrases(passage, narratePair(passage, PRE_VOTE_NAMES));
    const isLeader = leadersOf(passage.before.sides[0]).some(({ id }) => id === 2);
    if (passage.action.do !== 'isolate' || isLeader) return steps;
    return steps.map((step) => ({ ...step, phrase: step.phrase && 'Cut off, B keeps timing out' }));
  },
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'net.links'),
  buttons({ sides }) {
    const isCut = sides[0].network.severed.length > 0;
    return [
      { ...buttonOf(ISOLATE_B), unavailable: isCut ? 'B is already isolated.' : undefined },
      { ...buttonOf(REJOIN), unavailable: isCut ? undefined : 'The network has no partition.' },
    ];
  },
};

/** The message latency ranges that the exercise offers. */
const MESSAGE_MS = [
  [6, 14],
  [30, 60],
  [150, 300],
] as const;

export const latency = (fromMs: number, toMs: number): RaftAction => ({
  do: 'network',
  options: { latency: [[1, ms(fromMs), ms(toMs)]] },
});

/** The split-vote exercise, in which the reader controls only the timing. */
export const threeSplits: RaftScenario = {
  ...raftScenario({
    id: 'three-splits',
    seed: 5,
    clients: 0,
    raft: { preVote: false },
    script: [SETTLE],
    opening: 'The cluster has a leader, and messages take 6 to 14 ms.',
    prompt: () => threeSplits.opening,
  }),
  buttons: () => [
    { action: { do: 'run', ticks: ms(400) } },
    ...MESSAGE_MS.map(([from, to]) => ({
      label: `Latency ${from}–${to} ms`,
      action: { ...latency(from, to), forTicks: ms(400) },
    })),
  ],
};
