// The public API: the exports of `ferrisdb` that Node and browsers share.
//
//     import { nodeFiles, open } from 'ferrisdb';
//     const db = await open({ files: nodeFiles('data'), encoding: 'utf8' });
//     await db.put('order 1', 'two coffees');
//     for await (const [key, value] of db.scan({ prefix: 'order' })) console.log(key, value);
//     await db.close();
//
// This API is deliberately small. It contains what an application needs to store data, with an
// example at each declaration. The entry points in package/ add `openLazy` and what needs Node.

// Change streams, for `db.changes`.
export type {
  ChangeCommit,
  ChangeStream,
  ChangeStreamOptions,
} from './api/change-stream.ts';
export type { Change, ChangesOptions } from './api/changes.ts';
export type { ClusterVerifyReport } from './api/cluster/cluster-admin.ts';
// The types for `connect`, which needs Node.
export type {
  ClusterDatabase,
  ClusterStatus,
  CommitPath,
} from './api/cluster/cluster-database.ts';
// A cluster on a network that the application provides.
export { type ClusterMembership, joinCluster } from './api/cluster/cluster-database.ts';
export type {
  ClusterRestoreOptions,
  ClusterRestoreReport,
  RestoreProgress,
} from './api/cluster/cluster-restore.ts';
export type { ClusterStatusOptions } from './api/cluster/cluster-status.ts';
export type { NumberOptions, Operand } from './api/counters.ts';
// Argument and result types.
export type { Database, PutOptions, WriteOptions } from './api/database.ts';
export type { BorrowOptions } from './api/direct.ts';
export type {
  BytesLike,
  Codec,
  Encodable,
  Encoded,
  Encoding,
  JsonValue,
  KeyEncoding,
  ValueEncoding,
  ValueOptions,
} from './api/encoding.ts';
export { json } from './api/encoding.ts';
// Opening a database.
export { type OpenOptions, open } from './api/open.ts';
export type { BatchOperation, KeyRange } from './api/operations.ts';
export type {
  DatabaseSnapshot,
  Reader,
  ReadOptions,
  SyncEntries,
  SyncReader,
} from './api/reader.ts';
export { type RepairSourceOptions, repair } from './api/repair.ts';
// Restoring a backup.
export { restore } from './api/restore.ts';
export type { ChangeLog, RetentionOptions } from './api/retention.ts';
export type {
  EntryScan,
  OrderedRange,
  ScanEncodings,
  ScanOptions,
} from './api/scan.ts';
export type { ImportOptions } from './api/streams.ts';
export type { SubscribeOptions } from './api/subscription.ts';
// Transactions, for `db.transact`.
export type { TransactOptions, TransactSyncOptions } from './api/transact.ts';
export {
  type Committed,
  type SyncTransaction,
  type Transaction,
  withVersionstamp,
} from './api/transaction.ts';
export type { WatchOptions } from './api/watch.ts';
// Errors.
export { type ErrorCode, FerrisError, isFerrisError } from './base/errors.ts';
// A cluster in virtual time, for tests.
export {
  SimulatedCluster,
  type SimulatedClusterOptions,
} from './console/simulated-cluster.ts';

// Storage backends.
export { Directory, type StoredFile } from './env/directory.ts';
export type {
  DestroyOptions,
  File,
  Files,
  FilesKind,
  FilesSource,
  FileWrapper,
  Volume,
} from './env/files.ts';
export { type MemoryOptions, memoryFiles } from './env/files-memory.ts';
export { wrapFiles } from './env/files-wrapped.ts';
export { idbFiles } from './env/idb/files-idb.ts';
export { opfsFiles } from './env/opfs/files-opfs.ts';
export type { CheckpointReport } from './lsm/backup.ts';
export type { SyncMode } from './lsm/options.ts';
export type { RepairReport } from './lsm/repair.ts';
export type { RestoreReport } from './lsm/restorer.ts';
export type { VerifyReport } from './lsm/verify.ts';
export type { RecoveryReport } from './lsm/wal/recovery-report.ts';
// Composite keys.
export { Subspace } from './txn/subspace.ts';
export type { Isolation } from './txn/transaction-state.ts';
export * as tuple from './txn/tuple.ts';
