// The portable part of `ferrisdb/engine`, which the site also serves as ferrisdb.js. It adds to the
// public API only what these use:
//
//     the manual        a simulated disk, for testing a storage backend
//     the book          the first chapter's hash table, and the file readers of Getting started
//     every page        the console
//     examples/         the servers' programs, and their driver
//
// The figures import the engine through src/kit/engine.ts, and tests import its modules directly.

export { Database } from './api/database.ts';
export { text, utf8 } from './base/bytes.ts';
export { Random } from './base/random.ts';
export { ConsoleCalls } from './console/call-queue.ts';
export { FerrisConsole } from './console/console.ts';
export { coordinator } from './distributed/coordinator/coordinator.ts';
export { storageServer } from './distributed/storage/storage-server.ts';
export { type Driven, drive } from './drivers/driver.ts';
export type { Network } from './drivers/network.ts';
export { MemoryFiles } from './env/files-memory.ts';
export { TICKS_PER_MS } from './env/program.ts';
export { type FaultySource, faultyFiles } from './env/simulated/faulty-source.ts';
export type { FaultyOptions } from './env/simulated/files-faulty.ts';
export { readBatch } from './lsm/batch.ts';
export { describeFile } from './lsm/describe-file.ts';
export { KIND_DELETE } from './lsm/entry.ts';
export { Table } from './lsm/table/table.ts';
export * from './public.ts';
export { HashTable } from './teaching/hash/hash-table.ts';
export { client } from './teaching/raft-kv/client.ts';
export { replica } from './teaching/raft-kv/replica.ts';
export type { WorldEvent } from './trace/events.ts';
