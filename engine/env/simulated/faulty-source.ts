// A storage backend on a simulated disk, which `open` accepts like any other.

import { FerrisError } from '../../base/errors.ts';
import type { FilesSource, Volume } from '../files.ts';
import { FaultyFiles, type FaultyOptions, type RestartOptions } from './files-faulty.ts';

/** A storage backend whose disk supports fault injection and persists across power cuts. */
export interface FaultySource extends FilesSource {
  /** The machine's current disk. Each restart or mount replaces this object. */
  readonly disk: FaultyFiles;
  /** Restarts the machine after `disk.powerCut()`, so that it can be mounted again. */
  restart(options?: RestartOptions): FaultyFiles;
}

/**
 * Returns a storage backend on a simulated disk.
 * @throws (from `mount`) FERRIS_LOCKED if it is mounted; FERRIS_POWER_CUT until `restart`
 */
export function faultyFiles(name = 'faulty', options: FaultyOptions = {}): FaultySource {
  let disk = new FaultyFiles(options);
  let mounted: FaultyFiles | undefined;
  const throwIfMounted = () => {
    if (mounted !== disk || disk.isDead) return;
    throw new FerrisError(
      'FERRIS_LOCKED',
      `the simulated disk "${name}" is already mounted; close it first`,
    );
  };
  return {
    kind: 'faulty',
    name,
    get disk() {
      return disk;
    },
    restart(restartOptions) {
      disk = disk.restart(restartOptions);
      return disk;
    },
    async mount() {
      throwIfMounted();
      disk = disk.reopen();
      const files = disk;
      mounted = files;
      return volumeOf(name, files, () => {
        if (mounted === files) mounted = undefined;
      });
    },
    async destroy() {
      throwIfMounted();
      disk = new FaultyFiles(options);
    },
  };
}

function volumeOf(name: string, files: FaultyFiles, onClose: () => void): Volume {
  const completeSyncs = (): void => {
    if (!files.isDead && files.syncsPending > 0) files.completeSync();
  };
  return {
    kind: 'faulty',
    name,
    files,
    upkeepDue: false,
    upkeep: async () => completeSyncs(),
    async close() {
      completeSyncs();
      files.shut();
      onClose();
    },
  };
}
