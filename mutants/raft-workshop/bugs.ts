// Typical mistakes in a first implementation of Raft. Each implementation expresses them as text
// replacements, and omits those that are impossible or harmless in its design.

/** Each bug, with the first step that must reject it. */
export const STEP_OF_BUG = {
  // Votes and terms
  'votes twice in a term': 6,
  'keeps its vote in a later term': 6,
  'does not record its vote for itself': 6,
  'clears its vote on a heartbeat': 6,
  'counts a duplicate vote': 6,
  'counts a late vote from an earlier term': 6,
  'keeps the votes of its previous election': 6,
  'wins without a majority': 6,
  'accepts entries from an earlier term': 8,
  'keeps its role in a later term': 8,
  'keeps sending heartbeats in a later term': 6,
  'ignores the winner as a candidate': 6,
  'compares terms as strings': 6,
  // Persistence
  'does not save the term': 9,
  'does not save the vote': 9,
  'does not save the log': 9,
  'does not save after voting': 9,
  'does not save as a candidate': 9,
  'does not save entries as a leader': 9,
  'does not save entries as a follower': 9,
  'saves entries only if the log grows': 9,
  'grants a vote before saving it': 9,
  'acknowledges entries before saving them': 9,
  'leads the same term again after a restart': 11,
  'does not save its no-op entry': 10,
  'saves entries only if the length changes': 9,
  // The election restriction
  'has no election restriction': 8,
  'compares only log lengths': 8,
  'compares only last terms': 8,
  'accepts a later term or a longer log': 8,
  'requires a later term and a longer log': 8,
  // Log matching
  'does not check the previous term': 8,
  'does not check empty appends': 8,
  'always truncates': 8,
  'never truncates': 8,
  'appends duplicate entries': 8,
  'takes the match index from its own log': 7,
  'acknowledges its whole log': 8,
  'keeps match indexes from an earlier term': 8,
  'counts an acknowledgment from an earlier term': 8,
  'acknowledges entries from an earlier term': 8,
  'lowers its commit index': 7,
  // Commitment
  'commits without a majority': 5,
  'commits before replicating': 7,
  'commits entries of earlier terms by counting': 10,
  'commits unchecked entries as a follower': 10,
  'commits on a rejected append': 8,
  'sorts indexes as strings': 5,
  // Clients
  'does not deduplicate': 3,
  'deduplicates only the latest request': 3,
  'deduplicates only applied requests': 3,
  'deduplicates only its own requests': 8,
  'deduplicates without the client ID': 3,
  'forgets the result of a duplicate': 3,
  'replies by log index after a leader change': 8,
  'treats an empty string as null': 1,
  'keeps values in a plain object': 1,
  // Reads
  'reads without confirming leadership': 11,
  'reads as a follower': 7,
  'reads before it knows the commit index': 11,
  'confirms a read with earlier heartbeats': 11,
  'confirms a read without a majority': 11,
  'returns null for an empty string': 11,
  'echoes the round of an earlier term': 11,
  'restarts its rounds but keeps their acknowledgments': 11,
  'counts a round from an earlier term': 11,
  // Liveness
  'sends no periodic heartbeats': 6,
  'ignores heartbeats for the election timer': 6,
  'does not retry a failed election': 6,
  'has no election timer after leading': 8,
  'has a fixed election timeout': 6,
  'does not backtrack': 8,
  'waits for every follower': 5,
  'appends no no-op entry': 11,
} as const;

export type Bug = keyof typeof STEP_OF_BUG;

/** `find` must occur exactly once in the implementation. */
export type Edit = readonly [find: string, replace: string];

export type BugEdits = Readonly<Partial<Record<Bug, readonly Edit[]>>>;

export const replace = (find: string, text: string): Edit[] => [[find, text]];
export const remove = (find: string): Edit[] => replace(find, '');
export const before = (find: string, text: string): Edit[] => replace(find, `${text} ${find}`);
export const after = (find: string, text: string): Edit[] => replace(find, `${find} ${text}`);
