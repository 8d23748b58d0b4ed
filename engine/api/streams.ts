// A database as a stream of bytes: export, import and backup.
//
// Each page of a scan becomes one chunk of an export, and each chunk is imported as one batch. A
// backup is read file by file. In all three cases, only one chunk is in memory at a time.

import { copyOf, isBytes } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { ignoring, optionsOf } from '../base/options.ts';
import type { Clock } from '../env/clock.ts';
import { BackupWriter } from '../lsm/backup-stream.ts';
import { ExportReader, ExportWriter } from '../lsm/export-stream.ts';
import type { ScanRange } from '../lsm/scan.ts';
import type { Backend, OpenBackup } from './backend.ts';
import { TableGuard } from './import-tables.ts';

/** The input of `import` and `restore`: a stream or any iterable of byte arrays. */
export type ByteStream =
  ReadableStream<Uint8Array> | AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

export async function* exportChunks(
  backend: Backend,
  range: ScanRange,
  clock: Clock,
): AsyncGenerator<Uint8Array<ArrayBuffer>, void, void> {
  const writer = new ExportWriter();
  let page = await backend.openScan({ ...range, expiries: true }, undefined);
  try {
    yield writer.header(clock.nowMs());
    for (;;) {
      yield writer.batch(page.entries);
      if (page.scan === undefined) break;
      page = await backend.nextPage(page.scan);
    }
    yield writer.trailer();
  } finally {
    if (page.scan !== undefined) await backend.closeScan(page.scan);
  }
}

export interface ImportOptions {
  /** Deletes the database's SQL tables if the export has tables in the same subspace. Default false. */
  readonly replace?: boolean | undefined;
}

/** The most that an import into a cluster holds back while its tables may still be refused. */
const HELD_BYTES_MAX = 256 << 20;

/** Adds batches to an import as they arrive, and completes it at the end of the stream. */
export async function importChunks(
  backend: Backend,
  stream: ByteStream,
  options: ImportOptions | undefined,
): Promise<number> {
  const { replace } = optionsOf('import', options, { replace: true, ...ignoring('sync') });
  const { admin } = backend;
  const reader = new ExportReader();
  const chunks = chunksOf(stream);
  const guard = new TableGuard(backend, replace === true);
  const commitsEachBatch = backend.facts.kind === 'cluster';
  const id = await admin.beginImport();
  const held: Uint8Array[] = [];
  let readBytes = 0;
  try {
    if (commitsEachBatch) await guard.anticipate();
    for await (const chunk of chunks)
      for (const batch of reader.push(chunk)) {
        await guard.check(batch);
        held.push(batch);
        readBytes += batch.length;
        if (commitsEachBatch && guard.mayRefuse && readBytes < HELD_BYTES_MAX) continue;
        if (commitsEachBatch) await guard.beforeCommit();
        for (const one of held.splice(0)) await admin.addToImport(id, one);
      }
    const entries = reader.finish();
    for (const batch of held) await admin.addToImport(id, batch);
    await guard.beforeCommit();
    await admin.endImport(id);
    await guard.afterImport();
    return entries;
  } catch (error) {
    await admin.cancelImport(id).catch(() => {}); // report the original error
    throw error;
  }
}

/** The maximum number of file bytes in one chunk. */
const CHUNK_BYTES = 256 << 10;

/** @param onOpen receives the backup before its first chunk is produced */
export async function* backupChunks(
  { admin }: Backend,
  clock: Clock,
  onOpen?: (backup: OpenBackup) => void,
): AsyncGenerator<Uint8Array<ArrayBuffer>, void, void> {
  const backup = await admin.openBackup();
  try {
    onOpen?.(backup);
    const writer = new BackupWriter();
    yield writer.header(clock.nowMs());
    let { files } = backup;
    while (files.length > 0) {
      for (const { name, sizeBytes } of files) {
        yield writer.file(name, sizeBytes);
        for (let at = 0; at < sizeBytes; at += CHUNK_BYTES) {
          const length = Math.min(CHUNK_BYTES, sizeBytes - at);
          yield writer.bytes(await admin.readBackup(backup.id, name, at, length));
        }
      }
      files = (await backup.nextFiles?.()) ?? [];
    }
    yield writer.trailer();
  } finally {
    await admin.closeBackup(backup.id);
  }
}

/**
 * Wraps a generator in a stream that pulls only on demand, so an unread stream holds no resources.
 * Canceling the stream ends the generator.
 */
export function toStream(
  chunks: AsyncGenerator<Uint8Array<ArrayBuffer>, void, void>,
): ReadableStream<Uint8Array<ArrayBuffer>> {
  const source: UnderlyingDefaultSource<Uint8Array<ArrayBuffer>> = {
    async pull(controller) {
      const { done, value } = await chunks.next();
      if (done) controller.close();
      else controller.enqueue(value);
    },
    async cancel() {
      await chunks.return();
    },
  };
  return new ReadableStream(source, { highWaterMark: 0 });
}

/**
 * Iterates over copies of a stream's chunks. An array is copied at once, so call this before any
 * `await`. The iterator throws FERRIS_INVALID_ARGUMENT if `stream` is not a byte stream.
 */
export function chunksOf(stream: ByteStream): Iterable<Uint8Array> | AsyncIterable<Uint8Array> {
  return Array.isArray(stream) && stream.every(isBytes) ? stream.map(copyOf) : readCopies(stream);
}

async function* readCopies(stream: ByteStream): AsyncGenerator<Uint8Array, void, void> {
  const chunks = isReadable(stream) ? readAll(stream) : stream;
  if (typeof chunks !== 'object' || chunks === null || !isIterable(chunks)) throw notAStream();
  if (Symbol.asyncIterator in chunks) for await (const chunk of chunks) yield copyChunk(chunk);
  // `for await` would let other code overwrite a borrowed chunk before it is copied.
  else for (const chunk of chunks) yield copyChunk(isBytes(chunk) ? chunk : await chunk);
}

function copyChunk(chunk: unknown): Uint8Array {
  if (isBytes(chunk)) return copyOf(chunk);
  throw notAStream();
}

function isReadable(stream: ByteStream): stream is ReadableStream<Uint8Array> {
  return typeof (stream as { getReader?: unknown } | null)?.getReader === 'function';
}

function isIterable(chunks: object): boolean {
  return Symbol.asyncIterator in chunks || Symbol.iterator in chunks;
}

/** Uses a reader, because not every browser supports async iteration of a stream. */
async function* readAll(
  stream: ReadableStream<Uint8Array>,
): AsyncGenerator<Uint8Array, void, void> {
  const reader = stream.getReader();
  let isDone = false;
  try {
    for (;;) {
      const { done, value } = await reader.read();
      isDone = done;
      if (done) return;
      yield value;
    }
  } finally {
    if (!isDone) await reader.cancel().catch(() => {}); // report the original error
  }
}

function notAStream(): FerrisError {
  const message = 'a stream must be a ReadableStream or an iterable of Uint8Arrays';
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
