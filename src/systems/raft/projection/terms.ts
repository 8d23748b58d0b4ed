// Projects Raft events into a sequence of terms. A term has at most one leader, unless a disk has
// lost a vote or the servers disagree about the membership.
//
//     | 1  A leads          | 2 (B, D: split) | 3  C leads  ...
//
// A term starts when the first server enters it. A term without a leader ends when a later term
// starts.

export interface TermView {
  readonly term: number;
  readonly fromTicks: number;
  /** The elected leader, or 0 if there is none yet. */
  readonly leader: number;
  /** Earlier winners of the same term. Empty unless election safety is violated. */
  readonly rivals: readonly number[];
  readonly leaderFromTicks: number | undefined;
  /** Candidates, in the order in which they requested votes. */
  readonly candidates: readonly number[];
  /** The votes that the candidates have counted, including their own. Excludes votes in flight. */
  readonly votes: readonly (readonly [voter: number, candidate: number])[];
}

const TERMS_MAX = 32;

type Terms = readonly TermView[];

/** Records that a server has entered this term. */
export function enterTerm(terms: Terms, term: number, nowTicks: number): Terms {
  if (term === 0 || terms.some((one) => one.term === term)) return terms;
  const begun = {
    term,
    fromTicks: nowTicks,
    leader: 0,
    rivals: [],
    leaderFromTicks: undefined,
    candidates: [],
    votes: [],
  };
  return [...terms, begun].sort((a, b) => a.term - b.term).slice(-TERMS_MAX);
}

export function campaign(terms: Terms, term: number, candidate: number): Terms {
  return change(vote(terms, term, candidate, candidate), term, (one) =>
    one.candidates.includes(candidate)
      ? one
      : { ...one, candidates: [...one.candidates, candidate] },
  );
}

export function vote(terms: Terms, term: number, voter: number, candidate: number): Terms {
  return change(terms, term, (one) =>
    one.votes.some(([from, to]) => from === voter && to === candidate)
      ? one
      : { ...one, votes: [...one.votes, [voter, candidate]] },
  );
}

export function win(terms: Terms, term: number, leader: number, nowTicks: number): Terms {
  return change(terms, term, (one) => {
    const isRival = one.leader !== 0 && one.leader !== leader;
    const rivals = isRival ? [...one.rivals, one.leader] : one.rivals;
    return { ...one, leader, rivals, leaderFromTicks: nowTicks };
  });
}

/** Returns a term's leader, or 0 if it had none or the term is no longer retained. */
export function leaderOf(terms: Terms, term: number): number {
  return terms.find((one) => one.term === term)?.leader ?? 0;
}

/** Reports a split vote: the term ended with several candidates and no leader. */
export function isSplit({ leader, candidates }: TermView, isLast: boolean): boolean {
  return leader === 0 && !isLast && candidates.length > 1;
}

function change(terms: Terms, term: number, to: (one: TermView) => TermView): Terms {
  return terms.map((one) => (one.term === term ? to(one) : one));
}
