// Selects the calls that explain a step from a recording, and ranks them.
//
// 1. The preferred function comes first. Among its calls, the rarest path is the most significant:
//    one refused vote says more than three granted ones.
// 2. Every other function contributes one call. It ranks high if it made decisions, emitted an event
//    itself, ran close to the step's last event, is in the preferred function's directory, and is
//    not routine, as the dispatch of every message is.

import { brief } from './brief.ts';
import type { Call, Observation } from './protocol.ts';
import {
  type Frame,
  type Mark,
  type Probed,
  pathOf,
  type Recording,
  SITES_PER_LINE,
} from './recording.ts';
import type { SymbolName } from './symbols.ts';

const CALLS_MAX = 12;
const PREFERRED_CALLS_MAX = 6;
const OBSERVATIONS_MAX = 16;
/** More decisions than this do not make a function a better explanation. */
const DECISIONS_MAX = 3;
/** A call without decisions ranks below all others. */
const UNDECIDED_PENALTY = 100;
/** Functions that only report events. */
const REPORTER = /(?:^|[.#])(?:trace|report|emit)\w*$/;
/** The simulator delivers every event, so it explains a step only in its own chapter. */
const SIMULATOR = 'engine/sim/';

/** The part of a call that belongs to a step. */
interface Excerpt {
  readonly frame: Frame;
  /** In order of time. */
  readonly marks: readonly Mark[];
  readonly order: number;
  /** The number of lines that tested a value. */
  readonly decisions: number;
}

const lineOf = ({ site }: Mark): number => Math.floor(site / SITES_PER_LINE);
const directoryOf = (path: string): string => path.replace(/[^/]*$/, '');

export function callsIn(recording: Recording, first: number, end: number): Call[] {
  // Code that runs after the last event of an action belongs to its last step.
  const last = end === recording.position.cursor ? end : end - 1;
  const excerpts = [...recording.frames]
    .flatMap((frame) => excerptOf(frame, first, end, last) ?? [])
    .sort((a, b) => b.order - a.order);
  const isPreferred = ({ frame }: Excerpt) => recording.isPreferred(frame.probed);
  const others = excerpts.filter((excerpt) => !isPreferred(excerpt));
  return [
    ...byRarity(excerpts.filter(isPreferred)),
    ...byScore(others, first, end, recording.preferred),
  ]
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
  if (order === undefined) return undefined;
  const tests = marks.filter(({ expression }) => expression && expression !== 'return');
  return { frame, marks, order, decisions: new Set(tests.map(lineOf)).size };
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

function byScore(
  latestFirst: readonly Excerpt[],
  first: number,
  end: number,
  preferred: SymbolName | undefined,
): Excerpt[] {
  const isAboutSimulator = preferred?.path.startsWith(SIMULATOR);
  const candidates = latestFirst
    .filter(({ frame }) => !REPORTER.test(frame.probed.symbol))
    .filter(({ frame }) => isAboutSimulator || !frame.probed.path.startsWith(SIMULATOR));
  const emitters = emittersIn(candidates, first, end);
  const counts = new Map<Probed, number>();
  for (const { frame } of candidates)
    counts.set(frame.probed, (counts.get(frame.probed) ?? 0) + frame.count);
  const scoreOf = (excerpt: Excerpt): number => {
    const { frame, decisions } = excerpt;
    const closeness = (Math.min(frame.end, end) - first) / (end - first);
    if (decisions === 0) return closeness - UNDECIDED_PENALTY;
    const isRelated = directoryOf(frame.probed.path) === directoryOf(preferred?.path ?? '');
    const routine = Math.log2(counts.get(frame.probed) ?? 1) / 2;
    const bonus = (emitters.has(excerpt) ? 3 : 0) + (isRelated ? 2 : 0);
    return Math.min(decisions, DECISIONS_MAX) + 2 * closeness + bonus - routine;
  };
  const ranked = candidates
    .filter(({ frame, decisions }) => decisions > 0 || frame.end > frame.start)
    .map((excerpt) => ({ excerpt, score: scoreOf(excerpt) }))
    .sort((a, b) => b.score - a.score);
  const seen = new Set<Probed>();
  return ranked
    .map(({ excerpt }) => excerpt)
    .filter(({ frame: { probed } }) => !seen.has(probed) && seen.add(probed));
}

/** Returns, for each event, the innermost call with a decision that was in progress. */
function emittersIn(excerpts: readonly Excerpt[], first: number, end: number): Set<Excerpt> {
  const emitters: Excerpt[] = [];
  const outermostFirst = excerpts
    .filter(({ frame, decisions }) => decisions > 0 && !frame.canPause)
    .sort((a, b) => a.frame.ordinal - b.frame.ordinal);
  for (const excerpt of outermostFirst) {
    const { start, end: stop } = excerpt.frame;
    for (let at = Math.max(start, first); at < Math.min(stop, end); at++)
      emitters[at - first] = excerpt;
  }
  return new Set(emitters);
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
