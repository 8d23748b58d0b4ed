// The names of a replicated server's files.
//
//     000002.rft           the Raft log: term, vote and entries
//     000120.snp           the snapshot up to entry 120
//     g000003-000007.wal   a file of generation 3 of the state machine, if it keeps files
//     000004.run           marks the fourth start of a client
//     000003.val           the values that a log server holds
//
// Logs are numbered in order of creation. Snapshots are numbered by index, so a snapshot has the
// same name on every server.

export type ServerFileKind = 'raft-log' | 'snapshot' | 'run' | 'batches';

const EXTENSIONS = { 'raft-log': 'rft', snapshot: 'snp', run: 'run', batches: 'val' } as const;

export function serverFileName(kind: ServerFileKind, number: number): string {
  return `${String(number).padStart(6, '0')}.${EXTENSIONS[kind]}`;
}

/** Returns the numbers of all files of a kind, in ascending order. */
export function numbersOf(kind: ServerFileKind, names: readonly string[]): number[] {
  const ending = `.${EXTENSIONS[kind]}`;
  const numbers: number[] = [];
  for (const name of names) {
    const number = name.endsWith(ending) ? Number(name.slice(0, -ending.length)) : Number.NaN;
    if (Number.isSafeInteger(number) && serverFileName(kind, number) === name) numbers.push(number);
  }
  return numbers.sort((a, b) => a - b);
}

/**
 * Returns the number that seeds the checksums of a Raft log in place of its file number. The state
 * machine's WALs use the same file numbers on the same disk, and after a power failure a block may
 * expose its previous contents. A WAL record could then pass as a Raft record, or the reverse
 * (decision 0002).
 */
export function raftLogSeal(number: number): number {
  return RAFT_LOG_SEALS + number;
}

/** Far above the file numbers of any store. */
const RAFT_LOG_SEALS = 0x5200_0000;

/** Returns the prefix of a generation's file names. */
export function generationPrefix(generation: number): string {
  return `g${String(generation).padStart(6, '0')}-`;
}

/** Splits a file name into its generation and the rest. Returns undefined if it has no prefix. */
export function inGeneration(name: string): { generation: number; name: string } | undefined {
  const [, digits, rest] = /^g(\d{6,16})-(.+)$/.exec(name) ?? [];
  return rest === undefined ? undefined : { generation: Number(digits), name: rest };
}
