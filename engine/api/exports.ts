// Streaming export and import. Each page of a scan becomes one chunk of the export, and each chunk
// is imported as one batch (local/imports.ts), so only one is in memory at a time.

import type { Clock } from '../env/clock.ts';
import { ExportReader, ExportWriter } from '../lsm/export-stream.ts';
import type { ScanRange } from '../lsm/scan.ts';
import type { Backend } from './backend.ts';
import type { EncodingPair } from './encoding.ts';
import { boundsOf, type KeyRange } from './operations.ts';
import { type ByteStream, chunksOf } from './streams.ts';

/** Returns the half-open range that an export scans. @throws FERRIS_INVALID_ARGUMENT */
export function scanRangeOf(range: KeyRange<unknown>, encodings: EncodingPair): ScanRange {
  const { start, end } = boundsOf(range, encodings);
  return { gte: start, lt: end };
}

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

/** Adds batches to an import as they arrive, and completes it at the end of the stream. */
export async function importChunks(backend: Backend, stream: ByteStream): Promise<number> {
  const reader = new ExportReader();
  const id = await backend.beginImport();
  try {
    for await (const chunk of chunksOf(stream))
      for (const batch of reader.push(chunk)) await backend.addToImport(id, batch);
    const entries = reader.finish();
    await backend.endImport(id);
    return entries;
  } catch (error) {
    await backend.cancelImport(id).catch(() => {}); // report the original error
    throw error;
  }
}
