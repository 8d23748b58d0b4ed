// node bench/opening.ts [RECORDS] [ROUNDS]
//
// Measures each phase of opening a database from a page in Chromium, in milliseconds. The phases
// are interleaved in one run. `npm run bench` includes this measurement with `reopen`.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openPage } from './browser/host.ts';
import { median } from './compare.ts';
import { OPENING } from './micro/parts.ts';
import type { MicroResult } from './micro/run.ts';
import { printMicro } from './report.ts';

type Measure = (records: number, rounds: number) => Promise<Record<string, number[]>>;

export async function measureOpening(records = 200_000, rounds = 20): Promise<MicroResult> {
  const folder = mkdtempSync(join(tmpdir(), 'ferrisdb-opening-'));
  const { page, close } = await openPage(folder, 'opening.html');
  try {
    await page.waitForFunction(() => 'measureOpening' in globalThis);
    const tookMs = await page.evaluate(
      ([count, times]) =>
        (globalThis as unknown as { measureOpening: Measure }).measureOpening(count, times),
      [records, rounds] as const,
    );
    const rows = Object.entries(tookMs).map(([name, ms]) => ({
      name,
      value: median(ms),
      rounds: ms,
    }));
    return { name: OPENING.name, unit: 'ms', rows };
  } finally {
    await close();
    rmSync(folder, { recursive: true, force: true });
  }
}

if (import.meta.main) printMicro([await measureOpening(...process.argv.slice(2).map(Number))]);
