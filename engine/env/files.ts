// The file system interface, which is the engine's only access to storage.
//
// Mounting a file system is asynchronous, because it acquires locks, handles or a database
// connection. Every call on a mounted file system is synchronous, so the core never awaits. The
// same code therefore runs in a worker on OPFS, in Node, in a page's memory and in the simulator.
//
// Files are append-only. They can be created, appended to, read, synced and deleted, but never
// overwritten or renamed. A log-structured store needs nothing more, and crashes are easy to reason
// about:
//
//     0            durableBytes              size
//     |== durable ==|- - - - volatile - - - -|
//      survives       any subset of sectors may survive, torn
//
// Every implementation follows these rules, which engine/conformance/ checks:
//
// 1. An `append` is immediately visible to `read` and in `size`, but may not survive a power cut.
//    It does survive the end of the process, with two exceptions: lazy appends made by the task
//    that was running, and, on IndexedDB, the latest appends if the process ends without notice.
// 2. `sync` requests that everything appended so far become durable, and `durableBytes` reports the
//    progress. It advances before `sync` returns on OPFS and Node, and later on IndexedDB, on
//    simulated disks and on Node with `syncs: 'later'`. It never overstates what is durable.
// 3. File and directory syncs take effect in the order in which they were requested. If one is
//    durable, so is every earlier one.
// 4. A new file is guaranteed to exist after a power cut only once `syncDirectory` has taken
//    effect. Until then, a deleted file may also reappear. A file's durable bytes are useless if
//    its directory entry is lost.
// 5. After a power cut, each 512-byte sector of the volatile part is independently kept, lost
//    (replaced by zeros or stale data) or torn, and the size is anywhere from `durableBytes` to the
//    old size. simulated/files-faulty.ts implements the worst case.
// 6. A full disk causes FERRIS_NO_SPACE. An append that throws has appended nothing.
// 7. A failed sync cannot be retried, because the operating system may have dropped the data and
//    still report success the next time, as fsync does on Linux. Every later sync of that file
//    therefore throws FERRIS_IO until the file system is mounted again.
// 8. Every call except `close` on a handle to a closed or deleted file throws FERRIS_CLOSED, but its
//    properties stay readable, and a sync that was requested before `close` still completes. A file
//    system can be mounted only once at a time, and a second mount fails with FERRIS_LOCKED.
// 9. A file that is synced with `growing` may have zeros preallocated after its end. `size` and
//    `read` exclude them while the file is open, and closing its last handle truncates them. After
//    a power cut or the end of the process, however, the file may end in zeros that were never
//    appended. A caller that passes `growing` must ignore them, as the log reader does.

import type { FerrisError } from '../base/errors.ts';

/** The unit in which a disk keeps or loses data in a power cut. */
export const SECTOR_BYTES = 512;

/** The maximum length of a file name in UTF-8 bytes. A name can contain any character but NUL. */
export const FILE_NAME_BYTES_MAX = 120;

/** A handle to an open file. All handles to one file see the same bytes. */
export interface File {
  readonly name: string;
  /** The number of bytes appended so far, whether durable or not. */
  readonly size: number;
  /**
   * The durability watermark: the number of bytes known to survive a power cut. All handles to a
   * file share it. After a mount it is 0, whatever the file's size, until a sync advances it.
   */
  readonly durableBytes: number;
  /**
   * Appends a copy of `bytes`. With `lazily`, they may be buffered until the current task ends, so
   * that many small appends become one system call. If the disk is then full, they stay buffered
   * and a later append or sync throws.
   * @throws FERRIS_NO_SPACE, FERRIS_IO, FERRIS_CLOSED
   */
  append(bytes: Uint8Array, lazily?: boolean): void;
  /**
   * Reads from `offset` into `into` and returns the number of bytes read, which is less than
   * `into.length` only at the end of the file.
   * @throws FERRIS_IO, FERRIS_CLOSED
   */
  read(offset: number, into: Uint8Array): number;
  /**
   * Requests that all bytes appended so far become durable; see `durableBytes`. Pass `growing` if
   * more appends and syncs will follow and trailing zeros are harmless; see rule 9.
   * @throws FERRIS_IO, FERRIS_CLOSED
   */
  sync(growing?: boolean): void;
  /** Closes the handle without syncing. Closing it again has no effect. */
  close(): void;
}

/**
 * The function that `wrapFiles` calls for each handle. It returns the members to override. If
 * `size` and `durableBytes` are among them, they must be getters.
 */
export type FileWrapper = (file: File) => Partial<Omit<File, 'name'>>;

/** A mounted file system, which is one flat directory of files. */
export interface Files {
  /** Returns the names of all files, sorted by UTF-16 code units. */
  list(): string[];
  exists(name: string): boolean;
  /**
   * Creates an empty file and opens it.
   * @throws FERRIS_EXISTS, FERRIS_NO_SPACE, FERRIS_TOO_LARGE, FERRIS_INVALID_ARGUMENT
   */
  create(name: string): File;
  /** Opens an existing file for reading and appending. @throws FERRIS_NOT_FOUND */
  open(name: string): File;
  /** Deletes a file and closes its handles. @throws FERRIS_NOT_FOUND */
  delete(name: string): void;
  /** Requests that all creations and deletions so far become durable. */
  syncDirectory(): void;
  /** True if every `syncDirectory` requested so far has taken effect. */
  readonly directoryDurable: boolean;
  /**
   * Called when a watermark advances after its `sync` has returned, and once when `failure` is set.
   * Backends that sync synchronously call it only for the latter.
   */
  onDurable: (() => void) | undefined;
  /**
   * The error from a failed asynchronous sync, or from the removal of the storage. Once it is set,
   * nothing more becomes durable until the next mount, and every call that modifies storage throws
   * it. Reads still work, unless the storage that they need was removed.
   */
  readonly failure: FerrisError | undefined;
  /** The number of files that should be deleted, if the platform limits their number. */
  readonly excessFiles?: number | undefined;
  /**
   * True if nothing that follows a sync can reach the storage before it. By default, the engine
   * assumes that only of a sync that completes before it returns.
   */
  readonly syncIsBarrier?: boolean | undefined;
  /** True if another product, such as LevelDB, keeps a database in the same directory. */
  readonly hasForeignFiles?: boolean | undefined;
  /** The file system beneath all wrappers. Only `wrapFiles` sets it. */
  readonly underlying?: Files | undefined;
}

/** Identifies a built-in backend. A database whose files belong to its servers reports 'cluster'. */
export type FilesKind = 'memory' | 'node' | 'opfs' | 'idb' | 'faulty' | 'cluster';

/** A mounted file system with the asynchronous operations that only its driver uses. */
export interface Volume<Kind extends string = FilesKind> {
  readonly kind: Kind;
  readonly name: string;
  readonly files: Files;
  /** True during an event after which the page may stop, so that a write must not wait for a task. */
  readonly isLeaving?: boolean;
  /** True if maintenance is due, so `upkeep` should be awaited before creating more files. */
  readonly upkeepDue: boolean;
  /**
   * Performs asynchronous maintenance, such as refilling a handle pool or draining a queue. Closing
   * a database also awaits it if a sync is pending, and seals the store if that sync has completed.
   */
  upkeep(): Promise<void>;
  /**
   * Writes lazily appended bytes now instead of at the end of the task. It never throws: if the
   * disk is full, the bytes stay buffered and a later append or sync throws.
   */
  writeBuffered?(): void;
  /**
   * Checks that the storage still exists. A backend has this method if writes can succeed after its
   * storage was removed. With `mayReuse`, it returns undefined if a check has only just succeeded.
   * @throws (rejects) the file system's `failure` if the storage was removed
   */
  confirm?(mayReuse?: boolean): Promise<void> | undefined;
  /**
   * Waits for the requested syncs to complete, then releases handles and locks.
   * @throws the file system's `failure`, after releasing them, so that data loss is reported
   */
  close(): Promise<void>;
}

/**
 * A storage backend for one database, as returned by `memoryFiles()` or `opfsFiles(name)`. A backend
 * of your own has its own kind, as in `FilesSource<'sqlite'>`.
 */
export interface FilesSource<Kind extends string = FilesKind> {
  readonly kind: Kind;
  readonly name: string;
  /**
   * Locks the storage and opens its file system.
   * @throws FERRIS_LOCKED if it is open elsewhere; FERRIS_UNSUPPORTED if the platform lacks it
   */
  mount(): Promise<Volume<Kind>>;
  /**
   * Permanently deletes the database, if there is one. `nodeFiles` can share its directory with an
   * application, so it deletes only the files that FerrisDB writes. The other backends delete all.
   * @throws FERRIS_LOCKED if it is open
   */
  destroy(options?: DestroyOptions): Promise<void>;
}

/** The part of a storage backend that a store needs. */
export type Mountable = Pick<FilesSource<string>, 'mount'>;

/** The options of `destroy`. */
export interface DestroyOptions {
  /**
   * First closes the database in every tab and worker that has opened it with `shared: true`. It
   * applies to `opfsFiles` and `idbFiles`. Default false.
   */
  readonly force?: boolean | undefined;
  /** Applies the wrappers, through which a backend can recognize its files. @internal */
  readonly wrap?: ((files: Files) => Files) | undefined;
}
