// The typical bugs in the workshop's solution to the last step.

import { after, type BugEdits, before, type Edit, remove, replace } from './bugs.ts';

const SAVE_VOTE = 'this.votedFor = from;\n      this.persist();';
const SAVE_ENTRIES = 'this.log.push(...entries.slice(firstNew));\n    this.persist();';
const COMPARE_TERMS = 'if (lastLogTerm !== ownLastTerm) return lastLogTerm > ownLastTerm;';
const COMPARE_LENGTHS = 'return lastLogIndex >= this.log.length;';
const CHECK = 'this.termAt(prevLogIndex) === prevLogTerm';
const NOTHING_NEW = 'if (firstNew === -1) return;';
const TRUNCATE = 'this.log.length = prevLogIndex + firstNew;';
const MATCHED = 'this.reachedByMajority(this.log.length, this.matchIndex)';
const PROPOSE = 'else this.append({ term: this.currentTerm, request });';
const READ = 'this.node.reply(request, this.store.execute(request.call))';

const acceptsStale = (type: string): Edit[] =>
  after('if (message.term < this.currentTerm', `&& message.type !== '${type}'`);

const answersStale = (fields: string): Edit[] =>
  before(
    'if (message.term < this.currentTerm) return;',
    `if (message.term < this.currentTerm && message.type === 'AppendEntries')
      this.node.send(from, { type: 'AppendEntriesResponse', term: this.currentTerm, ${fields} });`,
  );

export const REFERENCE_BUGS: BugEdits = {
  'votes twice in a term': replace('this.votedFor === null || this.votedFor === from', 'true'),
  'keeps its vote in a later term': remove('this.votedFor = null;'),
  'does not record its vote for itself': replace('votedFor = this.node.id', 'votedFor = null'),
  'clears its vote on a heartbeat': before('const { prevLogIndex,', 'this.votedFor = null;'),
  'counts a duplicate vote': replace('this.votes.add(from)', 'this.votes.add(-this.votes.size)'),
  'counts a late vote from an earlier term': acceptsStale('RequestVoteResponse'),
  'keeps the votes of its previous election': replace(
    'this.votes = new Set([this.node.id])',
    'this.votes.add(this.node.id)',
  ),
  'wins without a majority': after('this.votes.size >= this.majority()', '- 1'),
  'accepts entries from an earlier term': acceptsStale('AppendEntries'),
  'keeps its role in a later term': replace(
    "this.role = 'follower';\n    this.currentTerm = term;",
    'this.currentTerm = term;',
  ),
  'keeps sending heartbeats in a later term': remove("this.node.cancel('heartbeat');"),
  'ignores the winner as a candidate': before(
    '// The sender has won',
    "if (this.role === 'candidate') return;",
  ),
  'compares terms as strings': replace(
    'message.term < this.currentTerm',
    'String(message.term) < String(this.currentTerm)',
  ),

  'does not save as a candidate': replace('this.node.id;\n    this.persist();', 'this.node.id;'),
  'leads the same term again after a restart': remove("this.role !== 'candidate' || "),
  'does not save its no-op entry': replace(
    'this.log.push(entry);\n    this.persist();',
    'this.log.push(entry); if (entry.request) this.persist();',
  ),
  'saves entries only if the length changes': [
    ...before(TRUNCATE, 'const { length } = this.log;'),
    [SAVE_ENTRIES, SAVE_ENTRIES.replace('this.persist', 'if (this.log.length !== length) $&')],
  ],
  'does not save the term': replace('currentTerm: this.currentTerm', 'currentTerm: 0'),
  'does not save the vote': replace('votedFor: this.votedFor', 'votedFor: null'),
  'does not save the log': replace('log: this.log }', 'log: [] }'),
  'does not save after voting': replace(SAVE_VOTE, 'this.votedFor = from;'),
  'does not save entries as a leader': replace(
    'this.log.push(entry);\n    this.persist();',
    'this.log.push(entry);',
  ),
  'does not save entries as a follower': replace(
    SAVE_ENTRIES,
    'this.log.push(...entries.slice(firstNew));',
  ),
  'saves entries only if the log grows': [
    ...before(TRUNCATE, 'const { length } = this.log;'),
    [SAVE_ENTRIES, SAVE_ENTRIES.replace('this.persist', 'if (this.log.length > length) $&')],
  ],
  'grants a vote before saving it': [
    [SAVE_VOTE, 'this.votedFor = from;'],
    ...after('term: this.currentTerm, granted });', 'if (granted) this.persist();'),
  ],
  'acknowledges entries before saving them': [
    [SAVE_ENTRIES, 'this.log.push(...entries.slice(firstNew));'],
    ...after('round: message.round,\n    });', 'if (success && entries.length) this.persist();'),
  ],

  'has no election restriction': remove(' && this.isUpToDate(message)'),
  'compares only log lengths': remove(COMPARE_TERMS),
  'compares only last terms': replace(COMPARE_LENGTHS, 'return true;'),
  'accepts a later term or a longer log': replace(
    COMPARE_TERMS,
    'if (lastLogTerm > ownLastTerm) return true;',
  ),
  'requires a later term and a longer log': replace(
    COMPARE_TERMS,
    'if (lastLogTerm < ownLastTerm) return false;',
  ),

  'does not check the previous term': replace(CHECK, 'prevLogIndex <= this.log.length'),
  'always truncates': replace(
    NOTHING_NEW,
    `if (firstNew === -1 && this.log.length > prevLogIndex + entries.length) {
      this.log.length = prevLogIndex + entries.length;
      this.persist();
    }
    ${NOTHING_NEW}`,
  ),
  'never truncates': [
    [TRUNCATE, ''],
    ['entries.slice(firstNew)', 'entries.slice(this.log.length - prevLogIndex)'],
  ],
  'appends duplicate entries': replace(
    NOTHING_NEW,
    'if (firstNew === -1) return void this.log.push(...entries);',
  ),
  'takes the match index from its own log': replace(
    'this.onAccepted(from, message.index)',
    'this.onAccepted(from, this.log.length)',
  ),
  'acknowledges its whole log': replace(
    'success,\n      index,',
    'success,\n      index: success ? this.log.length : index,',
  ),
  'keeps match indexes from an earlier term': remove('this.matchIndex.clear();'),
  'counts an acknowledgment from an earlier term': acceptsStale('AppendEntriesResponse'),
  'acknowledges entries from an earlier term': answersStale(
    'success: true, index: message.prevLogIndex + message.entries.length, round: 0',
  ),
  'lowers its commit index': after(
    'this.commitUpTo(Math.min(leaderCommit, index));',
    'this.commitIndex = Math.min(leaderCommit, index);',
  ),

  'sorts indexes as strings': replace('.sort((a, b) => b - a)', '.sort().reverse()'),
  'commits without a majority': replace(MATCHED, 'Math.max(...this.matchIndex.values())'),
  'commits before replicating': after(
    PROPOSE,
    "if (this.role === 'leader') this.commitUpTo(this.log.length);",
  ),
  'commits entries of earlier terms by counting': remove(
    'if (this.termAt(index) !== this.currentTerm) return;',
  ),
  'commits unchecked entries as a follower': replace(
    'Math.min(leaderCommit, index)',
    'Math.min(leaderCommit, this.log.length)',
  ),
  'commits on a rejected append': before(
    'if (success) {',
    'if (!success) this.commitUpTo(leaderCommit);',
  ),

  'treats an empty string as null': replace('get(call.key) ?? null', 'get(call.key) || null'),
  'keeps values in a plain object': [
    ['new Map<string, string>()', '{}'],
    ['this.values.get(call.key)', 'this.values[call.key]'],
    ['this.values.set(call.key, call.value)', 'this.values[call.key] = call.value'],
  ],
  'does not deduplicate': remove('this.sessions.set(client, { seq, result });'),
  'deduplicates only the latest request': remove(
    'if (latest && seq < latest.seq) return undefined;',
  ),
  'deduplicates only its own requests': after(
    'const result = this.store.apply(request);',
    "if (this.role !== 'leader') this.store.sessions.clear();",
  ),
  'deduplicates without the client ID': [
    ['sessions.get(client)', 'sessions.get(0)'],
    ['sessions.set(client,', 'sessions.set(0,'],
  ],
  'forgets the result of a duplicate': replace('return latest.result;', 'return false;'),
  'replies by log index after a leader change': [
    ...after('store = new Store();', 'waiting = new Map();'),
    [PROPOSE, `else { this.waiting.set(this.log.length + 1, request); ${PROPOSE.slice(5)} }`],
    [
      "if (this.role === 'leader') this.node.reply(request, result);",
      `const waiter = this.waiting.get(this.commitIndex);
      if (waiter) this.node.reply(waiter, waiter.call.kind === 'put' ? undefined : !!result);`,
    ],
  ],

  'reads without confirming leadership': replace(
    'this.startRead(request);',
    `this.termAt(this.commitIndex) === this.currentTerm ? ${READ} : this.startRead(request);`,
  ),
  'returns null for an empty string': after('this.store.execute(request.call)', '|| null'),
  'echoes the round of an earlier term': answersStale(
    'success: false, index: this.log.length, round: message.round',
  ),
  'restarts its rounds but keeps their acknowledgments': replace(
    'this.ackedRound.clear();',
    'this.round = 0;',
  ),
  'counts a round from an earlier term': before(
    'if (message.term < this.currentTerm) return;',
    `if (message.type === 'AppendEntriesResponse')
      this.ackedRound.set(from, Math.max(this.ackedRound.get(from) ?? 0, message.round));`,
  ),
  'reads as a follower': before(
    "if (this.role !== 'leader') this.node.refuse(request);",
    `if (this.role === 'follower' && request.call.kind === 'get') ${READ}; else`,
  ),
  'reads before it knows the commit index': remove(
    'if (this.termAt(this.commitIndex) !== this.currentTerm) return;',
  ),
  'confirms a read with earlier heartbeats': after('{ request, round: this.round', '- 1'),
  'confirms a read without a majority': replace(
    'this.reachedByMajority(this.round, this.ackedRound)',
    'Math.max(...this.ackedRound.values())',
  ),

  'sends no periodic heartbeats': remove("this.node.timer('heartbeat', HEARTBEAT_MS);"),
  'ignores heartbeats for the election timer': replace(
    "this.role = 'follower';\n    this.resetElectionTimer();",
    "this.role = 'follower';",
  ),
  'does not retry a failed election': replace(
    'new Set([this.node.id]);\n    this.resetElectionTimer();',
    'new Set([this.node.id]);',
  ),
  'has no election timer after leading': replace(
    "this.node.cancel('heartbeat');\n      this.resetElectionTimer();",
    "this.node.cancel('heartbeat');",
  ),
  'has a fixed election timeout': replace(
    'this.node.random(ELECTION_MS_MIN, ELECTION_MS_MAX)',
    'ELECTION_MS_MIN',
  ),
  'does not backtrack': remove('else this.onRejected(from, message.index);'),
  'waits for every follower': replace(
    MATCHED,
    'Math.min(...this.node.peers.map((peer) => this.matchIndex.get(peer) ?? 0))',
  ),
  'appends no no-op entry': replace(
    'this.append({ term: this.currentTerm });',
    'this.broadcast();',
  ),
};
