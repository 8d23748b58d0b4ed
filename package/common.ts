// The exports of `ferrisdb` that Node and browsers share.
//
//     import { nodeFiles, open } from 'ferrisdb';
//     const db = await open({ files: nodeFiles('data'), encoding: 'utf8' });
//     await db.put('order 1', 'two coffees');
//     for await (const [key, value] of db.scan({ prefix: 'order' })) console.log(key, value);
//     await db.close();
//
// This API is deliberately small. It contains what an application needs to store data, with an
// example at each declaration. The rest of the engine is exported from `ferrisdb/engine`.

// Change streams, for `db.changes`.
export type {
  ChangeCommit,
  ChangeStream,
  ChangeStreamOptions,
} from '../engine/api/change-stream.ts';
export type { Change, ChangesOptions } from '../engine/api/changes.ts';
export type { ClusterVerifyReport } from '../engine/api/cluster/cluster-admin.ts';
// The types for `connect`, which node.ts and browser.ts export.
export type {
  ClusterDatabase,
  ClusterStatus,
  CommitPath,
} from '../engine/api/cluster/cluster-database.ts';
// A cluster on a network that the application provides.
export { type ClusterMembership, joinCluster } from '../engine/api/cluster/cluster-database.ts';
export type {
  ClusterRestoreOptions,
  ClusterRestoreReport,
  RestoreProgress,
} from '../engine/api/cluster/cluster-restore.ts';
export type { ClusterStatusOptions } from '../engine/api/cluster/cluster-status.ts';
export type { NumberOptions, Operand } from '../engine/api/counters.ts';
// Argument and result types.
export type { Database, PutOptions, WriteOptions } from '../engine/api/database.ts';
export type { BorrowOptions } from '../engine/api/direct.ts';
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
} from '../engine/api/encoding.ts';
export { json } from '../engine/api/encoding.ts';
// Opening a database.
export { type OpenOptions, open } from '../engine/api/open.ts';
export { openLazy } from '../engine/api/open-lazy.ts';
export type { BatchOperation, KeyRange } from '../engine/api/operations.ts';
export type {
  DatabaseSnapshot,
  Reader,
  ReadOptions,
  SyncEntries,
  SyncReader,
} from '../engine/api/reader.ts';
export { type RepairSourceOptions, repair } from '../engine/api/repair.ts';
// Restoring a backup.
export { restore } from '../engine/api/restore.ts';
export type { ChangeLog, RetentionOptions } from '../engine/api/retention.ts';
export type {
  EntryScan,
  OrderedRange,
  ScanEncodings,
  ScanOptions,
} from '../engine/api/scan.ts';
export type { ImportOptions } from '../engine/api/streams.ts';
export type { SubscribeOptions } from '../engine/api/subscription.ts';
// Transactions, for `db.transact`.
export type { TransactOptions, TransactSyncOptions } from '../engine/api/transact.ts';
export {
  type Committed,
  type SyncTransaction,
  type Transaction,
  withVersionstamp,
} from '../engine/api/transaction.ts';
export type { WatchOptions } from '../engine/api/watch.ts';
// Errors.
export { type ErrorCode, FerrisError, isFerrisError } from '../engine/base/errors.ts';
// A cluster in virtual time, for tests.
export {
  SimulatedCluster,
  type SimulatedClusterOptions,
} from '../engine/console/simulated-cluster.ts';

// Storage backends. node.ts and browser.ts export `nodeFiles`.
export { Directory, type StoredFile } from '../engine/env/directory.ts';
export type {
  DestroyOptions,
  File,
  Files,
  FilesKind,
  FilesSource,
  FileWrapper,
  Volume,
} from '../engine/env/files.ts';
export { type MemoryOptions, memoryFiles } from '../engine/env/files-memory.ts';
export { wrapFiles } from '../engine/env/files-wrapped.ts';
export { idbFiles } from '../engine/env/idb/files-idb.ts';
export { opfsFiles } from '../engine/env/opfs/files-opfs.ts';
export type { CheckpointReport } from '../engine/lsm/backup.ts';
export type { SyncMode } from '../engine/lsm/options.ts';
export type { RepairReport } from '../engine/lsm/repair.ts';
export type { RestoreReport } from '../engine/lsm/restorer.ts';
export type { VerifyReport } from '../engine/lsm/verify.ts';
export type { RecoveryReport } from '../engine/lsm/wal/recovery-report.ts';
// Composite keys.
export { Subspace } from '../engine/txn/subspace.ts';
export type { Isolation } from '../engine/txn/transaction-state.ts';
export * as tuple from '../engine/txn/tuple.ts';
