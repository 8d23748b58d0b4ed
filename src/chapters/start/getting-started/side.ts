// One side of the comparison: a real database on one backend, and the contents of its files.
//
// The engine comes from the console's module, so this file imports only its types.

import type { Library } from '../../../kit/engine.ts';
import type { Entry } from '../../../systems/store/lsm/state.ts';

type Engine = typeof Library;

export interface StoredFile {
  readonly name: string;
  readonly kind: string;
  readonly sizeBytes: number;
  /** Empty unless the file is a log or a table. */
  readonly entries: readonly Entry[];
}

export interface Contents {
  readonly keys: readonly Entry[];
  readonly files: readonly StoredFile[];
  /** The backend in use, which differs from the requested one after a fallback. */
  readonly kind: Library.FilesKind;
  /** The number of log records that the last recovery replayed. */
  readonly replayed: number;
  readonly isInOtherTab: boolean;
}

export interface Side {
  readonly shell: Library.FerrisConsole;
  /** Returns the database, after opening it again if another tab has erased it. */
  database(): Promise<Library.Database<'utf8'>>;
  read(): Promise<Contents>;
  /** Deletes the database. The next call creates an empty one. */
  erase(): Promise<void>;
}

export async function openSide(backend: 'memoryFiles' | 'opfsFiles'): Promise<Side> {
  // The `ferrisdb` global (src/site/Console.astro) knows the module's URL.
  const { ferrisdb } = window as unknown as { ferrisdb: { load(): Promise<Engine> } };
  const engine = await ferrisdb.load();
  const shell = new engine.FerrisConsole();
  const files = engine[backend]('try-it');
  await shell.open({ files });
  const database = async () => {
    await shell.has('').catch(() => shell.close());
    return engine.FerrisConsole.ownerOf(shell).reopen();
  };
  return {
    shell,
    database,
    read: async () => contentsOf(engine, await database()),
    async erase() {
      await shell.close();
      // Without any storage, OPFS has fallen back to memory, which closing has emptied.
      await files.destroy({ force: true }).catch((error: unknown) => {
        if (!engine.isFerrisError(error, 'FERRIS_UNSUPPORTED')) throw error;
      });
    },
  };
}

async function contentsOf(engine: Engine, db: Library.Database<'utf8'>): Promise<Contents> {
  const { admin } = engine.Database.backendOf(db);
  const files: StoredFile[] = [];
  for (const { name, kind } of (await admin.verify()).files) {
    try {
      const bytes = await admin.readFile(name);
      const entries = entriesOf(engine, name, bytes);
      files.push({ name, kind, sizeBytes: bytes.length, entries });
    } catch (error) {
      // A compaction may have deleted the file since it was listed.
      if (!engine.isFerrisError(error, 'FERRIS_NOT_FOUND')) throw error;
    }
  }
  const keys = (await db.scan().all()).map(([key, value]) => ({ key, value, sequence: 0 }));
  const isInOtherTab = db.runsIn === 'another tab';
  return { keys, files, kind: db.kind, replayed: db.report.records, isInOtherTab };
}

function entriesOf(engine: Engine, name: string, bytes: Uint8Array): Entry[] {
  const entries: Entry[] = [];
  const add = (kind: number, key: Uint8Array, stored: Uint8Array, sequence: number): void => {
    const value = kind === engine.KIND_DELETE ? null : engine.text(stored);
    entries.push({ key: engine.text(key), value, sequence });
  };
  if (name.endsWith('.sst')) {
    const disk = new engine.MemoryFiles();
    disk.create(name).append(bytes);
    const cursor = engine.Table.open(disk, name, Number.parseInt(name, 10)).cursor();
    for (cursor.seekToFirst(); cursor.valid; cursor.next())
      add(cursor.kind, cursor.key, cursor.value, cursor.sequence);
  } else if (name.endsWith('.wal')) {
    for (const { kind, offset, size, children } of engine.describeFile(name, bytes).children ??
      []) {
      const batch = children?.find((field) => field.name === 'sequence');
      if (batch && kind !== 'corrupt')
        engine.readBatch(bytes.subarray(batch.offset, offset + size), add);
    }
  }
  return entries;
}
