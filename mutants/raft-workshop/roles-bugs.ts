// The typical bugs in roles.ts.

import { after, type BugEdits, before, type Edit, remove, replace } from './bugs.ts';

const SAVED = '[s.term, s.votedFor, s.log]';
const COMPARE_LOGS = 'lastTerm - termOf(s, ownLast) || last - ownLast';
const CHECK = 'if (ownTerm !== prevTerm';
const IS_NEW = 'entry && termOf(s, prev + 1) !== entry[0]';
const REPLACE_SUFFIX = 's.log.splice(prev + 1, s.log.length, entry);';
const IS_DUPLICATE = 'old?.client === client && old.seq === seq';
const CONFIRM = '!isMajority(s, confirmations) && isMajority(s, ++confirmations)';

/** Removes the call of `persist` that follows a statement. */
const unsaved = (statement: string, indent = '    '): Edit[] =>
  replace(`${statement}\n${indent}persist(s);`, statement);

export const ROLES_BUGS: BugEdits = {
  'votes twice in a term': remove(' && (s.votedFor ?? from) === from'),
  'keeps its vote in a later term': replace('[term, null];', '[term, s.votedFor];'),
  'does not record its vote for itself': replace('[s.term + 1, s.node.id]', '[s.term + 1, null]'),
  'clears its vote on a heartbeat': before('s.role = follower();', 's.votedFor = null;'),
  'counts a duplicate vote': remove('callbacks.delete(id);'),
  'counts a late vote from an earlier term': replace(
    's.role !== self',
    "s.role.name !== 'candidate'",
  ),
  'keeps the votes of its previous election': [
    ['let votes = 1;', "if (s.role.name !== 'candidate') s.votes = 1;"],
    ['++votes', '++s.votes'],
  ],
  'wins without a majority': after('isMajority(s, ++votes', '+ 1'),
  'accepts entries from an earlier term': after('if (term < s.term', "&& body[0] === 'V'"),
  'keeps its role in a later term': replace('persist(s);\n        stepDown(s);', 'persist(s);'),

  'does not save the term': replace(SAVED, '[0, s.votedFor, s.log]'),
  'does not save the vote': replace(SAVED, '[s.term, null, s.log]'),
  'does not save the log': replace(SAVED, '[s.term, s.votedFor, []]'),
  'does not save after voting': unsaved('s.votedFor = from;'),
  'does not save as a candidate': unsaved('[s.term + 1, s.node.id];', '  '),
  'does not save entries as a leader': unsaved('log.push([s.term, request]);'),
  'does not save entries as a follower': unsaved(REPLACE_SUFFIX),
  'saves entries only if the log grows': replace(
    `${REPLACE_SUFFIX}\n    persist(s);`,
    'if (s.log.splice(prev + 1, s.log.length, entry).length === 0) persist(s);',
  ),
  'grants a vote before saving it': [
    ...unsaved('s.votedFor = from;'),
    ...after('respond(grants);', 'if (grants) persist(s);'),
  ],
  'acknowledges entries before saving them': [
    ...remove('respond(true);'),
    ...before(`if (${IS_NEW})`, 'respond(true);'),
  ],

  'has no election restriction': remove('lead >= 0 && '),
  'compares only log lengths': replace(COMPARE_LOGS, 'last - ownLast'),
  'compares only last terms': replace(COMPARE_LOGS, 'lastTerm - termOf(s, ownLast)'),
  'accepts a later term or a longer log': replace(
    COMPARE_LOGS,
    'lastTerm > termOf(s, ownLast) ? 1 : last - ownLast',
  ),
  'requires a later term and a longer log': replace(
    COMPARE_LOGS,
    'Math.min(lastTerm - termOf(s, ownLast), last - ownLast)',
  ),

  'does not check the previous term': replace(CHECK, 'if (prev >= s.log.length'),
  'does not check empty appends': after(CHECK, '&& entry'),
  'always truncates': replace(IS_NEW, 'entry'),
  'never truncates': replace(IS_NEW, 'entry && prev + 1 === s.log.length'),
  'appends duplicate entries': before(
    `if (${IS_NEW})`,
    'if (entry && termOf(s, prev + 1) === entry[0]) s.log.push(entry);',
  ),
  'takes the match index from its own log': replace(
    'accepted(entry ? prev + 1 : prev)',
    'accepted(s.log.length - 1)',
  ),
  'counts an acknowledgment from an earlier term': replace(
    's.role !== owner',
    "s.role.name !== 'leader'",
  ),

  'commits without a majority': after('isMajority(s, replicas', '+ 1'),
  'commits before replicating': after(
    'found < 0 ? append(request) : found, request);',
    'commitThrough(s, log.length - 1);',
  ),
  'commits entries of earlier terms by counting': replace(
    'Math.max(s.commit, inherited)',
    's.commit',
  ),
  'commits on a rejected append': before(
    'respond(false, ownTerm,',
    'commitThrough(s, Math.min(commit, s.log.length - 1));',
  ),

  'does not deduplicate': replace(IS_DUPLICATE, 'false'),
  'deduplicates only the latest request': [
    [IS_DUPLICATE, 'old?.client === client'],
    ['found < 0 ?', 'log[found]?.[1].seq !== seq ?'],
  ],
  'deduplicates only applied requests': replace('found < 0 ?', 'found < 0 || found > s.commit ?'),
  'deduplicates only its own requests': replace('found < 0 ?', 'found <= inherited ?'),
  'deduplicates without the client ID': replace(IS_DUPLICATE, 'old?.seq === seq'),
  'forgets the result of a duplicate': replace(
    'node.reply(request, results[index])',
    'node.reply(request, false)',
  ),
  'replies by log index after a leader change': [
    ...remove('s.store.refuseWaiting();'),
    [
      'if (waiter) node.reply(waiter, results[index]);',
      "if (waiter) node.reply(waiter, waiter.call.kind === 'put' ? undefined : !!results[index]);",
    ],
  ],

  'reads without confirming leadership': before(
    'let confirmations = 1;',
    'if (s.commit >= inherited) return store.read(request);',
  ),
  'reads as a follower': replace(
    '(s.role.onRequest ?? node.refuse)',
    "(s.role.onRequest ?? (request.call.kind === 'get' ? store.read : node.refuse))",
  ),
  'reads before it knows the commit index': remove('if (s.commit >= inherited) '),
  'confirms a read with earlier heartbeats': [
    ...after('let next = s.log.length;', 'const unconfirmed = [];'),
    ...before('const prev = next - 1;', 'if (onConfirm) unconfirmed.push(onConfirm);'),
    ['onConfirm?.();', 'for (const confirm of unconfirmed.splice(0)) confirm();'],
  ],
  'confirms a read without a majority': replace(CONFIRM, '++confirmations === 2'),

  'sends no periodic heartbeats': remove("node.timer('heartbeat', HEARTBEAT_MS);"),
  'ignores heartbeats for the election timer': replace(
    'stepDown(s);\n  resetElectionTimer(s);',
    'stepDown(s);',
  ),
  'does not retry a failed election': replace('resetElectionTimer(s);\n  let votes', 'let votes'),
  'has no election timer after leading': remove(
    "if (s.role.name === 'leader') resetElectionTimer(s);",
  ),
  'has a fixed election timeout': replace('s.node.random(250, 500)', '250'),
  'does not backtrack': replace('prev === next - 1 && prev > link.match', 'false'),
  'waits for every follower': replace('isMajority(s, replicas)', 'replicas > links.length'),
  'appends no no-op entry': replace('if (s.commit < inherited)', 'if (false)'),
};
