// Solutions that are correct only up to some size: of the cluster, of a message, of the log, or of
// the number of keys, clients or terms.

import { after, before, type Edit, replace } from './bugs.ts';

/** `steps` lists the steps whose solutions get the edits, and must then fail. */
export type SizeBug = readonly [name: string, steps: readonly number[], edits: readonly Edit[]];

const MAJORITY = 'Math.floor((this.node.peers.length + 1) / 2) + 1';
const ELECTED = 'this.votes.size >= this.majority()';
const QUORUM_INDEX = '[this.majority() - 1]';
const SET_VALUE = 'this.values.set(call.key, call.value);';
const SET_SESSION = 'this.sessions.set(client, { seq, result });';
const RETRY = "this.node.timer('retry', RETRY_MS);";
const APPENDED = 'entries.slice(this.log.length - prevLogIndex)';
const COMMITTED = 'this.log.slice(this.commitIndex, index)';
const CHECK = 'this.termAt(prevLogIndex) === prevLogTerm';
const CONFIRMED = 'this.reachedByMajority(this.round, this.ackedRound)';
const READ = 'this.node.reply(request, this.store.execute(request.call))';

const evict = (map: string, size: number): string =>
  `if (${map}.size > ${size}) ${map}.delete(${map}.keys().next().value);`;

/** Bugs with a limit, each of which is tried with a small and a large one. */
const withLimit = (n: number): SizeBug[] => [
  [`keeps ${n} keys`, [1, 4, 7], after(SET_VALUE, evict('this.values', n))],
  [`keeps ${n} characters of a value`, [1], after('call.key, call.value', `.slice(0, ${n})`)],
  [
    `keeps ${n} characters of a key`,
    [1],
    [...after('get(call.key', `.slice(0, ${n})`), ...after('set(call.key', `.slice(0, ${n})`)],
  ],
  [
    `compares ${n} characters of a value`,
    [1],
    replace(
      'current !== call.expected',
      `current?.slice(0, ${n}) !== call.expected?.slice(0, ${n})`,
    ),
  ],
  [
    `retries a call ${n} times`,
    [2],
    [...after('this.seq++;', 'this.tries = 0;'), ...before(RETRY, `if (++this.tries < ${n})`)],
  ],
  [
    `recognizes the responses to its last ${n} calls`,
    [2],
    replace('seq !== this.seq', `(seq < this.seq && seq >= this.seq - ${n})`),
  ],
  [`numbers its calls modulo ${n}`, [3], replace('this.seq++', `this.seq = (this.seq % ${n}) + 1`)],
  [`keeps ${n} sessions`, [3, 4, 7], after(SET_SESSION, evict('this.sessions', n))],
  [
    `recognizes a client's last ${n} requests`,
    [3, 4, 7],
    after('seq < latest.seq', `&& seq >= latest.seq - ${n}`),
  ],
  [`stores ${n} entries of a message`, [4], after(APPENDED, `.slice(0, ${n})`)],
  [
    `applies the last ${n} entries of a commit`,
    [7],
    before(
      'commitUpTo(index: number): void {',
      `commitUpTo(index) {
      this.commitIndex = Math.max(this.commitIndex, index - ${n});
      this.applyUpTo(index);
    }`,
    ).concat(replace('commitUpTo(index: number)', 'applyUpTo(index: number)')),
  ],
  [
    `resends its last ${n} entries`,
    [5, 7],
    replace(
      'prevLogIndex = this.matchIndex.get(peer) ?? 0',
      `prevLogIndex = Math.max(this.matchIndex.get(peer) ?? 0, this.log.length - ${n})`,
    ).concat(before('// A duplicate or late', 'if (prevLogIndex > this.log.length) return;')),
  ],
  [
    `sends no entries to a follower that is ${n} behind`,
    [5, 7],
    before('this.log.slice(prevLogIndex)', `this.commitIndex - prevLogIndex > ${n} ? [] :`),
  ],
  [
    `campaigns ${n} times in a row`,
    [6],
    [
      ...after(
        'startElection(): void {',
        `if ((this.tries = (this.tries ?? 0) + 1) > ${n}) return;`,
      ),
      ...before('// The sender has won', 'this.tries = 0;'),
    ],
  ],
  [
    `counts terms up to ${n}`,
    [6],
    replace('this.currentTerm++', `this.currentTerm = Math.min(this.currentTerm + 1, ${n})`),
  ],
  [
    `checks the terms of its last ${n} entries`,
    [8],
    after(CHECK, `|| prevLogIndex < this.log.length - ${n}`),
  ],
  [`saves its last ${n} entries`, [9], replace('log: this.log }', `log: this.log.slice(-${n}) }`)],
  [
    `saves the vote of its first ${n} lives`,
    [9],
    [
      [
        'votedFor: this.votedFor',
        `life: this.life, votedFor: this.life > ${n} ? null : this.votedFor`,
      ],
      ...before('if (node.saved) {', 'this.life = (node.saved?.life ?? 0) + 1;'),
    ],
  ],
  [
    `serves the oldest of more than ${n} pending reads`,
    [11],
    after(
      'this.pendingReads.push({ request, round: this.round });',
      `if (this.pendingReads.length > ${n}) { const { request } = this.pendingReads.shift(); ${READ}; }`,
    ),
  ],
];

export const SIZE_BUGS: readonly SizeBug[] = [
  ...withLimit(16),
  ...withLimit(100),

  // The size of the cluster
  ['needs two servers', [5, 6], replace(MAJORITY, '2')],
  ['needs at most three servers', [5, 6], replace(MAJORITY, `Math.min(${MAJORITY}, 3)`)],
  [
    'rounds half of the cluster up',
    [5, 6],
    replace(MAJORITY, 'Math.max(Math.ceil((this.node.peers.length + 1) / 2), 2)'),
  ],
  [
    'waits for too many votes in an even cluster',
    [6],
    replace(
      ELECTED,
      'this.votes.size > Math.ceil(this.node.peers.length / 2) + (this.node.peers.length % 2)',
    ),
  ],
  ['commits the median index', [7], replace(QUORUM_INDEX, '[this.node.peers.length >> 1]')],
  [
    'replicates to four peers',
    [5, 7],
    replace(
      'this.node.peers) this.sendAppendEntries',
      'this.node.peers.slice(0, 4)) this.sendAppendEntries',
    ),
  ],
  [
    'confirms a read with half of the cluster',
    [11],
    replace(
      CONFIRMED,
      '[...this.ackedRound.values()].sort((a, b) => b - a)[(this.node.peers.length >> 1) - 1] ?? 0',
    ),
  ],

  // Numbers compared as text
  [
    'compares sequence numbers as text',
    [3],
    replace('seq < latest.seq', 'String(seq) < String(latest.seq)'),
  ],
  [
    'compares acknowledgments as text',
    [4],
    replace(
      'message.index <= (this.matchIndex.get(from) ?? 0)',
      'String(message.index) <= String(this.matchIndex.get(from) ?? 0)',
    ),
  ],
  [
    'compares last terms as text',
    [8],
    replace('lastLogTerm > ownLastTerm', 'String(lastLogTerm) > String(ownLastTerm)'),
  ],
  [
    'compares log lengths as text',
    [8],
    replace('lastLogIndex >= this.log.length', 'String(lastLogIndex) >= String(this.log.length)'),
  ],
  [
    'compares rounds as text',
    [11],
    replace('round <= confirmed', 'String(round) <= String(confirmed)'),
  ],

  // One element of several
  ['stores the first entry of a message', [4], after(APPENDED, '.slice(0, 1)')],
  ['applies the entries of a commit backward', [4, 7], after(COMMITTED, '.reverse()')],
  [
    'looks for a conflict in the first entry of a message',
    [8],
    replace(
      'term !== this.termAt(prevLogIndex + 1 + i)',
      'i === 0 ? term !== this.termAt(prevLogIndex + 1) : prevLogIndex + i >= this.log.length',
    ),
  ],
  [
    'backtracks through four terms',
    [10],
    [
      ...after('this.matchIndex.clear();', 'this.rejections = {};'),
      ...before(
        'this.nextIndex.set(peer, nextIndex);',
        'if ((this.rejections[peer] = (this.rejections[peer] ?? 0) + 1) > 5) return;',
      ),
    ],
  ],
  [
    'confirms all pending reads with the first',
    [11],
    before(
      'const ready =',
      'for (const read of this.pendingReads) read.round = this.pendingReads[0].round;',
    ),
  ],
  [
    'answers all ready reads with the first value',
    [11],
    replace('execute(request.call));\n  }', 'execute(ready[0].request.call));\n  }'),
  ],
];
