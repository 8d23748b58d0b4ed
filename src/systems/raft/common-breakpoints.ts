// The code behind the events of Raft and of its clients.

import { type Breakpoints, duration, labeled, plain, server } from '../../kit/play/breakpoint.ts';

const CANDIDATE = 'engine/raft/candidate.ts';
const CLIENT = 'engine/teaching/raft-kv/client.ts';
const CORE = 'engine/raft/core.ts';
const FOLLOWER = 'engine/raft/follower.ts';
const LEADER = 'engine/raft/leader.ts';
const MEMBERSHIP = 'engine/raft/membership.ts';
const READS = 'engine/raft/read-index.ts';

const MEMBERS = 'core.configurations.current.voters.map((id) => leadership.progressOf(id))';
const CALL = plain(
  'call',
  `call.voters ? 'configure voters ' + call.voters.map((id) => String.fromCharCode(64 + id)).join(', ')
    : [call.call, call.key, call.value && '=', call.value].join(' ').trim()`,
);
const CAMPAIGN = {
  path: CANDIDATE,
  symbol: 'campaign',
  line: 'of otherVoters(core)',
  isNext: true,
  values: [
    'reason',
    plain('message', "'vote request for term ' + message.term"),
    server('otherVoters(core)'),
  ],
};

export const ELECTED = {
  path: CANDIDATE,
  symbol: 'countVote',
  line: 'becomeLeader(core)',
  values: [
    server('votes received', '[...core.ballot.keys()].filter((id) => core.ballot.get(id))'),
    labeled('voters', 'core.configurations.current.voters.length'),
    'result',
  ],
};

/** A response that waits for the disk. */
export const HELD = { path: CORE, symbol: 'Core.send', line: 'this.held.add(', isNext: true };

/** Shows the last index that each of the servers is known to have stored: [A: 2, B: 1]. */
export const matchIndexes = (label: string, progresses: string) =>
  plain(
    label,
    `${progresses}.map((one) => String.fromCharCode(64 + one.id) + ': ' + one.matchIndex)`,
  );

export default {
  'raft.start': {
    path: CORE,
    symbol: 'Core.constructor',
    line: 'this.log = new RaftLog(',
    note: 'The server rebuilds its state from the term, vote and log that it has read from its disk.',
    values: ['recovered.term', server('recovered.vote'), 'recovered.entries.length'],
  },
  'raft.role': [
    {
      ...CAMPAIGN,
      for: { role: 'candidate', reason: 'majority' },
      note: 'The election timer has expired, and a majority has said that it would vote (pre-vote).',
      values: CAMPAIGN.values.slice(1),
    },
    { ...CAMPAIGN, for: { role: 'candidate' } },
    {
      for: { role: 'pre-candidate' },
      path: CANDIDATE,
      symbol: 'startPreVote',
      line: 'of otherVoters(core)',
      isNext: true,
      values: ['message.term', 'lastIndex', 'lastTerm'],
    },
    { ...ELECTED, for: { role: 'leader' } },
    {
      for: { reason: 'higher term' },
      path: CORE,
      symbol: 'Core.becomeFollower',
      line: 'this.setRole(',
      values: [labeled('role until now', 'this.role'), 'reason', 'term'],
    },
    {
      for: { reason: 'lost quorum' },
      path: LEADER,
      symbol: 'onHeartbeat',
      line: "'lost quorum'",
      values: [
        duration('time without a quorum', 'core.nowTicks - leadership.quorum(lastContactOf)'),
        duration('timeout', 'core.settings.electionTicksMax'),
      ],
    },
    {
      for: { reason: 'disk hangs' },
      path: LEADER,
      symbol: 'onHeartbeat',
      line: "'disk hangs'",
      values: ['core.persistence.persistedIndex', 'core.commitIndex'],
    },
    {
      for: { reason: 'removed' },
      path: MEMBERSHIP,
      symbol: 'completeChange',
      line: 'stepDown(',
      values: [server('core.id'), server('current.voters')],
    },
  ],
  'split vote': {
    ...CAMPAIGN,
    note: 'No candidate won a majority in the previous term, so no heartbeat has reset this timer.',
    values: CAMPAIGN.values.slice(1),
  },
  'raft.vote': {
    path: CANDIDATE,
    symbol: 'decideVote',
    values: [server('from'), 'message.term', server('core.vote')],
  },
  'heard from leader': {
    path: CANDIDATE,
    symbol: 'hasActiveLeader',
    values: [server('core.leader'), 'return'],
  },
  'log is behind': {
    path: CANDIDATE,
    symbol: 'decideVote',
    values: [
      plain('candidate’s last entry', "message.lastIndex + ' of term ' + message.lastTerm"),
      plain('own last entry', "core.log.lastIndex + ' of term ' + core.log.lastTerm"),
    ],
  },
  'raft.reject': {
    path: FOLLOWER,
    symbol: 'rejectAppend',
    line: 'const conflictIndex',
    values: ['previousIndex', 'previousTerm', labeled('last entry that may match', 'matched')],
  },
  'raft.append': {
    path: 'engine/raft/replicate.ts',
    symbol: 'appendEntry',
    line: 'core.append(',
    note: 'The leader appends to its own log first. The entry is uncommitted until a majority has it.',
    values: ['entry.index', labeled('last committed entry', 'core.commitIndex')],
  },
  'raft.truncate': {
    path: FOLLOWER,
    symbol: 'reconcileLog',
    line: 'core.truncate(',
    note: 'The leader has a different entry at this index, so the follower cuts its log before it.',
    values: [
      'conflict.index',
      labeled('term of the leader’s entry', 'conflict.term'),
      labeled('term of its own entry', 'core.log.termAt(conflict.index)'),
    ],
  },
  'raft.commit': {
    path: LEADER,
    symbol: 'advanceCommit',
    line: 'core.commitTo(index)',
    values: [
      matchIndexes('last entry confirmed', MEMBERS),
      labeled('index (on a majority)', 'index'),
      labeled('committed until now', 'core.commitIndex'),
    ],
  },
  'raft.amnesia': {
    path: LEADER,
    symbol: 'detectLogLoss',
    line: 'core.send(',
    isNext: true,
    values: [server('id'), 'refusal.index', 'matchIndex'],
  },
  'raft.configuration': {
    path: MEMBERSHIP,
    symbol: 'appendConfiguration',
    values: ['voters', 'outgoing', 'learners'].map((set) => server(`configuration.${set}`)),
  },
  'raft.absent': {
    path: MEMBERSHIP,
    symbol: 'missingVoters',
    values: [server('voters'), server('return')],
  },
  'raft.transfer': {
    path: MEMBERSHIP,
    symbol: 'handOver',
    line: 'core.send(',
    note: 'The leader tells the voter with the most complete log to start an election at once.',
    isNext: true,
    values: [server('successor.id'), matchIndexes('last entry confirmed', 'successors')],
  },
  'raft.compact': {
    path: CORE,
    symbol: 'onCompact',
    line: 'core.compactLog(',
    values: [
      labeled('last entry in the snapshot', 'core.snapshot.index'),
      labeled('start (last entry to discard)', 'start'),
    ],
  },
  'raft.snapshot.install': {
    path: FOLLOWER,
    symbol: 'install',
    isNext: true,
    values: [
      labeled('last entry in the snapshot', 'meta.index'),
      labeled('last entry in the log', 'core.log.lastIndex'),
    ],
  },
  'raft.read': [
    {
      for: { lease: true },
      path: READS,
      symbol: 'hasLease',
      values: [
        duration('age of the lease', 'core.nowTicks - leadership.reads.leaseStartTicks'),
        duration('leaseTicks'),
        'return',
      ],
    },
    {
      path: READS,
      symbol: 'confirmRounds',
      line: 'answer(',
      values: [
        server(
          'confirmed by',
          `${MEMBERS}.filter((one) => one.round >= round).map((one) => one.id)`,
        ),
        'index',
      ],
    },
  ],
  'client.invoke': {
    path: CLIENT,
    symbol: 'Client.#begin',
    line: 'this.#current = {',
    values: [CALL, 'request'],
  },
  'client.send': {
    path: CLIENT,
    symbol: 'Client.#send',
    line: 'this.#outbox.send(',
    isNext: true,
    values: [CALL, server('to'), 'attempt'],
  },
  'client.return': [
    {
      for: { outcome: 'unknown' },
      path: CLIENT,
      symbol: 'Client.#advance',
      line: "'unknown'",
      values: ['current.attempts', duration('timeout', 'this.#options.giveUpTicks')],
    },
    {
      path: CLIENT,
      symbol: 'Client.#onMessage',
      line: 'this.#return(',
      values: [server('from'), 'message.outcome', plain('message.value')],
    },
  ],
  'put acknowledged': {
    path: 'engine/teaching/raft-kv/request-handler.ts',
    symbol: 'ClientRequestHandler.applied',
    line: 'this.#reply(',
    note: 'The leader responds once the entry is committed, which takes only a majority of the disks.',
    values: [
      'entry.index',
      labeled('last committed entry', 'raft.status().commitIndex'),
      'answer.outcome',
    ],
  },
} satisfies Breakpoints;
