// What `import ... from 'ferrisdb'` gives, in Node and in a browser alike: the front door.
//
//     import { nodeFiles, open } from 'ferrisdb';
//     const db = await open({ files: nodeFiles('data'), encoding: 'utf8' });
//     await db.put('order 1', 'two coffees');
//     for await (const [key, value] of db.scan({ prefix: 'order' })) console.log(key, value);
//     await db.close();
//
// It is small on purpose: what a program needs to keep its data, each with an example where it is
// declared. All other names of the engine are at `ferrisdb/engine`.

// Copies, and what is left of a damaged database.
export { restore } from '../engine/api/backups.ts';
// What `connect` gives (it is in node.ts and browser.ts): a database that servers keep.
export type { ClusterDatabase, ClusterStatus } from '../engine/api/cluster/cluster-database.ts';
export type {
  ClusterRestoreOptions,
  ClusterRestoreReport,
  RestoreProgress,
} from '../engine/api/cluster/cluster-restore.ts';
// A cluster over a network that the program provides.
export { joinCluster } from '../engine/api/cluster/join-cluster.ts';
// The types of what these take and give.
export type { Database, PutOptions, WriteOptions } from '../engine/api/database.ts';
export type { BytesLike, Encoding } from '../engine/api/encoding.ts';
export type { ScanOptions } from '../engine/api/entry-scan.ts';
// Open a database.
export { type OpenOptions, open } from '../engine/api/open.ts';
export type { BatchOperation, KeyRange } from '../engine/api/operations.ts';
export type { DatabaseSnapshot, Reader, ReadOptions } from '../engine/api/reader.ts';
export { repair } from '../engine/api/repair.ts';
// Several reads and writes as one step: `db.transact`.
export type { TransactOptions } from '../engine/api/transact.ts';
export { type Committed, type Transaction, withVersionstamp } from '../engine/api/transaction.ts';
export type { WatchOptions } from '../engine/api/watch.ts';
// What goes wrong.
export { type ErrorCode, FerrisError, isFerrisError } from '../engine/base/errors.ts';
// A cluster in virtual time, for tests.
export { SimulatedCluster } from '../engine/console/simulated-cluster.ts';

// Places for files. (`nodeFiles` is in node.ts and browser.ts.)
export type { FilesSource } from '../engine/env/files.ts';
export { memoryFiles } from '../engine/env/files-memory.ts';
export { idbFiles } from '../engine/env/idb/files-idb.ts';
export { opfsFiles } from '../engine/env/opfs/files-opfs.ts';
export type { RestoreReport } from '../engine/lsm/backup-stream.ts';
export type { SyncMode } from '../engine/lsm/options.ts';
export type { RepairReport } from '../engine/lsm/repair.ts';
export type { VerifyReport } from '../engine/lsm/verify.ts';
// Composite keys.
export { Subspace } from '../engine/txn/subspace.ts';
export type { Isolation } from '../engine/txn/transaction-state.ts';
export * as tuple from '../engine/txn/tuple.ts';
