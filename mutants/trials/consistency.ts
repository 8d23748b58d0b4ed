// Harmful and harmless edits of the editable functions in the Raft and transaction chapters.
// Each chapter's trial must report the harmful edits, and only those.

import { trial as election } from '../../src/chapters/distribution/election/trial.ts';
import { trial as replication } from '../../src/chapters/distribution/replication/trial.ts';
import { trial as mvcc } from '../../src/chapters/transactions/mvcc/trial.ts';
import { trial as serializable } from '../../src/chapters/transactions/serializable/trial.ts';
import type { AnyTrial } from '../../src/kit/play/trial.ts';

export type Change = readonly [find: string | RegExp, replace: string];

interface Cases {
  readonly trial: AnyTrial;
  /** The harm of each experiment. */
  readonly experiments: readonly RegExp[];
  readonly harmful: readonly (readonly [...Change, harm: RegExp])[];
  readonly harmless: readonly Change[];
}

const TWO_LEADERS = /^. and . are both leaders of term \d/;
const LOST_WRITE = /The acknowledged write x = 1 is lost/;
const DOUBLE_BOOKING = /both told that they have the room at 10:00/;
const OVERWRITE = /halts, because the leader, ., has told it to overwrite a committed entry/;
const UP_TO_DATE = 'core.log.isUpToDate(message.lastIndex, message.lastTerm)';
const BY_TERM = '(message.lastTerm >= core.log.lastTerm)';
const BY_INDEX = '(message.lastIndex >= core.log.lastIndex)';
const QUORUM = 'leadership.quorum(matchOf)';

export const CONSISTENCY_TRIALS: Record<string, Cases> = {
  'distribution/election': {
    trial: election,
    experiments: [TWO_LEADERS, OVERWRITE],
    harmful: [
      ["return 'granted'", "return 'voted already'", /still have no leader/],
      ['message.term < core.term', 'message.term <= core.term', /still have no leader/],
      ['message.term > core.term', 'message.term >= core.term', TWO_LEADERS],
      ['core.vote === 0 &&', 'core.vote === 0 ||', TWO_LEADERS],
      ['message.lastIndex, message.lastTerm', 'message.lastIndex, message.term', /halts/],
      [UP_TO_DATE, BY_TERM, OVERWRITE],
      [UP_TO_DATE, BY_INDEX, OVERWRITE],
      [UP_TO_DATE, `(${BY_TERM} && ${BY_INDEX})`, /still have no leader/],
      ['message.term > core.term ||', '', /still have no leader/],
    ],
    harmless: [
      ["'voted already'", "'log is behind'"],
      [UP_TO_DATE, `(message.lastTerm === core.log.lastTerm ? ${BY_INDEX} : ${BY_TERM})`],
      [/isFree/g, 'mayVote'],
      [' && core.vote !== from', ''],
      [/( {2}if \(!isFree.*?\n)(.*)( {2}return 'granted')/s, '$2$1$3'],
    ],
  },
  'distribution/replication': {
    trial: replication,
    experiments: [LOST_WRITE, /the client gives up on its write x = 1/, OVERWRITE],
    harmful: [
      [QUORUM, 'Math.max(...leadership.peers.map(matchOf))', OVERWRITE],
      [QUORUM, 'core.log.lastIndex', LOST_WRITE],
      ['core.commitTo(index);', '', /the client gives up/],
      [QUORUM, `${QUORUM} - 1`, /the client gives up on its read/],
      ['!== core.term', '> core.term', OVERWRITE],
      [/reduceUncommittedBytes.*/, '', /the client gives up on its write/],
    ],
    harmless: [
      ['!== core.term', '< core.term'],
      ['core.log.termAt(index) !== core.term', 'index < leadership.firstIndex'],
      ['leadership.isDue = true;', ''],
      [QUORUM, 'leadership.quorum((server) => server.matchIndex)'],
    ],
  },
  'transactions/serializable': {
    trial: serializable,
    experiments: [DOUBLE_BOOKING, DOUBLE_BOOKING],
    harmful: [
      ['snapshot.hasChanged(key)', 'false', DOUBLE_BOOKING],
      ['return changed;', 'return undefined;', DOUBLE_BOOKING],
      ['snapshot.changeIn(span)', 'key', /she is the only user/],
    ],
    harmless: [
      [/this.#trace.*/, ''],
      [/(?<!\w)changed/g, 'conflict'],
      ['changeIn(span)', 'changeIn({ start: span.start, end: undefined })'],
    ],
  },
  'transactions/mvcc': {
    trial: mvcc,
    experiments: [/after write 1 sees crab at/, /after write 1 sees no crab/],
    harmful: [
      ['> this.#view.sequence', '> this.#view.sequence + 1', /after write 1 sees/],
      [/this.#skipDeleted\(\);\s+this.#skipShown\(\);/, 'entries.next();', /there was no ray/],
      ['this.#atShown = true;', '', /sees \w+ 12 times/],
    ],
    harmless: [
      ['this.#skipNewer();', 'entries.next();'],
      ['entries.sequence > this.#view.sequence', '!(entries.sequence <= this.#view.sequence)'],
    ],
  },
};
