// Typical mistakes in a first implementation of Raft. Each implementation expresses them as text
// replacements, and omits those that are impossible or harmless in its design.

export type Bug =
  // Votes and terms
  | 'votes twice in a term'
  | 'keeps its vote in a later term'
  | 'does not record its vote for itself'
  | 'clears its vote on a heartbeat'
  | 'counts a duplicate vote'
  | 'counts a late vote from an earlier term'
  | 'keeps the votes of its previous election'
  | 'wins without a majority'
  | 'accepts entries from an earlier term'
  | 'keeps its role in a later term'
  // Persistence
  | 'does not save the term'
  | 'does not save the vote'
  | 'does not save the log'
  | 'does not save after voting'
  | 'does not save as a candidate'
  | 'does not save entries as a leader'
  | 'does not save entries as a follower'
  | 'saves entries only if the log grows'
  | 'grants a vote before saving it'
  | 'acknowledges entries before saving them'
  // The election restriction
  | 'has no election restriction'
  | 'compares only log lengths'
  | 'compares only last terms'
  | 'accepts a later term or a longer log'
  | 'requires a later term and a longer log'
  // Log matching
  | 'does not check the previous term'
  | 'does not check empty appends'
  | 'always truncates'
  | 'never truncates'
  | 'appends duplicate entries'
  | 'takes the match index from its own log'
  | 'acknowledges its whole log'
  | 'keeps match indexes from an earlier term'
  | 'counts an acknowledgment from an earlier term'
  // Commitment
  | 'commits without a majority'
  | 'commits before replicating'
  | 'commits entries of earlier terms by counting'
  | 'commits unchecked entries as a follower'
  | 'commits on a rejected append'
  // Clients
  | 'does not deduplicate'
  | 'deduplicates only the latest request'
  | 'deduplicates only applied requests'
  | 'deduplicates only its own requests'
  | 'deduplicates without the client ID'
  | 'forgets the result of a duplicate'
  | 'replies by log index after a leader change'
  // Reads
  | 'reads without confirming leadership'
  | 'reads as a follower'
  | 'reads before it knows the commit index'
  | 'confirms a read with earlier heartbeats'
  | 'confirms a read without a majority'
  // Liveness
  | 'sends no periodic heartbeats'
  | 'ignores heartbeats for the election timer'
  | 'does not retry a failed election'
  | 'has no election timer after leading'
  | 'has a fixed election timeout'
  | 'does not backtrack'
  | 'waits for every follower'
  | 'appends no no-op entry';

/** `find` must occur exactly once in the implementation. */
export type Edit = readonly [find: string, replace: string];

export type BugEdits = Readonly<Partial<Record<Bug, readonly Edit[]>>>;

export const replace = (find: string, text: string): Edit[] => [[find, text]];
export const remove = (find: string): Edit[] => replace(find, '');
export const before = (find: string, text: string): Edit[] => replace(find, `${text} ${find}`);
export const after = (find: string, text: string): Edit[] => replace(find, `${find} ${text}`);
