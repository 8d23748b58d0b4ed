// The files of the storage lab, at the position where the reader left it.

import { savedRun } from '../../kit/page/saved-run.ts';
import type { ListedFile } from '../../kit/page/zip.ts';
import { currentBranch } from '../../kit/play/branches.ts';
import { run, scriptOf } from '../../kit/play/history.ts';
import { filesAt } from '../../kit/worlds/lsm/files.ts';
import { storageLab } from '../../kit/worlds/lsm/scenario.ts';
import { bytesOf } from '../../kit/worlds/projections/files.ts';

export function labFiles(): ListedFile[] {
  const saved = savedRun(storageLab);
  const history = saved ? currentBranch(saved.branches).history : scriptOf(storageLab);
  const { entries } = run(storageLab, history);
  const files = filesAt(entries, saved?.cursor ?? entries.length);
  return files.map((file) => {
    const bytes = bytesOf(file);
    return { name: file.name, sizeBytes: bytes.length, read: async () => bytes };
  });
}
