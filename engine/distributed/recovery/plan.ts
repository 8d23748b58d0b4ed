// Chooses the version to recover and the source of each key range.
//
// A fragment can be rolled forward if the history continues from its version, as far as the first
// gap that wrote to its keys. It can never be rolled back. With a history from 80 to 100:
//
//     keys         ''          g           p           t
//     server a     |--- 95 ----|--- 95 ----|
//     server b                 |--- 60 ----|--- 60 ----|
//     result       |-- 100 ----|-- 100 ----| stale: 60 | missing
//
// The target is the newest version that every surviving range can reach. If there is none, each
// range gets its own newest version, and the ranges that fall short are stale.

import { compareBytes, EMPTY_BYTES, equalBytes } from '../../base/bytes.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import { LOG_SPAN } from '../change-log/keys.ts';
import type { Version } from '../records.ts';
import { contains } from '../storage/range-replicas.ts';
import { commitsBetween, type History, isGapIn } from './history.ts';
import type { Fragment } from './replica.ts';

export interface PlannedRange extends KeySpan {
  /** Undefined if no replica of the range survives. */
  readonly source: Fragment | undefined;
  /** The version that the source is rolled forward to. */
  readonly version: Version;
}

export interface Plan {
  readonly version: Version;
  /** In key order; together they cover every key, except perhaps those of the change log. */
  readonly ranges: readonly PlannedRange[];
}

export function planRecovery(fragments: readonly Fragment[], history: History): Plan {
  const newestFirst = fragments.toSorted((a, b) => b.version - a.version);
  const spans = splitAtBoundaries(fragments).filter((span) => !contains(LOG_SPAN, span));
  const segments = spans.map((span) => {
    const usable = preferUnmodified(newestFirst.filter((fragment) => contains(fragment, span)));
    const sources = usable.map((fragment) => ({
      fragment,
      reach: reachOf(fragment, span, history),
    }));
    return { span, sources };
  });
  const surviving = segments.filter(({ sources }) => sources.length > 0);
  const reachable = new Set(surviving.flatMap(({ sources }) => sources.map(({ reach }) => reach)));
  const targets = [...reachable].sort((a, b) => b - a);
  const consistent = targets.find((target) =>
    surviving.every(({ sources }) =>
      sources.some(({ fragment, reach }) => fragment.version <= target && target <= reach),
    ),
  );
  const version = consistent ?? targets[0] ?? 0;

  const ranges = segments.map(({ span, sources }): PlannedRange => {
    const source = sources.find(({ fragment }) => fragment.version <= version);
    return { ...span, source: source?.fragment, version: Math.min(version, source?.reach ?? 0) };
  });
  return { version, ranges: joinNeighbors(ranges) };
}

/** Returns the newest version to which this span of a fragment can be rolled forward. */
function reachOf({ version }: Fragment, span: KeySpan, history: History): Version {
  if (version < history.start) return version;
  const gap = commitsBetween(history, version, history.end).find((commit) => isGapIn(commit, span));
  return gap === undefined ? Math.max(version, history.end) : gap.version - 1;
}

/** A store that was modified offline is a last resort, because its errors cannot be located. */
function preferUnmodified(sources: readonly Fragment[]): readonly Fragment[] {
  const unmodified = sources.filter(({ replica }) => !replica.isModified);
  return unmodified.length > 0 ? unmodified : sources;
}

/** Divides the key space so that each span lies entirely inside or outside every fragment. */
function splitAtBoundaries(fragments: readonly Fragment[]): KeySpan[] {
  const keys = fragments.flatMap(({ start, end }) => (end ? [start, end] : [start]));
  const sorted = [EMPTY_BYTES, ...keys].sort(compareBytes);
  return sorted
    .map((start, i) => ({ start, end: sorted[i + 1] }))
    .filter(({ start, end }) => end === undefined || !equalBytes(start, end));
}

function isSameSource(a: Fragment | undefined, b: Fragment | undefined): boolean {
  return a?.replica === b?.replica && a?.version === b?.version;
}

function joinNeighbors(ranges: readonly PlannedRange[]): PlannedRange[] {
  const joined: PlannedRange[] = [];
  for (const range of ranges) {
    const left = joined.at(-1);
    if (left?.version === range.version && isSameSource(left.source, range.source))
      joined[joined.length - 1] = { ...left, end: range.end };
    else joined.push(range);
  }
  return joined;
}
