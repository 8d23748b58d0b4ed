// The contents and the names of log entries, which a story and a drawing must agree on.

import type { Row } from '../store/tables.ts';
import type { Request } from './projection/clients.ts';
import type { LogEntry } from './projection/log.ts';
import type { RaftState } from './projection/state.ts';

/** The contents of an entry: a write, or else a word such as `no-op`. */
export type Contents = Row | string;

/** Returns the names by which a step highlights these servers' entries at an index. */
export function entryParts(servers: readonly number[], index: number): string[] {
  return servers.map((id) => `entry-${id}-${index}`);
}

export function contentsOfRequest({ call, key, value }: Request): Contents {
  return call === 'put' || call === 'delete' ? { key, value, sequence: 0 } : call;
}

export function contentsOf({ commands }: RaftState, { index, term, kind }: LogEntry): Contents {
  if (kind !== 'command') return kind === 'noop' ? 'no-op' : 'config';
  const { operation } = commands.findLast((one) => one.index === index && one.term === term) ?? {};
  return operation ? contentsOfRequest(operation) : 'entry';
}

/** Returns the entry that stands for several: the last command, if there is one. */
export function mainEntry(entries: readonly LogEntry[]): LogEntry | undefined {
  return entries.findLast(({ kind }) => kind === 'command') ?? entries.at(-1);
}
