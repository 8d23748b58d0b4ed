// A virtual file system (VFS), the interface through which SQLite reaches its files. This one
// contains only scratch files, so SQL in the input cannot read or write any other file. It serves
// one connection, so it needs no locks, and its files are temporary, so it never syncs.

import type { Sqlite3Result, Sqlite3Static } from '@sqlite.org/sqlite-wasm';
import { FerrisError } from '../../../base/errors.ts';
import type { ScratchFile } from './scratch.ts';

type Installation = Required<Parameters<Sqlite3Static['vfs']['installVfs']>[0]>;

export const DATABASE_NAME = 'staging';

const OK = 0;
const PATH_BYTES_MAX = 512;
const UNIX_EPOCH_JULIAN_MS = 210_866_760_000_000n;

export class ScratchVfs {
  readonly name: string;
  /** The size to which SQLite may extend a file. */
  fileBytesMax = 0;
  /** The exception behind an I/O error, because an exception must not unwind SQLite's stack. */
  failure: unknown;
  readonly #sqlite: Sqlite3Static;
  readonly #createFile: () => ScratchFile;
  readonly #vfs: Installation['vfs']['struct'];
  readonly #io: Installation['io']['struct'];
  readonly #files = new Map<string, ScratchFile>();
  /** The name of each open file, by the address of its handle. */
  readonly #names = new Map<number, string>();

  constructor(sqlite: Sqlite3Static, createFile: () => ScratchFile) {
    const { capi, wasm } = sqlite;
    this.#sqlite = sqlite;
    this.#createFile = createFile;
    this.#io = Object.assign(new capi.sqlite3_io_methods(), { $iVersion: 1 });
    this.#vfs = Object.assign(new capi.sqlite3_vfs(), {
      $iVersion: 2,
      $szOsFile: wasm.sizeofIR('*')!,
      $mxPathname: PATH_BYTES_MAX,
    });
    this.name = `scratch-${this.#vfs.pointer}`;
    sqlite.vfs.installVfs({
      io: { struct: this.#io, methods: this.#fileMethods() },
      vfs: { struct: this.#vfs, methods: this.#systemMethods(), name: this.name },
    });
  }

  /** Returns the file with this name, and creates it if necessary. */
  file(name: string): ScratchFile {
    const file = this.#files.get(name) ?? this.#createFile();
    this.#files.set(name, file);
    return file;
  }

  close(): void {
    for (const name of this.#files.keys()) this.#delete(name);
    this.#sqlite.capi.sqlite3_vfs_unregister(this.#vfs);
    this.#vfs.dispose();
    this.#io.dispose();
  }

  #systemMethods(): Installation['vfs']['methods'] {
    const { capi, wasm } = this.#sqlite;
    const nameAt = (address: number): string => wasm.cstrToJs(address) ?? '';
    return {
      xOpen: (_vfs, name, handle, flags, flagsOut) => {
        this.#names.set(handle, nameAt(name) || unnamed(handle));
        wasm.pokePtr(handle, this.#io.pointer);
        if (flagsOut) wasm.poke32(flagsOut, flags);
        return OK;
      },
      xDelete: (_vfs, name) => this.#attempt(() => this.#delete(nameAt(name))),
      xAccess: (_vfs, name, _flags, out) => {
        wasm.poke32(out, this.#files.get(nameAt(name))?.sizeBytes ? 1 : 0);
        return OK;
      },
      xFullPathname: (_vfs, name, length, out) =>
        wasm.cstrncpy(out, name, length) < length ? OK : capi.SQLITE_CANTOPEN,
      xCurrentTimeInt64: (_vfs, out) => {
        wasm.poke64(out, UNIX_EPOCH_JULIAN_MS + BigInt(Date.now()));
        return OK;
      },
    };
  }

  #fileMethods(): Installation['io']['methods'] {
    const { capi, wasm } = this.#sqlite;
    const fileOf = (handle: number): ScratchFile => this.file(this.#names.get(handle)!);
    const memory = (address: number, length: number): Uint8Array =>
      wasm.heap8u().subarray(address, address + length);
    return {
      xClose: (handle) => this.#attempt(() => this.#delete(unnamed(handle))),
      xRead: (handle, address, length, offset) => {
        const file = fileOf(handle);
        const available = Math.max(0, Math.min(length, file.sizeBytes - Number(offset)));
        // SQLite would pad a truncated page with zeros. It reads one only if no log replaces it.
        if (available > 0 && available < length && this.#names.get(handle) === DATABASE_NAME)
          return capi.SQLITE_CORRUPT;
        const target = memory(address, length).fill(0, available);
        const code = this.#attempt(() => target.set(file.read(Number(offset), available)));
        return code === OK && available < length ? capi.SQLITE_IOERR_SHORT_READ : code;
      },
      xWrite: (handle, address, length, offset) =>
        this.#attempt(() => {
          if (Number(offset) + length > this.fileBytesMax) throw tooMuchData();
          fileOf(handle).write(Number(offset), memory(address, length));
        }),
      xTruncate: (handle, size) => this.#attempt(() => fileOf(handle).truncate(Number(size))),
      xFileSize: (handle, out) => {
        wasm.poke64(out, BigInt(fileOf(handle).sizeBytes));
        return OK;
      },
      xCheckReservedLock: (_handle, out) => {
        wasm.poke32(out, 0);
        return OK;
      },
      xSync: () => OK,
      xLock: () => OK,
      xUnlock: () => OK,
      xFileControl: () => capi.SQLITE_NOTFOUND,
      xDeviceCharacteristics: () => 0,
    };
  }

  #delete(name: string): void {
    this.#files.get(name)?.close();
    this.#files.delete(name);
  }

  /** Runs a file operation, and returns its result code. */
  #attempt(operation: () => void): Sqlite3Result {
    try {
      operation();
      return OK;
    } catch (error) {
      this.failure ??= error;
      return this.#sqlite.capi.SQLITE_IOERR;
    }
  }
}

/** SQLite opens a file without a name for a large sort, and expects closing to delete it. */
function unnamed(handle: number): string {
  return `unnamed-${handle}`;
}

function tooMuchData(): FerrisError {
  const message =
    'the input generates far more data than it contains; run it with sqlite3, and load the database file';
  return new FerrisError('FERRIS_TOO_LARGE', message);
}
