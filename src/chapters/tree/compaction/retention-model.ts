// A model of compaction's retention rules that explains why each entry is kept or dropped.
//
//     versions of k    2   4  |S=4|  5  7     snapshots divide the versions into groups
//     kept                 4            7     the newest version of each group
//
// The figure reads the kept entries back from the tables that the engine wrote. This model only
// supplies the reasons, and a test checks that the two agree.

/** An input entry of a flush or compaction. */
export interface KeyEntry {
  readonly key: string;
  readonly sequence: number;
  readonly isDelete: boolean;
}

export interface Judged extends KeyEntry {
  readonly isKept: boolean;
  readonly why: string;
}

/**
 * Decides whether each entry is kept, and gives the reason.
 * @param entries the input entries, in any order
 * @param snapshots the sequence numbers of the open snapshots, ascending
 * @param isDeeper reports whether an older run may contain the key
 */
export function judge(
  entries: readonly KeyEntry[],
  snapshots: readonly number[],
  isDeeper: (key: string) => boolean,
): Judged[] {
  return entries.map((entry) => {
    const newer = entries
      .filter(({ key, sequence }) => key === entry.key && sequence > entry.sequence)
      .sort((a, b) => a.sequence - b.sequence);
    const next = newer[0];
    const seenBy = snapshots.find((snapshot) => snapshot >= entry.sequence);
    if (next !== undefined && (seenBy === undefined || next.sequence <= seenBy))
      return dropped(entry, `${next.sequence} hides it from every reader`);
    // A snapshot taken before the first write sees nothing.
    const below = snapshots.findLast((snapshot) => snapshot > 0 && snapshot < entry.sequence);
    if (entry.isDelete) return judgeDelete(entry, below, isDeeper(entry.key));
    if (next === undefined) return kept(entry, 'it is what readers see now');
    return kept(entry, `the snapshot at ${seenBy} sees it`);
  });
}

function judgeDelete(entry: KeyEntry, below: number | undefined, isDeeper: boolean): Judged {
  if (below !== undefined)
    return kept(
      entry,
      `the snapshot at ${below} can see an older value, which others must not see`,
    );
  if (isDeeper) return kept(entry, `an older run may hold ${entry.key}`);
  return dropped(entry, 'nothing is left for it to hide');
}

function kept(entry: KeyEntry, why: string): Judged {
  return { ...entry, isKept: true, why };
}

function dropped(entry: KeyEntry, why: string): Judged {
  return { ...entry, isKept: false, why };
}
