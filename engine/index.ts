// The engine's portable public API, which runs in browsers and in Node. It does not grow for the
// site, which adds what it needs to src/kit/engine.ts. Tests import internal modules directly.

export type { ChangeCommit, ChangeStream, ChangeStreamOptions } from './api/change-stream.ts';
export type { Change, ChangesOptions } from './api/changes.ts';
export {
  ClusterDatabase,
  type ClusterMembership,
  type ClusterStatus,
  type CommitPath,
  joinCluster,
} from './api/cluster/cluster-database.ts';
export type { NumberOptions, Operand } from './api/counters.ts';
export { Database, type Properties, type PutOptions, type WriteOptions } from './api/database.ts';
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
export type { LatencyReport, LatencySummary, MeasuredKind } from './api/local/latencies.ts';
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
export { restore } from './api/restore.ts';
export type { ChangeLog, RetentionOptions } from './api/retention.ts';
export type {
  EntryScan,
  OrderedRange,
  ScanEncodings,
  ScanEntry,
  ScanOptions,
} from './api/scan.ts';
export type { ByteStream } from './api/streams.ts';
export type { SubscribeOptions } from './api/subscription.ts';
export type { TransactOptions, TransactSyncOptions } from './api/transact.ts';
export {
  type Committed,
  type SyncTransaction,
  type Transaction,
  withVersionstamp,
} from './api/transaction.ts';
export type { WatchOptions } from './api/watch.ts';
export { compareBytes, concatBytes, equalBytes, hex, show, text, utf8 } from './base/bytes.ts';
export { crc32 } from './base/crc32.ts';
export { ERROR_CODES, type ErrorCode, FerrisError, isFerrisError } from './base/errors.ts';
export { type Bucket, Histogram } from './base/histogram.ts';
export type { Field, Layout, Span, SpanKind } from './base/layout.ts';
export { Random } from './base/random.ts';
export { readVarint, varintSize, writeVarint } from './base/varint.ts';
export {
  type Bar,
  type BarPoint,
  type DrawOptions,
  drawHistory,
  type HistoryPicture,
} from './check/draw.ts';
export type { PartialOrder } from './check/explain.ts';
export {
  type Call,
  HistoryBuilder,
  type Operation,
  type Outcome,
  type Result,
  type Value,
} from './check/history.ts';
export {
  type CheckOptions,
  type Contradiction,
  checkLinearizable,
  type Verdict,
  type Witness,
} from './check/linearizable.ts';
export { type Model, REGISTER } from './check/model.ts';
export { printPicture } from './check/print-picture.ts';
export { type InvariantsOptions, RaftInvariants } from './check/raft-invariants.ts';
export {
  type Interval,
  type Prefix,
  type SearchLimits,
  type SearchResult,
  search as searchOrder,
} from './check/search.ts';
export {
  type Anomaly,
  type AnomalyName,
  checkSerializable,
  type SerializableVerdict,
} from './check/serializable.ts';
export {
  fromJsonLines,
  type Step,
  type TransactionRecord,
  toJsonLines,
} from './check/transaction-history.ts';
export type { Point } from './check/witness.ts';
export { ConsoleCalls } from './console/call-queue.ts';
export {
  ClusterConsole,
  type ClusterConsoleOptions,
  type NodeStatus,
} from './console/cluster-console.ts';
export {
  type Acknowledgment,
  type CrashReport,
  FerrisConsole,
} from './console/console.ts';
export {
  DATABASE_CONSOLE_SETUP,
  DatabaseConsole,
  type DatabaseConsoleOptions,
} from './console/database-console.ts';
export {
  isLinkWord,
  LINK_ACTIONS_MAX,
  LINK_CHARACTERS_MAX,
  LINK_EVENTS_MAX,
  LINK_FORMAT,
  type LinkedHistory,
  shareLink,
} from './console/share-link.ts';
export { SimulatedCluster } from './console/simulated-cluster.ts';
export type { ConsoleOpenOptions } from './console/storage-choice.ts';
export type { AdminCall } from './distributed/client/admin.ts';
export { DATABASE_CODEC, describeDatabaseMessage } from './distributed/codec.ts';
export {
  type CoordinatorOptions,
  type CoordinatorView,
  coordinator,
} from './distributed/coordinator/coordinator.ts';
export type { Range, Replica } from './distributed/coordinator/range-map.ts';
export { describeDatabaseFile } from './distributed/describe-file.ts';
export type { DatabaseMetrics } from './distributed/metrics.ts';
export { nameDatabaseMessage, recordNote } from './distributed/name-message.ts';
export { decodeRecord, describeRecord, type LogRecord } from './distributed/records.ts';
export type { StoredReplica } from './distributed/storage/range-replicas.ts';
export { storageServer } from './distributed/storage/storage-server.ts';
export type { StorageOptions, StorageView } from './distributed/storage/view.ts';
export type { Channel } from './drivers/channel-network.ts';
export { type Driven, type DriveOptions, drive } from './drivers/driver.ts';
export type { Hear, Network } from './drivers/network.ts';
export { tabNetworks } from './drivers/tab-network.ts';
export { Directory, type StoredFile } from './env/directory.ts';
export {
  FILE_NAME_BYTES_MAX,
  type File,
  type Files,
  type FilesKind,
  type FilesSource,
  type FileWrapper,
  SECTOR_BYTES,
  type Volume,
} from './env/files.ts';
export { MemoryFiles, memoryFiles } from './env/files-memory.ts';
export { tracedFiles } from './env/files-traced.ts';
export { wrapFiles } from './env/files-wrapped.ts';
export { FileHeader } from './env/header.ts';
export { idbFiles } from './env/idb/files-idb.ts';
export { browseOpfs, type KeptFile, opfsFiles } from './env/opfs/files-opfs.ts';
export {
  type NodeEffects,
  type NodeEnvironment,
  type NodeId,
  type NodeInput,
  type Outgoing,
  type Program,
  type RunningProgram,
  TICKS_PER_MS,
} from './env/program.ts';
export { type FaultySource, faultyFiles } from './env/simulated/faulty-source.ts';
export {
  FaultyFiles,
  type FaultyOptions,
  type RestartOptions,
} from './env/simulated/files-faulty.ts';
export { type CheckpointReport, checkpoint } from './lsm/backup.ts';
export { BackupFileHeader } from './lsm/backup-stream.ts';
export { Batch, BatchHeader, readBatch } from './lsm/batch.ts';
export { ChunkHeader, StreamHeader } from './lsm/chunk-stream.ts';
export type { Cursor, KeyCursor } from './lsm/cursor.ts';
export { describeBatch } from './lsm/describe-batch.ts';
export { type DescribeOptions, describeFile, fileKind } from './lsm/describe-file.ts';
export {
  KIND_DELETE,
  KIND_DELETE_RANGE,
  KIND_PUT,
  LookupResult,
  SEQUENCE_MAX,
} from './lsm/entry.ts';
export { LevelCursor } from './lsm/levels.ts';
export { EditHeader, EditTable, type VersionEdit } from './lsm/manifest/edit.ts';
export { type PlacedEdit, readEdits } from './lsm/manifest/read-edits.ts';
export { applyEdit, EMPTY_VERSION, type Version } from './lsm/manifest/version.ts';
export { Memtable } from './lsm/memtable/memtable.ts';
export { codeOf, offsetOf } from './lsm/memtable/offset-value.ts';
export { nodesOf, pathOf } from './lsm/memtable/picture.ts';
export type { InsertPhase, SharedInsert } from './lsm/memtable/shared-insert.ts';
export { NO_NODE } from './lsm/memtable/shared-nodes.ts';
export { SharedSkipList } from './lsm/memtable/shared-skip-list.ts';
export { MergeCursor } from './lsm/merge.ts';
export type { OperatorName, UserMerge } from './lsm/operators.ts';
export type { StoreOptions, SyncMode, Tuning, TuningOptions } from './lsm/options.ts';
export { RangeDeletes } from './lsm/range-deletes.ts';
export { type RepairedFile, type RepairReport, repair as repairFiles } from './lsm/repair.ts';
export type { RestoreReport } from './lsm/restorer.ts';
export { Scan, type ScanRange } from './lsm/scan.ts';
export type { Snapshot } from './lsm/snapshots.ts';
export { Store } from './lsm/store.ts';
export type { StoreStats } from './lsm/store-stats.ts';
export { Bloom, BloomBuilder, bitPlacesOf } from './lsm/table/bloom.ts';
export { useDeflate } from './lsm/table/deflate.ts';
export { type BlockContents, describeBlockContents } from './lsm/table/describe.ts';
export { BlockTrailer, Footer } from './lsm/table/format.ts';
export { Table } from './lsm/table/table.ts';
export { IndexRecord } from './lsm/table/table-index.ts';
export { TableWriter } from './lsm/table/writer.ts';
export { type Problem, type VerifiedFile, type VerifyReport, verifyFiles } from './lsm/verify.ts';
export { describeLog } from './lsm/wal/describe.ts';
export { RecordFrame, WAL_FORMAT } from './lsm/wal/format.ts';
export { type RecoveryOptions, recoverLogs } from './lsm/wal/recover.ts';
export {
  type LogReport,
  RECOVERY_MODES,
  type RecoveryMode,
  type RecoveryReport,
} from './lsm/wal/recovery-report.ts';
export { LogWriter, type NewLog } from './lsm/wal/writer.ts';
export { majority, voteResult } from './raft/configuration.ts';
export type { Configuration } from './raft/message.ts';
export { EntryHead, SnapshotHead } from './replication/entry-codec.ts';
export { TRANSFER_LEADERSHIP } from './replication/leadership-transfer.ts';
export { RaftRecord } from './replication/raft-record.ts';
export { SnapshotTrailer } from './replication/snapshot-format.ts';
export {
  type DiskFault,
  parseWorldAction,
  type Survival,
  type WorldAction,
} from './sim/actions.ts';
export { BEHAVIOR_VERSION, DATABASE_BEHAVIOR_VERSION } from './sim/behavior.ts';
export { ClientHistory } from './sim/client-history.ts';
export {
  type ClusterSetup,
  clientsOf,
  clusterWorld,
  FIRST_CLIENT,
  type Founders,
  STRETCHED_DISK,
  STRETCHED_NETWORK,
  serversOf,
} from './sim/cluster-world.ts';
export { DatabaseHistory } from './sim/database/database-history.ts';
export { DatabaseOracle } from './sim/database/database-oracle.ts';
export { type DatabasePlan, drawDatabase } from './sim/database/database-plan.ts';
export {
  type DatabaseSetup,
  databaseMetrics,
  databaseNodes,
  databaseWorld,
  FIRST_STORAGE,
} from './sim/database/database-world.ts';
export { Deployment, type DeploymentOptions } from './sim/database/deployment.ts';
export type { DiskOptions } from './sim/disk.ts';
export {
  type Choice,
  type Counterexample,
  type ExploreOptions,
  type ExploreProgress,
  Explorer,
  type ExploreVerdict,
} from './sim/explore.ts';
export type { LatencyTable } from './sim/latency.ts';
export type { NetworkOptions } from './sim/link.ts';
export type { NodeOptions, NodeState, NodeUsage } from './sim/machine.ts';
export type { FaultKind } from './sim/nemesis.ts';
export type { Describe, Flight, MessageLabel } from './sim/network.ts';
export { SWARM_SCENARIOS, type SwarmScenario } from './sim/scenarios.ts';
export { shrinkRun, type TimedRun } from './sim/shrink.ts';
export { drawSwarm, followPlan, historyOf, type SwarmPlan } from './sim/swarm.ts';
export { planSwarm, swarmWorld } from './sim/swarm-world.ts';
export { type MakeWorld, Timeline, type TimelineSpan } from './sim/timeline.ts';
export {
  accountsOf,
  coordinatorsOf,
  participantsOf,
  type TwoPhaseSetup,
  twoPhaseWorld,
} from './sim/two-phase-world.ts';
export type { ClientView } from './sim/workload/client-program.ts';
export type { InspectCall } from './sim/workload/external-calls.ts';
export { accountKey, type ProgramCall } from './sim/workload/programs.ts';
export {
  type NodeView,
  type PendingEvent,
  type Violation,
  World,
  type WorldOptions,
} from './sim/world.ts';
export { CommitPage, PageHeader } from './teaching/btree/page.ts';
export type { TreeScan, TreeScanRange } from './teaching/btree/scan.ts';
export {
  BTree,
  type BTreeOptions,
  type BTreeStats,
  type TreeOperation,
} from './teaching/btree/tree.ts';
export { type HashEntry, HashTable, type HashTableOptions } from './teaching/hash/hash-table.ts';
export type { Deadlock } from './teaching/locks/deadlock.ts';
export type { Lock, LockMode } from './teaching/locks/lock-manager.ts';
export {
  type DeadlockSearch,
  type LockProgress,
  LockSchedule,
  type LockStep,
  searchDeadlocks,
} from './teaching/locks/schedule.ts';
export { client } from './teaching/raft-kv/client.ts';
export { describeMessage, peekMessage } from './teaching/raft-kv/codec.ts';
export { CommandHead, decodeCommand } from './teaching/raft-kv/commands.ts';
export { describeServerFile } from './teaching/raft-kv/describe-server-file.ts';
export { MAP_MACHINE, MapHead } from './teaching/raft-kv/map-machine.ts';
export { nameMessage, nameSent } from './teaching/raft-kv/name-message.ts';
export { type ReplicaOptions, type ReplicaView, replica } from './teaching/raft-kv/replica.ts';
export { type StoreMachineOptions, storeMachine } from './teaching/raft-kv/store-machine.ts';
export type { AccountId, Transfer } from './teaching/two-phase/ledger.ts';
export { describeTwoPhase } from './teaching/two-phase/message.ts';
export type { ParticipantView } from './teaching/two-phase/participant.ts';
export type {
  BadRecordReason,
  EngineEvent,
  EventOf,
  EventType,
  LogVerdict,
  SectorFate,
  Trace,
  WorldEvent,
  WorldTrace,
} from './trace/events.ts';
export type {
  ConfigurationView,
  ProgressState,
  RaftEvent,
  RaftRole,
  ReplicaEvent,
  RoleReason,
  VoteReason,
} from './trace/events-raft.ts';
export type { DropReason, SimEvent } from './trace/events-sim.ts';
export type { Balance, RefusalReason, TwoPhaseEvent } from './trace/events-two-phase.ts';
export { Fold, type Projection } from './trace/fold.ts';
export { printEvent } from './trace/print.ts';
export { canonical, type Recorded, Recorder } from './trace/recorder.ts';
export { Committer } from './txn/committer.ts';
export { Retries, type RetryLimits } from './txn/retries.ts';
export { StoreTransaction } from './txn/store-transaction.ts';
export { Subspace } from './txn/subspace.ts';
export type { Isolation } from './txn/transaction-state.ts';
export * as tuple from './txn/tuple.ts';
export { EnvelopeHeader } from './wire/envelope.ts';
