// The typical bugs in ticks.ts.

import { after, type BugEdits, before, type Edit, remove, replace } from './bugs.ts';

const SAVE = 'r.node.save({ term: r.term, vote: r.vote, log: r.log });';
const COMPARE_LOGS =
  'm.lastTerm === lastTerm ? m.lastIndex >= r.log.length : m.lastTerm > lastTerm';
const CHECK = 'termAt(r, m.prevIndex) === m.prevTerm';
const SKIP_MATCHING = 'if (termAt(r, index) === entry.term) continue;';
const COMMIT_QUORUM = "r.quorum, 'match'";
const READ = 'node.reply(request, execute(service.values, request.call))';

const acceptsStale = (type: string): Edit[] =>
  after('if (m.term < r.term', `&& m.type !== '${type}'`);

/** Bypasses the outbox for one type of message. */
const sendsAtOnce = (type: string): Edit[] =>
  before('r.outbox.push(', `if (body.type === '${type}') r.node.send(to, { ...body, term }); else`);

export const TICKS_BUGS: BugEdits = {
  'votes twice in a term': replace('r.vote === 0 || r.vote === from', 'true'),
  'keeps its vote in a later term': replace('(r, m.term, 0)', '(r, m.term, r.vote)'),
  'does not record its vote for itself': replace('(r, term, r.node.id)', '(r, term, 0)'),
  'clears its vote on a heartbeat': after('r.leader = from;', 'r.vote = 0;'),
  'counts a duplicate vote': remove('if (!r.votes.includes(from)) '),
  'counts a late vote from an earlier term': acceptsStale('voteGranted'),
  'keeps the votes of its previous election': replace(
    'r.votes = [r.node.id];',
    "if (role === 'follower') r.votes = [r.node.id];",
  ),
  'wins without a majority': after('r.votes.length < r.quorum', '- 1'),
  'accepts entries from an earlier term': acceptsStale('append'),
  'keeps its role in a later term': replace(
    "setTermAndVote(r, m.term, 0);\n    become(r, 'follower');",
    'setTermAndVote(r, m.term, 0);',
  ),

  'does not save the term': replace('{ term: r.term, vote', '{ term: 0, vote'),
  'does not save the vote': replace('vote: r.vote', 'vote: 0'),
  'does not save the log': replace('log: r.log', 'log: []'),
  'does not save after voting': replace('setTermAndVote(r, r.term, from);', 'r.vote = from;'),
  'does not save entries as a leader': replace(
    'appendEntry(r, { term: r.term, request });',
    'r.log.push({ term: r.term, request });',
  ),
  'does not save entries as a follower': replace('appendEntry(r, entry);', 'r.log.push(entry);'),
  'saves entries only if the log grows': [
    ['r.log.push(entry);\n  r.isDirty = true;', 'r.log.push(entry);'],
    ...after('if (r.isDirty', '|| r.log.length > (r.savedLength ?? 0)'),
    ...after(SAVE, 'r.savedLength = r.log.length;'),
  ],
  'grants a vote before saving it': sendsAtOnce('voteGranted'),
  'acknowledges entries before saving them': sendsAtOnce('appendAccepted'),

  'has no election restriction': remove('if (!isUpToDate) return;'),
  'compares only log lengths': replace(COMPARE_LOGS, 'm.lastIndex >= r.log.length'),
  'compares only last terms': replace(COMPARE_LOGS, 'm.lastTerm >= lastTerm'),
  'accepts a later term or a longer log': replace(
    COMPARE_LOGS,
    'm.lastTerm > lastTerm || m.lastIndex >= r.log.length',
  ),
  'requires a later term and a longer log': replace(
    COMPARE_LOGS,
    'm.lastTerm >= lastTerm && m.lastIndex >= r.log.length',
  ),

  'does not check the previous term': replace(CHECK, 'm.prevIndex <= r.log.length'),
  'does not check empty appends': before(CHECK, 'm.entries.length === 0 ||'),
  'always truncates': remove(SKIP_MATCHING),
  'never truncates': replace(SKIP_MATCHING, 'if (index <= r.log.length) continue;'),
  'appends duplicate entries': replace(
    `${SKIP_MATCHING}\n    r.log.splice(index - 1);`,
    'if (termAt(r, index) !== entry.term) r.log.splice(index - 1);',
  ),
  'takes the match index from its own log': replace(
    'progress.match = m.index;',
    'progress.match = r.log.length;',
  ),
  'keeps match indexes from an earlier term': replace(
    '{ match: 0,',
    '{ match: r.progress.get(peer)?.match ?? 0,',
  ),
  'counts an acknowledgment from an earlier term': acceptsStale('appendAccepted'),

  'commits without a majority': replace(COMMIT_QUORUM, "2, 'match'"),
  'commits before replicating': before('return r.log.length;', 'r.commit = r.log.length;'),
  'commits entries of earlier terms by counting': remove(' && termAt(r, index) === r.term'),
  'commits unchecked entries as a follower': replace('Math.min(match, r.commit)', 'r.commit'),
  'commits on a rejected append': after(
    'r.leader = from;',
    'r.commit = Math.max(r.commit, Math.min(m.commit, r.log.length));',
  ),

  'does not deduplicate': remove('sessions.set(client, { seq, result });'),
  'deduplicates only the latest request': replace('seq <= session.seq', 'seq === session.seq'),
  'deduplicates only its own requests': before(
    'const proposed =',
    "if (r.role !== 'leader') service.sessions.clear();",
  ),
  'deduplicates without the client ID': [
    ['sessions.get(client)', 'sessions.get(0)'],
    ['sessions.set(client,', 'sessions.set(0,'],
  ],
  'forgets the result of a duplicate': replace('return session.result;', 'return false;'),
  'replies by log index after a leader change': replace(
    'if (isSame) r.node.reply(proposed, result);',
    "if (request) r.node.reply(proposed, proposed.call.kind === 'put' ? undefined : !!result);",
  ),

  'reads without confirming leadership': replace('seq <= confirmed', 'true'),
  'reads as a follower': before(
    "if (r.role !== 'leader') node.refuse(request);",
    `if (r.role === 'follower' && request.call.kind === 'get') ${READ}; else`,
  ),
  'reads before it knows the commit index': remove(
    'if (termAt(r, r.commit) !== r.term) return [];',
  ),
  'confirms a read with earlier heartbeats': replace(
    'Math.max(progress.readSeq, m.readSeq)',
    'r.readSeq',
  ),
  'confirms a read without a majority': replace("r.quorum, 'readSeq'", "2, 'readSeq'"),

  'sends no periodic heartbeats': remove(
    'if (r.elapsedTicks >= HEARTBEAT_TICKS) broadcastHeartbeat(r);',
  ),
  'ignores heartbeats for the election timer': replace(
    'r.leader = from;\n  r.elapsedTicks = 0;',
    'r.leader = from;',
  ),
  'does not retry a failed election': after(
    'r.elapsedTicks >= r.timeoutTicks',
    "&& r.role === 'follower'",
  ),
  'has a fixed election timeout': replace(
    'r.node.random(ELECTION_TICKS, 2 * ELECTION_TICKS)',
    'ELECTION_TICKS',
  ),
  'does not backtrack': replace('if (isStale || m.prevIndex <= progress.match) return;', 'return;'),
  'waits for every follower': replace(COMMIT_QUORUM, "r.progress.size + 1, 'match'"),
  'appends no no-op entry': remove('appendEntry(r, { term: r.term });'),
};
