// Formats a replay as text, for terminals.
//
//       S1: timer election
//       S1 -> S2: RequestVote term: 1
//       S2: saves term: 1
//           * S2 votes for S1 in term 1.

import { messageText, nodeName } from '../judge/explain-text.ts';
import type { Replay } from '../judge/replay.ts';
import { type Row, rowsOf } from './diagram.ts';

export function describeReplay(replay: Replay, code: string): string {
  const lines = rowsOf(replay).flatMap(linesOf);
  if (replay.earlier.length > 0) lines.unshift('  (The start of the run is not shown.)');
  const line = replay.events[replay.divergence ?? -1]?.line;
  if (line !== undefined) lines.push(`Line ${line}: ${code.split('\n')[line - 1]?.trim() ?? ''}`);
  return lines.join('\n');
}

function linesOf(row: Row): string[] {
  if (row.kind === 'verdict') return [row.say];
  if (row.kind === 'note') return [`      * ${row.say}`];
  if (row.kind === 'chips') return row.chips.map(({ text }) => `  ${nodeName(row.node)}: ${text}`);
  const { from, to } = row.message;
  const { label, details } = messageText(row.message);
  const remark = row.remark ? ` (${row.remark})` : '';
  return [`  ${nodeName(from)} -> ${nodeName(to)}${remark}: ${label} ${details}`.trimEnd()];
}
