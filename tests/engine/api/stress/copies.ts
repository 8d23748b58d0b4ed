// Imports, exports, backups and checkpoints, with pauses between their chunks.

import {
  type FilesSource,
  isFerrisError,
  memoryFiles,
  open,
  restore,
} from '../../../../engine/index.ts';
import { Batch, readBatch } from '../../../../engine/lsm/batch.ts';
import { KIND_EXPIRING, KIND_MERGE } from '../../../../engine/lsm/entry.ts';
import { expiringValue } from '../../../../engine/lsm/expiry.ts';
import { ExportReader, ExportWriter } from '../../../../engine/lsm/export-stream.ts';
import { fold } from '../../../../engine/lsm/operators.ts';
import { appendBytes } from '../../../../engine/sim/store-model.ts';
import { type Entries, encodeRange, readRange, seenIn } from './calls.ts';
import { bytesOf, type Put, type Seen, show } from './model.ts';
import { check, type Run, type Session } from './session.ts';

async function* slowly<T>(session: Session, chunks: AsyncIterable<T> | Iterable<T>) {
  let pauses = 3;
  for await (const chunk of chunks) {
    yield chunk;
    if (pauses-- > 0) await session.pause();
  }
}

function exportOf(batches: readonly Put[][]): Uint8Array[] {
  const writer = new ExportWriter();
  const chunks = [writer.header(0)];
  for (const puts of batches) {
    const batch = new Batch();
    for (const { key, value, ttlMs } of puts) {
      if (ttlMs === undefined) batch.put(bytesOf(key), bytesOf(value));
      else batch.putExpiring(bytesOf(key), bytesOf(value), Date.now() + ttlMs);
    }
    chunks.push(writer.batch(batch.bytes));
  }
  return [...chunks, writer.trailer()];
}

/** An import follows the earlier writes. A cluster commits each of its batches separately. */
export async function importKeys(session: Session, count: number): Promise<void> {
  const { db, random, inputs, isCluster } = session;
  const puts = inputs.adjacentKeys(count).map((key) => inputs.put(key));
  const half = puts.length >> 1;
  const batches = isCluster ? [puts] : [puts.slice(0, half), puts.slice(half)];
  const chunks = session.issue(puts, () => exportOf(batches));
  const isDamaged = !isCluster && random.chance(1, 10);
  if (isDamaged) chunks.pop();
  const step = session.begin(`import of ${puts.length} from ${show(puts[0])}`, session.lastWrite);
  try {
    const entries = await db.import(random.chance(1, 2) ? chunks : slowly(session, chunks));
    check(!isDamaged && entries === puts.length, 'an import must count and check its entries');
  } catch (error) {
    if (isDamaged && isFerrisError(error, 'FERRIS_CORRUPTION')) return;
    if (isCluster) Object.assign(step, { commits: true, items: puts });
    else session.reject(step, puts, error);
    throw error;
  }
  if (puts.length > 0) session.acknowledge(step, puts, 'full');
}

export function exportRange(session: Session): Promise<unknown> {
  const range = session.inputs.range();
  return session.read(`export of ${show(range)}`, async () => {
    const reader = new ExportReader();
    const entries: Entries = [];
    for await (const chunk of slowly(session, session.db.export(encodeRange(range))))
      for (const batch of reader.push(chunk))
        readBatch(batch, (kind, key, value) => {
          if (kind === KIND_MERGE)
            entries.push([key, fold(key, entries.pop()![1], [value], appendBytes)]);
          else entries.push([key, kind === KIND_EXPIRING ? expiringValue(value) : value]);
        });
    reader.finish();
    return seenIn(session, range, entries);
  });
}

/** The copy can stay open for long enough to maintain itself. */
async function readCopy(session: Session, files: FilesSource): Promise<Seen> {
  const copy = await open({ files, merge: appendBytes, ...session.inputs.tuning() });
  await session.idle(session.random.pick([0, 0, 2000]));
  return readRange(session, copy).finally(() => copy.close());
}

export async function backup(session: Session): Promise<void> {
  const [files, fromMs] = [memoryFiles(), Date.now()];
  const step = session.begin('backup', session.lastWrite);
  await restore(slowly(session, session.db.backup()), files);
  session.end(step);
  step.items.push(await session.timed(() => readCopy(session, files), fromMs));
}

/** The targets of earlier checkpoints that are not in use. */
const targets = new WeakMap<Run, FilesSource[]>();

export async function checkpoint(session: Session): Promise<void> {
  const free = targets.get(session.run) ?? [];
  targets.set(session.run, free);
  const files = free.pop() ?? memoryFiles();
  try {
    const step = session.begin('checkpoint', session.lastWrite);
    const length = session.random.pick([1, 1, 2]);
    const calls = Array.from({ length }, () => session.db.checkpoint(files));
    await Promise.allSettled(calls); // the target is in use until every call has ended
    await Promise.all(calls);
    session.end(step).items.push(await session.timed(() => readCopy(session, files)));
  } finally {
    free.push(files);
  }
}
