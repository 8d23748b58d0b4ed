// The logs of LogMap.svelte: a row for each server, and a column for each index. A row shows only
// what its server knows, so a follower's committed prefix can be shorter than the leader's.

import { plural } from '../../../../kit/text/format.ts';
import { letterOf, lettersText } from '../../../../kit/text/nodes.ts';
import { ms } from '../../../../kit/text/time.ts';
import { type Contents, contentsOf, contentsOfRequest } from '../../entries.ts';
import { entryAt, type LogEntry, lastIndex } from '../../projection/log.ts';
import type { NodeView, Verdict } from '../../projection/node.ts';
import { COMMANDS_MAX, type RaftState } from '../../projection/state.ts';
import { sidesOf } from '../../sides.ts';

/** Consecutive elements of a list that have the same value, from `first` to `last` inclusive. */
export interface Stretch {
  readonly value: number;
  readonly first: number;
  readonly last: number;
}

const COLUMNS_MAX = 24;
const APPLIED_LINES_MAX = 3;
/** A verdict outlasts its round of messages, so that a whole ballot is visible at once. */
const VERDICT_TICKS = ms(75);
const DISCARDED_TICKS = ms(300);
/** Neighboring terms differ widely, and none has the green of a committed entry. */
const TERM_HUES = [120, 265, 60, 335];

export function colorOfTerm(term: number): string {
  return `oklch(var(--term-lightness) 0.12 ${TERM_HUES[term % TERM_HUES.length]})`;
}

/** Returns the newest indexes of any log. A column is wide if it has a command. */
export function columnsOf({ nodes }: RaftState, countMin = 1) {
  const last = Math.max(countMin, ...nodes.map(({ log }) => lastIndex(log)));
  const length = Math.min(last, COLUMNS_MAX);
  return Array.from({ length }, (_, at) => last - length + 1 + at).map((index) => ({
    index,
    isWide: nodes.some(({ log }) => entryAt(log, index)?.kind === 'command'),
  }));
}

/** Returns an entry's contents as one word, such as `x=1` or `no-op`. */
export function wordOf(state: RaftState, entry: LogEntry): string {
  const contents = contentsOf(state, entry);
  return typeof contents === 'string' ? contents : `${contents.key}=${contents.value}`;
}

export function stretchesOf(values: readonly number[], firstPosition = 0): Stretch[] {
  const starts = [...values.keys()].filter((at) => values[at] !== values[at - 1]);
  return starts.map((start, nth) => ({
    value: values[start] as number,
    first: firstPosition + start,
    last: firstPosition + (starts[nth + 1] ?? values.length) - 1,
  }));
}

/** Returns the write that a server has applied last, to any key by default, or else its index. */
export function appliedOn({ commands }: RaftState, { log }: NodeView, key?: string): Contents {
  const latest = commands
    .filter((one) => one.isApplied && !one.duplicate && one.index <= log.appliedIndex)
    .findLast(
      ({ call, operation }) =>
        call !== 'get' && (key === undefined || (operation?.key ?? key) === key),
    );
  if (!latest && commands.length < COMMANDS_MAX) return 'none';
  const contents = latest?.operation && contentsOfRequest(latest.operation);
  return typeof contents === 'object' ? contents : `to ${log.appliedIndex}`;
}

/** Lists a server's keys with their values: the key of a get first, and then the newest. */
export function appliedKeysOn(state: RaftState, node: NodeView): Contents[] {
  const { appliedIndex, commitIndex, entries } = node.log;
  if (node.boots > 1 && commitIndex === 0 && entries.some(({ kind }) => kind === 'command'))
    return ['awaiting replay'];
  const latest = state.operations.at(-1);
  const keys = state.commands
    .filter(({ isApplied, index }) => isApplied && index <= appliedIndex)
    .flatMap(({ operation }) => operation?.key ?? []);
  if (latest?.call === 'get') keys.push(latest.key);
  const rows = [...new Set(keys.reverse())]
    .map((key) => appliedOn(state, node, key))
    .filter((contents) => typeof contents === 'object');
  if (rows.length === 0) return [appliedOn(state, node)];
  if (rows.length <= APPLIED_LINES_MAX) return rows;
  const omitted = rows.splice(APPLIED_LINES_MAX - 1);
  return [...rows, state.commands.length < COMMANDS_MAX ? `${omitted.length} more` : 'more'];
}

export function recentVerdict(
  { verdict, machine }: NodeView,
  nowTicks: number,
): Verdict | undefined {
  const isRecent = verdict && nowTicks < verdict.atTicks + VERDICT_TICKS;
  return isRecent && machine !== 'down' ? verdict : undefined;
}

/** Discarded entries stay in view for a while, or until the next request. */
export function recentlyDiscarded(
  { nowTicks, operations }: RaftState,
  { discarded }: NodeView,
): readonly LogEntry[] {
  const sinceTicks = Math.max(nowTicks - DISCARDED_TICKS, operations.at(-1)?.invokedAtTicks ?? 0);
  return discarded && discarded.atTicks > sinceTicks ? discarded.entries : [];
}

/** Returns the note beside a server: a candidate's tally, or its recent verdict. */
export function noteOf(
  node: NodeView,
  nowTicks: number,
): { text: string; isRefusal?: boolean } | undefined {
  const { role, votes, votesNeeded } = node;
  if (role.endsWith('candidate') && votesNeeded > 0)
    return {
      text: `${plural(votes, role === 'candidate' ? 'vote' : 'pre-vote')}, needs\u00a0${votesNeeded}`,
    };
  const verdict = recentVerdict(node, nowTicks);
  if (verdict?.type !== 'raft.vote')
    return verdict && { text: `no match at ${verdict.previousIndex}`, isRefusal: true };
  const candidate = letterOf(verdict.candidate);
  const texts = {
    granted: `${verdict.pre ? 'would vote' : 'votes'} for ${candidate}`,
    'old term': `no: ${candidate}’s term is old`,
    'voted already': 'no: vote taken',
    'log is behind': `no: ${candidate}’s log is behind`,
    'heard from leader': role === 'leader' ? 'no: still the leader' : 'no: just heard a leader',
  };
  return { text: texts[verdict.reason], isRefusal: !verdict.granted };
}

/** Divides the rows by side. A stretch's value is the position of its side in `sidesOf`. */
export function rowsBySide(state: RaftState): Stretch[] {
  const sides = sidesOf(state);
  return stretchesOf(state.nodes.map(({ id }) => sides.findIndex((side) => side.includes(id))));
}

/** Returns the stretches of rows that are cut off from the largest side. */
export function cutOffRows(state: RaftState): { first: number; last: number; label: string }[] {
  const sides = sidesOf(state);
  const ids = state.nodes.map(({ id }) => id);
  if (ids.length > 1 && sides.length === ids.length)
    return [{ first: 0, last: ids.length - 1, label: 'all links cut' }];
  return rowsBySide(state)
    .filter(({ value }) => value > 0)
    .map(({ value, first, last }) => {
      const others = sides[value]?.filter((id) => !ids.slice(first, last + 1).includes(id)) ?? [];
      const label = others.length > 0 ? `cut off with ${lettersText(others)}` : 'cut off';
      return { first, last, label };
    });
}
