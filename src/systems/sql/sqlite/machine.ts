// Runs SQLite on a `RecordingDisk`, through a virtual file system (VFS). There is one connection at
// a time, so locks always succeed. Like SQLite's Unix VFS, this one syncs the directory with the
// first sync of a journal or log, and after a deletion if SQLite requests it.

import initialize, { type Database, type Sqlite3Static } from '@sqlite.org/sqlite-wasm';
import { type Change, DATABASE, RecordingDisk } from './disk.ts';

type Installation = Required<Parameters<Sqlite3Static['vfs']['installVfs']>[0]>;

export interface Read {
  readonly file: string;
  readonly offset: number;
  readonly length: number;
}

const OK = 0;
const PATH_BYTES_MAX = 512;

export class Machine {
  disk = new RecordingDisk(new Map());
  /** The reads since the caller last cleared this list. */
  reads: Read[] = [];
  readonly #sqlite: Sqlite3Static;
  /** The open files, by the address of their handle. */
  readonly #handles = new Map<number, { file: string; needsDirectorySync: boolean }>();
  readonly #images = new Map<string, Uint8Array>();
  #connection: Database | undefined;
  #seed = 0;

  static async start(): Promise<Machine> {
    // The library reads and deletes this global. Without it, failed statements are also logged.
    Object.assign(globalThis, { sqlite3ApiConfig: { warn: () => {} } });
    return new Machine(await initialize());
  }

  private constructor(sqlite: Sqlite3Static) {
    const { capi, wasm } = sqlite;
    this.#sqlite = sqlite;
    const io = Object.assign(new capi.sqlite3_io_methods(), { $iVersion: 1 });
    const sizes = { $iVersion: 1, $szOsFile: wasm.sizeofIR('*')!, $mxPathname: PATH_BYTES_MAX };
    const struct = Object.assign(new capi.sqlite3_vfs(), sizes);
    // SQLite seeds its random numbers from the default VFS.
    sqlite.vfs.installVfs({
      io: { struct: io, methods: this.#fileMethods() },
      vfs: { struct, methods: this.#systemMethods(io.pointer), name: 'recording', asDefault: true },
    });
  }

  /** Returns a disk with the database that these statements create. */
  diskWith(sql: string): RecordingDisk {
    let image = this.#images.get(sql);
    if (!image) {
      const database = new this.#sqlite.oo1.DB(':memory:').exec(sql);
      image = this.#sqlite.capi.sqlite3_js_db_export(database);
      database.close();
      this.#images.set(sql, image);
    }
    return new RecordingDisk(new Map([[DATABASE, image]]));
  }

  /**
   * Abandons the previous connection, as a crash would, and opens the database on `disk`.
   * @param seed determines the random salts of journals and logs, so vary it between restarts
   */
  boot(disk: RecordingDisk, seed = 0): Database {
    this.disk = this.disk.rewoundTo(0); // receives the writes that closing makes
    this.#connection?.close();
    this.disk = disk;
    this.reads = [];
    this.#seed = seed;
    this.#sqlite.wasm.exports['sqlite3_randomness'](0, 0);
    this.#connection = new this.#sqlite.oo1.DB(DATABASE, 'w');
    return this.#connection;
  }

  #systemMethods(fileMethods: number): Installation['vfs']['methods'] {
    const { wasm } = this.#sqlite;
    const nameAt = (address: number): string => wasm.cstrToJs(address) ?? '';
    return {
      xOpen: (_vfs, name, handle, flags, flagsOut) => {
        const file = nameAt(name);
        if (!this.disk.read(file)) this.disk.change(file, { op: 'create' });
        this.#handles.set(handle, { file, needsDirectorySync: file !== DATABASE });
        wasm.pokePtr(handle, fileMethods);
        return flagsOut ? this.#respond(flagsOut, flags) : OK;
      },
      xDelete: (_vfs, name, syncsDirectory) => {
        this.disk.change(nameAt(name), { op: 'delete' });
        if (syncsDirectory) this.disk.change(nameAt(name), { op: 'sync-directory' });
        return OK;
      },
      xAccess: (_vfs, name, _flags, out) =>
        this.#respond(out, this.disk.read(nameAt(name))?.length ? 1 : 0),
      xFullPathname: (_vfs, name, length, out) => {
        wasm.cstrncpy(out, name, length);
        return OK;
      },
      xRandomness: (_vfs, length, out) => {
        this.#memory(out, length).fill(0);
        return this.#respond(out, this.#seed);
      },
    };
  }

  #fileMethods(): Installation['io']['methods'] {
    const { capi, wasm } = this.#sqlite;
    const opened = (handle: number) => this.#handles.get(handle)!;
    const change = (handle: number, made: Change): typeof OK => {
      this.disk.change(opened(handle).file, made);
      return OK;
    };
    return {
      xRead: (handle, address, length, position) => {
        const { file } = opened(handle);
        const offset = Number(position);
        const bytes = this.disk.read(file)?.subarray(offset, offset + length) ?? [];
        this.reads.push({ file, offset, length });
        this.#memory(address, length).fill(0).set(bytes);
        return bytes.length < length ? capi.SQLITE_IOERR_SHORT_READ : OK;
      },
      xWrite: (handle, address, length, offset) => {
        const bytes = this.#memory(address, length).slice();
        return change(handle, { op: 'write', offset: Number(offset), bytes });
      },
      xTruncate: (handle, size) => change(handle, { op: 'truncate', offset: Number(size) }),
      xSync: (handle) => {
        change(handle, { op: 'sync' });
        if (opened(handle).needsDirectorySync) change(handle, { op: 'sync-directory' });
        opened(handle).needsDirectorySync = false;
        return OK;
      },
      xFileSize: (handle, out) => {
        wasm.poke64(out, BigInt(this.disk.read(opened(handle).file)?.length ?? 0));
        return OK;
      },
      xCheckReservedLock: (_handle, out) => this.#respond(out, 0),
      xClose: () => OK,
      xLock: () => OK,
      xUnlock: () => OK,
      xFileControl: () => capi.SQLITE_NOTFOUND,
      xDeviceCharacteristics: () => capi.SQLITE_IOCAP_POWERSAFE_OVERWRITE as never,
    };
  }

  #memory(address: number, length: number): Uint8Array {
    return this.#sqlite.wasm.heap8u().subarray(address, address + length);
  }

  #respond(address: number, value: number): typeof OK {
    this.#sqlite.wasm.poke32(address, value);
    return OK;
  }
}
