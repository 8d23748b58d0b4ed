// Lays out the reader's servers for LogMatrix.svelte. Any of a server's variables may be unknown.

import { clipped, entryText, nodeName } from '../judge/explain/text.ts';
import type { Request } from '../solutions/api.ts';
import { isLeader, type LogEntry, type Servers, type ServerView } from './frames.ts';

export interface LogCell {
  /** A `ghost` is an entry that has been deleted. `none`: the log has nothing here. */
  readonly kind: 'entry' | 'ghost' | 'none';
  readonly term?: number | undefined;
  readonly reach?: 'committed' | 'appended';
  /** The entry's content: `x=1` or `no-op`. */
  readonly label?: string;
  /** The term of the entry that this one replaced. */
  readonly replacedTerm?: number | undefined;
  /** The text for screen readers and the tooltip. */
  readonly description?: string;
}

interface LogRow {
  readonly id: number;
  readonly name: string;
  readonly isDown: boolean;
  readonly isLeader: boolean;
  /** The lines of text beside the name. */
  readonly status: readonly string[];
  /** One for each column. */
  readonly cells: readonly LogCell[];
}

export interface LogTable {
  readonly columns: readonly number[];
  readonly rows: readonly LogRow[];
  /** The index that stays in view if the columns have to scroll. */
  readonly notableIndex: number | undefined;
  /** Set if a narrow table should show only the terms, so that more columns are in view. */
  readonly isDense: boolean;
}

/** Leaves room for the value, which usually identifies the request. */
const KEY_CHARACTERS_MAX = 4;

export function logTableOf(
  servers: Servers,
  columns: readonly number[],
  isDense: boolean,
): LogTable {
  const rows = servers.map((server) => ({
    id: server.id,
    name: nodeName(server.id),
    isDown: !server.isUp,
    isLeader: isLeader(servers, server),
    status: statusLines(server),
    cells: columns.map((index) => cellAt(server, index)),
  }));
  return { columns, rows, notableIndex: notableIndex(servers, columns), isDense };
}

/** Returns two short lines. Calls to `leads` and `applied` stand in for unknown variables. */
export function statusLines({ isUp, variables, term: won, applied }: ServerView): [string, string] {
  const { role, term, votedFor, log } = variables;
  const termText = term !== undefined ? `term ${term}` : won !== undefined && `won term ${won}`;
  const vote = votedFor !== undefined && (votedFor ? `voted for ${nodeName(votedFor)}` : 'no vote');
  const progress = log === undefined && applied !== undefined && `applied index ${applied}`;
  return [joined(isUp ? role : 'down', termText), joined(vote, progress)];
}

function joined(...parts: (string | false | undefined)[]): string {
  return parts.filter(Boolean).join(', ');
}

/** Returns every index that a log has at any time, so that the columns never move. */
export function indexesOf(states: readonly Servers[]): number[] {
  const logs = new Set(states.flat().map(({ variables }) => variables.log ?? []));
  return [...new Set([...logs].flat().map(({ index }) => index))].sort((a, b) => a - b);
}

export function cellAt({ variables, deleted, applied }: ServerView, index: number): LogCell {
  const present = variables.log?.find((entry) => entry.index === index);
  const former = deleted.find((entry) => entry.index === index);
  const entry = present ?? former;
  if (entry === undefined) return { kind: 'none' };
  const isCommitted = index <= (variables.commitIndex ?? applied ?? -1);
  const status = !present ? 'deleted' : isCommitted ? 'committed' : 'uncommitted';
  const replaced = present && former;
  const history = replaced ? `, replaces ${fullText(replaced)}` : '';
  return {
    kind: present ? 'entry' : 'ghost',
    term: entry.term,
    reach: status === 'committed' ? status : 'appended',
    label: labelOf(entry.request),
    replacedTerm: replaced?.term,
    description: `Index ${index}: ${fullText(entry)}, ${status}${history}.`,
  };
}

/** Returns the column to keep in view: a deletion, the first difference, or the end of the logs. */
function notableIndex(servers: Servers, indexes: readonly number[]): number | undefined {
  const deletion = servers.flatMap(({ deleted }) => deleted)[0];
  const termsAt = (index: number): Set<number | undefined> =>
    new Set(
      servers
        .map((server) => cellAt(server, index))
        .flatMap(({ kind, term }) => (kind === 'none' ? [] : [term])),
    );
  return (
    deletion?.index ??
    indexes.find((index) => termsAt(index).size > 1) ??
    indexes.findLast((index) => termsAt(index).size > 0)
  );
}

function fullText({ term, request }: LogEntry): string {
  return `${entryText(request)}${term === undefined ? '' : ` of term ${term}`}`;
}

function labelOf(request: Request | undefined): string {
  if (request === undefined) return 'no-op';
  const { call } = request;
  const key = clipped(call.key || '""', KEY_CHARACTERS_MAX);
  if (call.kind === 'get') return `get ${key}`;
  return `${call.kind === 'put' ? '' : 'cas '}${key}=${call.value || '""'}`;
}
