// The trial of the election figure, in which the reader edits the decision to grant a vote.

import { FIRST_CLIENT, type Random } from '../../../kit/engine.ts';
import { ms } from '../../../kit/text/time.ts';
import type { RaftAction } from '../../../systems/raft/actions.ts';
import { type RaftTrial, raftFailure } from '../../../systems/raft/failure.ts';
import { randomFault } from '../../../systems/raft/random-faults.ts';
import { raftScenario } from '../../../systems/raft/scenario.ts';
import { LEADERLESS_TICKS_MAX } from '../../../systems/raft/stall.ts';
import { election, latency } from './scenario.ts';

/** Writes make the logs differ. Without CheckQuorum, `decideVote` sees every request. */
const withWrites = raftScenario({
  id: 'election-with-writes',
  raft: { preVote: false, checkQuorum: false },
});
/** Only a pre-vote reaches `decideVote` with a later term than the voter's. */
const withPreVote = raftScenario({ id: 'election-with-pre-vote', clients: 0 });

const [A, B, C, D, E] = [1, 2, 3, 4, 5];
/** Long enough for the first election. */
const START = { do: 'run', ticks: ms(300) } as const;

/** A server misses the first entry, and returns with a high term. */
const absence = (node: number): RaftAction[] => [
  { do: 'isolate', node, forTicks: ms(500) },
  { do: 'heal', forTicks: ms(600) },
];

const PUT = { do: 'put', client: FIRST_CLIENT, key: 'x', value: '1', forTicks: ms(100) } as const;
const HEAL = { do: 'heal', forTicks: ms(80) } as const;
const UNTIL_STALLED = LEADERLESS_TICKS_MAX + ms(300);

/** Makes a server's election timer expire. */
function timeOut(node: number, forTicks = ms(70)): RaftAction {
  return { do: 'clock', node, jumpTicks: ms(300), forTicks };
}

function staged(...actions: RaftAction[]) {
  return { scenario: withWrites.id, seed: 1, actions: [{ ...START, ticks: ms(50) }, ...actions] };
}

const FIRST_TRIED = [
  // With this seed, a follower hears from two candidates.
  { seed: 370, actions: [START] },
  // E's log ends in the same term as the others, but is shorter.
  staged(timeOut(A), { do: 'isolate', node: E }, PUT, { do: 'heal' }, timeOut(E, ms(200))),
  // A's log is as long as the others, but ends in an earlier term.
  staged(
    timeOut(A),
    { do: 'isolate', node: A },
    PUT,
    timeOut(B, ms(100)),
    { do: 'crash', node: B },
    HEAL,
    timeOut(A, ms(200)),
  ),
  // Two uncommitted writes make A's log the longest, and D or E needs A's vote.
  staged(
    timeOut(A),
    {
      do: 'partition',
      groups: [
        [A, FIRST_CLIENT],
        [B, C, D, E],
      ],
    },
    timeOut(B),
    { ...PUT, forTicks: ms(1500) },
    { ...PUT, forTicks: ms(1500) },
    { do: 'crash', node: B },
    { do: 'crash', node: C },
    { ...HEAL, forTicks: UNTIL_STALLED },
  ),
  { scenario: withPreVote.id, seed: 3, actions: failover(C) },
  // A's requests of term 1 arrive after the others have voted for it in term 2.
  staged(
    { do: 'network', options: { reorderPpm: 1_000_000 } },
    latency(120, 130),
    timeOut(A, ms(20)),
    latency(6, 14),
    timeOut(A, ms(200)),
  ),
  // C follows A without having voted, and then receives B's request of the same term.
  staged(
    latency(150, 160),
    timeOut(B, ms(10)),
    latency(6, 14),
    { do: 'isolate', node: C },
    timeOut(A, ms(40)),
    { ...HEAL, forTicks: ms(200) },
  ),
  // Every request arrives twice.
  staged({ do: 'network', options: { duplicatePpm: 1_000_000 } }, timeOut(A)),
];

function failover(node: number): RaftAction[] {
  return [START, { do: 'crash', node, forTicks: UNTIL_STALLED }];
}

export const trial: RaftTrial = {
  scenario: election,
  variants: [withWrites, withPreVote],
  editable: { path: 'engine/raft/candidate.ts', symbol: 'decideVote' },
  experiments: [
    { label: 'Grant a second vote', mutant: 'two votes in one term' },
    { label: 'Ignore the candidate’s log', mutant: 'vote for a candidate whose log is behind' },
  ],
  checks: 'Raft’s invariants, such as one leader per term, and that a leader is elected',
  candidate: (attempt, random) =>
    FIRST_TRIED[attempt] ?? { seed: attempt, actions: randomActions(attempt, random) },
  check: (run) => raftFailure(election, run),
};

function randomActions(attempt: number, random: Random): RaftAction[] {
  const node = random.between(1, 5);
  const faults = () => Array.from({ length: random.between(3, 10) }, () => randomFault(random));
  if (attempt % 8 === 0) return failover(node);
  return random.pick([[START], absence(node), faults(), faults()]);
}
