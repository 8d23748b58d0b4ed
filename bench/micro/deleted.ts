// Measures a scan that starts in a range of deleted keys, as in a queue, through the promise API.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ClassicLevel } from 'classic-level';
import { FerrisLevel } from '../../engine/level.ts';
import { median } from '../../src/labs/benchmarks/compare.ts';
import { check } from '../contents.ts';
import { KEY_BYTES, VALUE_BYTES } from '../data.ts';

const LEFT = 1000;
const BATCH = 1000;
const TIMED_MS = 500;

const keyOf = (index: number) => String(index).padStart(KEY_BYTES, '0');

/** Returns the microseconds to read ten entries after the deleted keys that `row` describes. */
export async function scanAfterDeletedUs(row: string): Promise<number> {
  const deleted = Number(/\d+/.exec(row)?.[0]);
  const folder = mkdtempSync(join(tmpdir(), 'ferrisdb-deleted-'));
  const db = row.startsWith('ferrisdb')
    ? (new FerrisLevel(folder) as unknown as ClassicLevel)
    : new ClassicLevel(folder);
  try {
    await db.open();
    for (let from = 0; from < deleted + LEFT; from += BATCH) {
      const batch = db.batch();
      for (let i = from; i < from + BATCH; i++) batch.put(keyOf(i), 'v'.repeat(VALUE_BYTES));
      await batch.write();
    }
    if (deleted > 0) await db.clear({ lt: keyOf(deleted) });
    const tookMs: number[] = [];
    for (const endMs = performance.now() + TIMED_MS; performance.now() < endMs;) {
      const startMs = performance.now();
      const entries = await db.iterator({ limit: 10 }).all();
      tookMs.push(performance.now() - startMs);
      check(entries[9]?.[0] === keyOf(deleted + 9), 'the scan returned the wrong entries');
    }
    return median(tookMs) * 1000;
  } finally {
    await db.close();
    rmSync(folder, { recursive: true, force: true });
  }
}
