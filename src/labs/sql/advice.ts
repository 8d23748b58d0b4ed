// The wording of index advice, and of the comparison after the reader has tried an index.

import type { IndexAdvice } from '../../../engine/sql/plan/explain/plan-node.ts';
import { counted, grouped } from '../../kit/text/format.ts';
import { durationText } from './duration-text.ts';
import type { Cost, Trial, Tuning } from './events.ts';
import { tokensOf } from './tokens.ts';

export interface ExcerptPart {
  readonly text: string;
  readonly isMarked: boolean;
}

/** The characters that an excerpt keeps on each side of a marked expression. */
const CONTEXT_LENGTH = 40;
/** Fewer round trips than this add too little time to be worth a mention. */
const ROUND_TRIPS_NOTABLE = 200;

export function costText({ keysRead, elapsedMs, isComplete, isStopped }: Cost): string {
  const keys = counted(keysRead, 'key');
  if (!isComplete) return `${isStopped ? 'stopped' : 'failed'} after ${keys}`;
  return elapsedMs === undefined ? keys : `${keys}, ${durationText(elapsedMs)}`;
}

export function summaryOf({ cost, advice, isOneOfSeveral }: Tuning): string {
  const subject = isOneOfSeveral ? 'The most expensive statement' : 'The statement';
  const { keysRead, rowCount, roundTrips = 0, isComplete, isStopped } = cost;
  const keys = counted(keysRead, 'key');
  let summary = isComplete
    ? `${subject} read ${keys} for ${counted(rowCount, 'row')}.`
    : `${subject} ${isStopped ? 'was stopped' : 'failed'} after reading ${keys}.`;
  if (roundTrips >= ROUND_TRIPS_NOTABLE)
    summary += ` It waited for ${counted(roundTrips, 'round trip')}, because each range of keys takes its own request.`;
  if (advice.length > 0) return summary;
  return `${summary} The planner knows no index that would save many keys, but you can try your own.`;
}

/** Returns the CREATE INDEX statements that the planner suggests. */
export function suggestionsOf(tuning: Tuning | undefined): string[] {
  return [...new Set(tuning?.advice.flatMap(({ createIndex }) => createIndex ?? []))];
}

/** A trial that has helped takes precedence over any further advice. */
export function statusOf(tuning: Tuning | undefined): 'helped' | 'missing' | undefined {
  if (tuning?.trial && hasHelped(tuning.trial, tuning.cost)) return 'helped';
  return suggestionsOf(tuning).length > 0 ? 'missing' : undefined;
}

function hasHelped({ before, index }: Trial, after: Cost): boolean {
  if (index !== 'used' || !after.isComplete) return false;
  return !before.isComplete || (after.keysRead < before.keysRead && !isSlower(before, after));
}

/** Durations vary with the network, so only a large change counts. */
function isSlower(before: Cost, { roundTrips = 0, elapsedMs = 0 }: Cost): boolean {
  return roundTrips >= ROUND_TRIPS_NOTABLE && elapsedMs > 2 * (before.elapsedMs ?? 0);
}

/** Says whether a trial helped. */
export function verdictOf({ before, index }: Trial, after: Cost): string {
  const keys = counted(after.keysRead, 'key');
  if (!after.isComplete)
    return `The statement ${after.isStopped ? 'was stopped' : 'fails'} after reading ${keys}.`;
  if (!before.isComplete) return `The statement now finishes, and reads ${keys}.`;
  const change =
    after.keysRead === before.keysRead
      ? `still reads ${keys}`
      : `reads ${keys} instead of ${grouped(before.keysRead)}`;
  if (index === 'dropped') return `Without the index, the statement ${change}.`;
  if (index === 'unused') return `The planner does not use this index. The statement ${change}.`;
  if (isSlower(before, after))
    return `The index makes it slower: the statement ${change}, in ${counted(after.roundTrips ?? 0, 'round trip')}.`;
  if (after.keysRead < before.keysRead) return `With the index, the statement ${change}.`;
  if (after.keysRead === before.keysRead) return `The statement uses the index, but ${change}.`;
  return `The index makes it worse: the statement ${change}, counting both index entries and rows.`;
}

/** Marks the advice's expressions in a statement, and shortens the text around them. */
export function excerptOf(text: string, { expressions }: IndexAdvice): ExcerptPart[] {
  const ranges = expressions.flatMap(({ range }) => range ?? []);
  // An expression in a view has no place in the statement.
  if (ranges.length < expressions.length)
    return [{ text: expressions.map((expression) => expression.text).join(', '), isMarked: true }];
  const parts: ExcerptPart[] = [];
  let position = 0;
  for (const { offset, end } of ranges.toSorted((a, b) => a.offset - b.offset)) {
    if (offset < position) continue;
    parts.push({ text: shortened(text.slice(position, offset)), isMarked: false });
    parts.push({ text: shortened(text.slice(offset, end)), isMarked: true });
    position = end;
  }
  return [...parts, { text: shortened(text.slice(position)), isMarked: false }];
}

/** Replaces the middle of a long text, such as an ORM's list of columns, with an ellipsis. */
export function shortened(text: string): string {
  if (text.length <= 3 * CONTEXT_LENGTH) return text;
  const cuts = tokensOf(text).map(({ index }) => index);
  const start = cuts.findLast((cut) => cut <= CONTEXT_LENGTH);
  const end = cuts.find((cut) => cut >= text.length - CONTEXT_LENGTH) ?? text.length;
  return `${text.slice(0, start)} … ${text.slice(end)}`;
}
