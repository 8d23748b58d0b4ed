// The files of the storage lab, at the position where the reader left it.

import { savedRun } from '../../kit/page/saved-run.ts';
import { currentBranch } from '../../kit/play/branches.ts';
import { run, scriptOf } from '../../kit/play/history.ts';
import { bytesOf } from '../../systems/disk/projection.ts';
import { filesAt } from '../../systems/store/lsm/files.ts';
import { storageLab } from '../../systems/store/lsm/scenario.ts';
import type { ListedFile } from '../../systems/store/lsm/zip.ts';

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
