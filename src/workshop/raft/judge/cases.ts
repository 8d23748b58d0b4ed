// The cases of the eleven steps. Every run checks every safety property, so a title names the
// property that its plans put most at risk. Short directed runs come before random ones,
// because their counterexamples are easier to read.

import { combined, withCrashForks } from './combinations.ts';
import * as backups from './plans/backups.ts';
import * as clients from './plans/clients.ts';
import * as elections from './plans/elections.ts';
import * as log from './plans/log.ts';
import * as long from './plans/long.ts';
import * as random from './plans/random.ts';
import * as reads from './plans/reads.ts';
import { repeatedPast } from './plans/repeated-past.ts';
import { secondTerm } from './plans/second-term.ts';
import type { Directed, Setting, TestPlan } from './test-plan.ts';

export interface Check {
  readonly title: string;
  /** The first and last steps that run the case. */
  readonly since: number;
  readonly until?: number;
  /** The number of runs, which the plans share equally. */
  readonly seeds: number;
  readonly plans: readonly TestPlan[];
}

const MESSAGE_SIZE_MAX = 4000;

/** A case keeps the faults of its own step, but a later step allows it more leaders. */
export function settingOf({ since }: Check, step: number): Setting {
  const needsNoLimit = since < 7 || step >= 10;
  return {
    // Figure 8 takes four leaders, so with three the commit rule of step 10 is not needed yet.
    leadersMax: needsNoLimit ? Number.POSITIVE_INFINITY : step === 7 ? 1 : 3,
    restarts: since >= 9,
    options: {
      // The only leader of step 7 can't be deposed, so it may serve a get without asking.
      ...(step >= 7 && { requiresQuorum: step === 7 ? 'for entries' : 'for calls' }),
      ...(step >= 10 && { messageSizeMax: MESSAGE_SIZE_MAX }),
    },
  };
}

type Row = readonly [title: string, seeds: number, ...plans: TestPlan[]];

function step(since: number, rows: readonly Row[], until?: number): Check[] {
  return rows.map(([title, seeds, ...plans]) => ({
    title,
    since,
    seeds,
    plans,
    ...(until !== undefined && { until }),
  }));
}

const CHECKS: readonly Check[] = [
  ...step(
    1,
    [
      ['a get returns the latest put, or null', 30, clients.sequentialCalls(['get', 'put'])],
      [
        'a compareAndSet writes only if the value is the expected one',
        100,
        clients.sequentialCalls(),
      ],
      ['the server keeps many keys and long values', 2, long.longSession(1)],
    ],
    3,
  ),
  ...step(
    2,
    [
      ['every call finishes although messages are lost', 40, clients.lostMessages],
      ['the client keeps retrying through an outage, at a moderate rate', 10, clients.outage],
      ['the client ignores responses to finished calls', 2, long.longSession(1, 'response')],
    ],
    3,
  ),
  ...step(
    3,
    [
      [
        'a call takes effect once, however often its request arrives',
        60,
        clients.repeatedRequests(1),
      ],
      ['the calls of three clients are linearizable', 150, clients.repeatedRequests(3)],
      ['a very late request takes no effect', 2, long.longSession(1, 'request')],
      ['the server remembers many clients', 4, long.crowdAtPrimary(1)],
    ],
    3,
  ),
  ...step(
    4,
    [
      ['the backup continues where the primary stopped', 200, backups.lostPrimary],
      [
        'the primary serves calls once both servers have them',
        60,
        clients.sequentialCalls(undefined, [2]),
        backups.unreliableBackups([2]),
      ],
      ['very late messages take no effect', 2, long.longSession(2, 'request', 'peer')],
      ['the backup takes over many clients', 4, long.crowdAtPrimary(2, 1)],
    ],
    5,
  ),
  ...step(
    5,
    [
      ['calls finish while a minority of the servers is down', 20, backups.stoppedBackups],
      ['no write is acknowledged without a majority', 40, backups.primaryInMinority],
      ['calls are linearizable while backups lag or stop', 100, backups.unreliableBackups()],
      ['a backup that is far behind catches up', 2, long.crowdAtPrimary(3, 2)],
    ],
    5,
  ),
  ...step(6, [
    ['a healthy cluster elects a leader and keeps it', 10, elections.stableLeader],
    ['a candidate that loses follows the winner', 4, elections.contestedLeader],
    ['a lost leader is replaced', 20, elections.lostLeader],
    ['two candidates can’t both win a term', 120, elections.rivalCandidates],
    ['late and duplicated votes don’t count', 80, elections.duplicateVotes, elections.lateVotes],
    ['each term has at most one leader under random faults', 80, elections.electionsUnderFaults],
  ]),
  ...step(7, [
    ['every server applies every request, in the same order', 52, random.healthyCluster],
    ['a busy leader is not replaced', 4, random.busyLeader],
    ['replicas agree in runs that delay and repeat messages', 60, log.lateEntries, log.lateRequest],
    ['followers catch up after lost messages', 40, random.unreliableFollowers],
    ['a follower that is far behind catches up', 10, long.distantFollower],
    ['a very late request takes no effect', 2, long.longSession(3, 'request')],
    ['many clients can call at once', 4, long.crowdAtLeader],
  ]),
  ...step(8, [
    [
      'a server that lacks a committed entry can’t become the leader',
      60,
      log.laggingCandidate,
      log.longStaleLog,
    ],
    ['a new leader replaces conflicting entries', 100, log.conflictingEntries],
    ['a deposed leader can’t commit', 30, log.deposedLeader],
    [
      'a committed entry survives late and duplicated messages',
      100,
      log.lateEntries,
      log.lateAcknowledgments,
    ],
    ['acknowledgments from an earlier term don’t count', 40, log.reelectedLeader],
    ['a reelected leader relies on nothing from its earlier term', 100, secondTerm],
    ['a repair can be interrupted', 80, log.partialRepair, log.gapAfterConflict],
    ['a long uncommitted log is replaced', 6, long.longTail],
    ['a long conflict is repaired', 2, long.longConflict],
    ['a retry with a new leader takes effect once', 30, log.retryWithNewLeader],
    [
      'the server with the most recent log can be elected',
      20,
      log.onlyOneCanWin,
      log.shortestLogWins,
    ],
    ['calls are linearizable while leaders change', 100, random.randomLeaders, random.randomFaults],
  ]),
  ...step(9, [
    ['each term has at most one leader when a voter restarts', 120, elections.rivalCandidates],
    ['a deposed leader can’t commit after other servers restart', 30, log.deposedLeader],
    [
      'committed entries survive restarts',
      120,
      log.restartAfterCommit,
      log.restartAfterTruncation,
      log.conflictingEntries,
    ],
    ['a leader can restart and be reelected', 80, secondTerm],
    ['a restarted server can receive its old messages again', 40, repeatedPast],
    ['a long log survives restarts', 2, long.crowdAtLeader],
    ['a retry after a restart takes effect once', 30, log.retryWithNewLeader],
    [
      'calls are linearizable while servers restart',
      150,
      random.randomLeaders,
      random.randomFaults,
      elections.electionsUnderFaults,
    ],
  ]),
  ...step(10, [
    ['an entry of an earlier term is not committed by counting replicas', 20, log.figure8(false)],
    ['the commit rule holds when entries don’t fit in one message', 30, log.figure8(true)],
    ['a log can be overwritten repeatedly', 150, log.contestedLog],
    ['a conflict that spans many terms is repaired', 2, long.manyTerms],
    ['calls are linearizable with any number of leaders', 100, random.randomLeaders],
  ]),
  ...step(11, [
    [
      'a healthy cluster elects a leader and serves gets without saving',
      8,
      reads.readsWithoutSaves,
    ],
    ['a deposed leader serves no stale value', 100, reads.readFromOldLeader],
    ['a new leader serves no stale value', 40, reads.readFromNewLeader],
  ]),
];

const ELECTION_SCRIPTS = [
  elections.rivalCandidates,
  elections.duplicateVotes,
  elections.lateVotes,
  elections.randomElections,
];

const ONE_LEADER_SCRIPTS = [
  log.lateEntries,
  log.lateRequest,
  log.lateAcknowledgments,
  random.randomLeaders,
];

const LOG_SCRIPTS = [
  ...ONE_LEADER_SCRIPTS,
  log.laggingCandidate,
  log.longStaleLog,
  log.conflictingEntries,
  log.deposedLeader,
  log.retryWithNewLeader,
  log.onlyOneCanWin,
  log.shortestLogWins,
  log.reelectedLeader,
  log.restartAfterCommit,
  log.restartAfterTruncation,
  log.figure8(false),
  log.partialRepair,
  log.contestedLog,
  log.gapAfterConflict,
  secondTerm,
  repeatedPast,
  reads.readFromOldLeader,
  reads.readFromNewLeader,
];

/** Each script is run with `seeds` combinations of variations. */
function combinations(title: string, seeds: number, scripts: readonly Directed[]): Row {
  return [title, seeds * scripts.length, ...scripts.map(combined)];
}

/** Each script is run with `seeds` seeds, and each of those runs is forked. */
function forks(title: string, seeds: number, scripts: readonly Directed[]): Row {
  return [title, seeds * scripts.length, ...scripts.map(withCrashForks)];
}

/** Moves scripts to clusters that are even, or whose majority exceeds three. */
const resized = (scripts: readonly Directed[]): Directed[] =>
  scripts.map((script) => ({ ...script, sizes: [4, 7, 6] }));

/** The cases that are generated from the scripts. */
const GENERATED: readonly Check[] = [
  ...step(6, [combinations('elections survive combined faults', 128, ELECTION_SCRIPTS)]),
  ...step(6, [combinations('elections work in larger clusters', 24, resized(ELECTION_SCRIPTS))]),
  ...step(7, [combinations('replication survives combined faults', 64, ONE_LEADER_SCRIPTS)], 7),
  ...step(7, [combinations('larger clusters replicate', 12, resized(ONE_LEADER_SCRIPTS))], 7),
  ...step(8, [combinations('leader changes survive combined faults', 32, LOG_SCRIPTS)]),
  ...step(8, [combinations('leader changes work in larger clusters', 6, resized(LOG_SCRIPTS))]),
  ...step(9, [
    forks('votes survive a crash after any message', 14, ELECTION_SCRIPTS),
    forks(
      'entries survive a crash after any message',
      2,
      LOG_SCRIPTS.filter(({ sizes }) => sizes.includes(3)),
    ),
    combinations('elections survive restarts combined with other faults', 128, ELECTION_SCRIPTS),
    combinations('entries survive restarts combined with other faults', 48, LOG_SCRIPTS),
  ]),
  ...step(10, [combinations('large entries survive combined faults', 32, [log.figure8(true)])]),
];

/** Returns a step's own cases, then those of the earlier steps, and then the generated ones. */
export function checksOf(number: number): Check[] {
  const isCurrent = ({ since, until = number }: Check) => since <= number && number <= until;
  return [
    ...CHECKS.filter(({ since }) => since === number),
    ...CHECKS.filter(({ since }) => since < number),
    ...GENERATED,
  ].filter(isCurrent);
}
