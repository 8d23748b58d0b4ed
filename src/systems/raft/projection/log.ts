// The projected state of one server's Raft log.
//
//     index      1   2   3   4   5   6
//     entries   [1] [1] [2] [2] (2) (2)     [ ] durable here   ( ) in memory alone
//                        |       |
//                   applied   committed     as far as this server knows
//
// `base` is the snapshot's last index, and entries up to it are not listed.

export type EntryKind = 'noop' | 'command' | 'configuration';

export interface LogEntry {
  readonly index: number;
  readonly term: number;
  readonly kind: EntryKind;
  /** On this server's disk. */
  readonly persisted: boolean;
}

export interface LogView {
  /** The last index covered by the snapshot, or 0 if there is no snapshot. */
  readonly base: number;
  /** Contiguous entries, starting at `base + 1`. */
  readonly entries: readonly LogEntry[];
  readonly commitIndex: number;
  readonly appliedIndex: number;
}

export const EMPTY_LOG: LogView = {
  base: 0,
  entries: [],
  commitIndex: 0,
  appliedIndex: 0,
};

export function lastIndex({ base, entries }: LogView): number {
  return base + entries.length;
}

export function entryAt({ base, entries }: LogView, index: number): LogEntry | undefined {
  return entries[index - base - 1];
}

/** Appends entries to the log. */
export function append(
  log: LogView,
  firstIndex: number,
  terms: readonly number[],
  kinds: readonly EntryKind[],
): LogView {
  const before = firstIndex <= lastIndex(log) ? cutOff(log, firstIndex - 1) : log;
  const added = terms.map((term, i) => ({
    index: firstIndex + i,
    term,
    kind: kinds[i] ?? 'command',
    persisted: false,
  }));
  return { ...before, entries: [...before.entries, ...added] };
}

/** Truncates the log after index `last`. */
export function cutOff(log: LogView, last: number): LogView {
  return { ...log, entries: log.entries.filter(({ index }) => index <= last) };
}

/** Marks the entries up to `last` as durable. */
export function persist(log: LogView, last: number): LogView {
  if (!log.entries.some(({ index, persisted }) => !persisted && index <= last)) return log;
  const entries = log.entries.map((entry) =>
    entry.persisted || entry.index > last ? entry : { ...entry, persisted: true },
  );
  return { ...log, entries };
}

/** Advances the snapshot to `base`, and drops entries that do not follow on from it. */
export function rebase(log: LogView, base: number): LogView {
  const entries = log.entries.filter(({ index }) => index > base);
  const follows = entries[0]?.index === base + 1;
  return {
    ...log,
    base,
    entries: follows ? entries : [],
    commitIndex: Math.max(log.commitIndex, base),
    appliedIndex: Math.max(log.appliedIndex, base),
  };
}

/**
 * Returns the log that a server recovered from its disk.
 * @param kindOf looks up an entry's kind in the other servers' logs
 */
export function recovered(
  firstIndex: number,
  terms: readonly number[],
  appliedIndex: number,
  kindOf: (index: number, term: number) => EntryKind,
): LogView {
  const entries = terms.map((term, i) => {
    const index = firstIndex + i;
    return { index, term, kind: kindOf(index, term), persisted: true };
  });
  const base = firstIndex - 1;
  return { base, entries, commitIndex: Math.max(appliedIndex, base), appliedIndex };
}
