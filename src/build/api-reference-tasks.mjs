// The order of the API reference: each task, with the names that serve it, the most important first.
// An export that is not listed appears in a last section, and an unlisted member follows the others.

export const API_TASKS = {
  'Opening and using a database': 'open Database openLazy OpenOptions',
  'Storage backends':
    'nodeFiles opfsFiles idbFiles memoryFiles FilesSource NodeFilesOptions MemoryOptions DestroyOptions FilesKind',
  'Writing a storage backend': 'wrapFiles FileWrapper File Directory StoredFile Files Volume',
  Reading:
    'EntryScan ScanOptions KeyRange OrderedRange ReadOptions DatabaseSnapshot Reader SubscribeOptions WatchOptions',
  Writing: 'PutOptions WriteOptions SyncMode BatchOperation Operand',
  Transactions: 'Transaction TransactOptions Isolation withVersionstamp Committed',
  'Synchronous calls': 'SyncReader SyncEntries BorrowOptions SyncTransaction TransactSyncOptions',
  Encodings:
    'json Codec Encoding KeyEncoding ValueEncoding ValueOptions ScanEncodings Encodable Encoded BytesLike JsonValue',
  'Tuple keys':
    'Subspace tuple.pack tuple.unpack tuple.range tuple.after tuple.exact tuple.packStamped tuple.TupleItem tuple.Double tuple.Uuid tuple.Versionstamp',
  Errors: 'isFerrisError FerrisError ErrorCode',
  'Backup and repair':
    'restore writeArchive restoreArchive repair WriteArchiveOptions RestoreArchiveOptions ArchivePoint RepairSourceOptions RestoreReport RepairReport CheckpointReport VerifyReport RecoveryReport',
  Clusters:
    'connect ConnectOptions ClusterDatabase ClusterStatus ClusterStatusOptions CommitPath ClusterRestoreOptions ClusterRestoreReport RestoreProgress ClusterVerifyReport joinCluster ClusterMembership SimulatedCluster SimulatedClusterOptions',
};

export const SQL_TASKS = {
  'Running statements':
    'sqlDatabase SqlDatabase SqlStatements SqlOptions SqlLimits SqlParameters SqlParameter QueryResult ResultRow ResultValue',
  Connections: 'SqlConnection SqlConnectOptions retryConflicts',
  'Query plans': 'PlanNode PlanActual OperatorName',
  'Importing and dumping':
    'importCsv ImportCsvOptions ImportCsvResult ImportColumn CsvSource CsvFormatOptions DecimalMark TextRow CellType dumpSql DumpSqlOptions',
  Errors: 'SqlError Position',
};

export const LOAD_TASKS = {
  'Loading a database': 'loadSqlite LoadSqliteOptions LoadProgress LoadResult',
};

export const KYSELY_TASKS = { 'Running queries': 'FerrisDialect subscribe' };

export const DRIZZLE_TASKS = {
  'Running queries': 'drizzle FerrisDrizzle subscribe',
  Migrating: 'migrate MigrationFolder MigrationBundle',
};

export const LEVEL_TASKS = { 'Opening a database': 'FerrisLevel FerrisLevelOptions LevelLocation' };

/** The methods of every class, so that `Database` and `Transaction` list theirs in the same order. */
export const MEMBER_TASKS = {
  'Read and write': 'get put delete scan transact batch deleteRange getMany has close',
  'Read and write synchronously': 'getSync scanSync transactSync',
  'Follow changes': 'subscribe watch snapshot',
  'Update atomically': 'add getNumber min max and or xor merge',
  'Copy and check': 'backup export import checkpoint verify',
  Maintain: 'stats properties flush compact setOptions crash',
};
