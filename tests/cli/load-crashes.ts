// Produces the files that SQLite leaves if it is killed before, or halfway through, each change to a
// file. The writer is the WebAssembly build, because its file system can be observed on any platform.

import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import initialize from '@sqlite.org/sqlite-wasm';
import { MemoryFile, type ScratchFile } from '../../engine/sql/transfer/load/scratch.ts';
import { ScratchVfs } from '../../engine/sql/transfer/load/vfs.ts';
import { numbers } from '../engine/sql/api/sqlite-sample.ts';

/** The contents of each file, by its name. */
export type CrashState = Map<string, Uint8Array>;

/** Runs `script` on `in.db`, which has the table `numbers`, with `audit.db` attached. */
export async function crashStates(directory: string, mode: string, script: string) {
  const sqlite = await initialize();
  const files = new Map<string, ScratchFile>();
  const states: CrashState[] = [];
  const record = () => {
    const present = [...files].filter(([, file]) => file.sizeBytes > 0);
    states.push(
      new Map(present.map(([name, file]) => [name, file.read(0, file.sizeBytes).slice()])),
    );
  };
  class ObservedFile extends MemoryFile {
    override write(offset: number, bytes: Uint8Array) {
      for (const length of bytes.length < 512 ? [bytes.length] : [200, bytes.length]) {
        super.write(offset, bytes.subarray(0, length));
        record();
      }
    }
    override truncate(sizeBytes: number) {
      super.truncate(sizeBytes);
      record();
    }
    override close() {
      super.close();
      record();
    }
  }
  class ObservedVfs extends ScratchVfs {
    override fileBytesMax = Infinity;
    override file(name: string) {
      files.set(basename(name), super.file(name));
      return super.file(name);
    }
  }
  const vfs = new ObservedVfs(sqlite, () => new ObservedFile());
  const writer = new sqlite.oo1.DB(join(directory, 'in.db'), 'c', vfs.name);
  writer.exec({ sql: 'ATTACH ? AS audit', bind: [join(directory, 'audit.db')] });
  writer.exec(`PRAGMA page_size = 512; PRAGMA audit.page_size = 512;
    PRAGMA locking_mode = ${mode === 'WAL' ? 'EXCLUSIVE' : 'NORMAL'}; PRAGMA journal_mode = ${mode};
    CREATE TABLE audit.log (entry); ${numbers(30)} PRAGMA cache_size = 1`);
  const first = states.length;
  writer.exec(script);
  writer.close();
  const recorded = states.slice(first);
  vfs.close();
  return recorded;
}

/** Replaces the files of a directory, and returns the path of the database. */
export function restore(directory: string, state: CrashState): string {
  for (const name of readdirSync(directory)) rmSync(join(directory, name));
  for (const [name, bytes] of state) writeFileSync(join(directory, name), bytes);
  return join(directory, 'in.db');
}
