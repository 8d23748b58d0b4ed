// Selects the calls that explain a step from a recording, and ranks them.
//
// 1. The preferred function comes first. Among its calls, the rarest path is the most significant:
//    one refused vote says more than three granted ones.
// 2. Other functions rank by the decisions that they made, and by how close they were to the step's
//    last event. Each contributes one call.

import { brief } from './brief.ts';
import type { Call, Observation } from './protocol.ts';
import { type Frame, type Mark, pathOf, type Recording, SITES_PER_LINE } from './recording.ts';

const CALLS_MAX = 12;
const PREFERRED_CALLS_MAX = 6;
const OBSERVATIONS_MAX = 16;
/** More decisions than this do not make a function a better explanation. */
const DECISIONS_MAX = 4;
/** Functions that only report events. */
const REPORTER = /(?:^|[.#])(?:trace|report|emit)\w*$/;

/** The part of a call that belongs to a step. */
interface Excerpt {
  readonly frame: Frame;
  /** In order of time. */
  readonly marks: readonly Mark[];
  readonly order: number;
}

const lineOf = ({ site }: Mark): number => Math.floor(site / SITES_PER_LINE);

export function callsIn(recording: Recording, first: number, end: number): Call[] {
  // What runs after the last event of an action belongs to its last step.
  const last = end === recording.position.cursor ? end : end - 1;
  const excerpts = [...recording.frames]
    .flatMap((frame) => excerptOf(frame, first, end, last) ?? [])
    .sort((a, b) => b.order - a.order);
  const isPreferred = ({ frame }: Excerpt) => recording.isPreferred(frame.probed);
  const others = excerpts.filter((excerpt) => !isPreferred(excerpt));
  return [...byRarity(excerpts.filter(isPreferred)), ...byScore(others, first, end)]
    .slice(0, CALLS_MAX)
    .map((excerpt) => callOf(excerpt, first));
}

function excerptOf(frame: Frame, first: number, end: number, last: number): Excerpt | undefined {
  if (frame.start > last || (frame.start < first && frame.end <= first)) return undefined;
  // A call that emits nothing after the step is shown to its end.
  const until = frame.end <= end ? end : last;
  const sorted = frame.marks.toSorted((a, b) => a.order - b.order);
  const marks = sorted.filter(({ cursor }) => cursor >= first && cursor <= until);
  const inProgress = sorted.findLast(({ kind, cursor }) => kind === 'statement' && cursor < first);
  const hasMoved = marks[0]?.cursor === first;
  if (inProgress && !hasMoved && !frame.canPause) marks.unshift(inProgress);
  const order = marks.at(-1)?.order;
  return order === undefined ? undefined : { frame, marks, order };
}

/** Returns one call for each path, and then the other calls. */
function byRarity(latestFirst: readonly Excerpt[]): Excerpt[] {
  const paths = new Map<string, { readonly excerpt: Excerpt; count: number }>();
  for (const excerpt of latestFirst) {
    const key = pathOf(excerpt.marks);
    const path = paths.get(key) ?? { excerpt, count: 0 };
    path.count += excerpt.frame.count;
    paths.set(key, path);
  }
  const distinct = [...paths.values()].sort((a, b) => a.count - b.count);
  const all = new Set([...distinct.map(({ excerpt }) => excerpt), ...latestFirst]);
  return [...all].slice(0, PREFERRED_CALLS_MAX);
}

function byScore(latestFirst: readonly Excerpt[], first: number, end: number): Excerpt[] {
  const best = new Map<number, { readonly excerpt: Excerpt; readonly score: number }>();
  for (const excerpt of latestFirst) {
    const { frame, marks } = excerpt;
    const tests = marks.filter(({ expression }) => expression && expression !== 'return');
    const decisions = new Set(tests.map(lineOf)).size;
    const hasEmitted = frame.end > frame.start;
    if (REPORTER.test(frame.probed.symbol) || (decisions === 0 && !hasEmitted)) continue;
    const closeness = (Math.min(frame.end, end) - first) / (end - first);
    const weight = Math.min(decisions, DECISIONS_MAX) + (hasEmitted ? 2 : 0) + 3 * closeness;
    const score = decisions === 0 ? closeness - 1 : weight;
    if (score > (best.get(frame.probed.id)?.score ?? -2))
      best.set(frame.probed.id, { excerpt, score });
  }
  return [...best.values()].sort((a, b) => b.score - a.score).map(({ excerpt }) => excerpt);
}

function callOf({ frame, marks }: Excerpt, first: number): Call {
  const lines = new Set(marks.filter(({ kind }) => kind === 'value').map(lineOf));
  for (const mark of marks.filter(({ kind }) => kind === 'statement'))
    for (let line = lineOf(mark); line <= mark.lastLine; line++) lines.add(line);
  const { cursor, node } = marks.find((mark) => mark.cursor >= first) ?? (marks[0] as Mark);
  return {
    path: frame.probed.path,
    symbol: frame.probed.symbol,
    cursor: Math.max(cursor, first),
    node,
    lines: [...lines].sort((a, b) => a - b),
    observations: observationsOf(marks),
  };
}

/** A loop shows the values of its last round. A value that has been shown is not repeated. */
function observationsOf(marks: readonly Mark[]): Observation[] {
  const values = new Map<number, Mark>();
  for (const mark of marks) {
    if (mark.expression) values.set(mark.site, mark);
    if (mark.kind !== 'round') continue;
    for (const [site, value] of values)
      if (site > mark.site && lineOf(value) <= mark.lastLine) values.delete(site);
  }
  const shown = new Map<string, Observation>();
  for (const mark of [...values.values()].sort((a, b) => a.order - b.order)) {
    const { expression, value, site } = mark;
    const text = (value as { text?: string } | undefined)?.text ?? brief(value);
    const key = expression === 'if' ? String(site) : `${expression} ${text}`;
    if (!shown.has(key)) shown.set(key, { line: lineOf(mark), expression, value: text });
  }
  return [...shown.values()].slice(-OBSERVATIONS_MAX);
}
