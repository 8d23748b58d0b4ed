// Mutants that acknowledge or commit a write too early. The judge must mark the line that each edit
// labels with a comment, and not the correct code that later serves a read.

export interface EarlyResponse {
  readonly title: string;
  readonly implementation: string;
  readonly find: string;
  /** A replacement pattern, in which `$&` is the text that was found. */
  readonly replace: string;
}

export const LABEL = '// too early';

const IS_PUT = "request.call.kind === 'put'";
const IS_SAME = '(e) => e.request?.client === request.client && e.request.seq === request.seq';
const REPLY = `this.node.reply(request); ${LABEL}\n`;
const APPEND = 'else this.append({ term: this.currentTerm, request });';
const UNCOMMITTED = `for (const { request } of this.log.slice(this.commitIndex)) if (request && ${IS_PUT})`;

const EDITS: Record<string, Record<string, readonly [find: string, replace: string]>> = {
  reference: {
    'a retry that is in the log': [
      APPEND,
      `else if (${IS_PUT} && this.log.some(${IS_SAME})) ${REPLY}$&`,
    ],
    'a retry at a follower': [
      "if (this.role !== 'leader') this.node.refuse",
      `if (this.role !== 'leader' && ${IS_PUT} && this.log.some(${IS_SAME})) ${REPLY}else $&`,
    ],
    'a retried compareAndSet': [
      APPEND,
      `else if (request.call.kind === 'compareAndSet' && this.log.slice(this.commitIndex).some(${IS_SAME})) this.node.reply(request, (this.store.values.get(request.call.key) ?? null) === request.call.expected); ${LABEL}\n$&`,
    ],
    'an appended put': [APPEND, `$&\nif (this.role === 'leader' && ${IS_PUT}) ${REPLY}`],
    'the first acceptance': ['this.advanceCommitIndex();', `$&\n${UNCOMMITTED} ${REPLY}`],
    'inherited entries': ['this.matchIndex.clear();', `$&\n${UNCOMMITTED} ${REPLY}`],
    'stepping down': ["this.node.cancel('heartbeat');", `$&\n${UNCOMMITTED} ${REPLY}`],
  },
  roles: {
    'a commit by a minority': [
      'isMajority(s, replicas)) commitThrough(s, index);',
      `replicas >= 2) commitThrough(s, index); ${LABEL}`,
    ],
    'a commit at the append': [
      'return log.length - 1;',
      `commitThrough(s, log.length - 1); ${LABEL}\n$&`,
    ],
    'a retry that is in the log': [
      'store.replyOnceApplied(found',
      `if (found >= 0 && ${IS_PUT}) node.reply(request); ${LABEL}\nelse $&`,
    ],
  },
  ticks: {
    'a retry that is in the log': [
      'else service.proposals.set',
      `else if (${IS_PUT} && r.log.some(${IS_SAME})) node.reply(request); ${LABEL}\n$&`,
    ],
    'a replaced entry': [
      'else r.node.refuse(proposed);',
      `else if (proposed.call.kind === 'put') r.node.reply(proposed); ${LABEL}\n$&`,
    ],
  },
};

export const EARLY_RESPONSES: readonly EarlyResponse[] = Object.entries(EDITS).flatMap(
  ([implementation, edits]) =>
    Object.entries(edits).map(([title, [find, replace]]) => ({
      title,
      implementation,
      find,
      replace,
    })),
);
