// Tests the workbench: its controls match the engine's options, its load generator follows its
// settings, and its worker carries out the button commands, here on in-memory storage.

import { expect, onTestFinished, test, vi } from 'vitest';
import { Histogram } from '../../../engine/base/histogram.ts';
import { isFerrisError, memoryFiles, opfsFiles, Random } from '../../../engine/index.ts';
import type { TuningOptions } from '../../../engine/lsm/options.ts';
import { Store } from '../../../engine/lsm/store.ts';
import { useDeflate } from '../../../engine/lsm/table/deflate.ts';
import { Host } from '../../../src/labs/workbench/host.ts';
import { latencyBars } from '../../../src/labs/workbench/latency-view.ts';
import { levelBars } from '../../../src/labs/workbench/levels-view.ts';
import {
  KNOBS,
  LOAD_DEFAULT,
  type LoadSettings,
  PRESETS,
  validateLoad,
} from '../../../src/labs/workbench/load.ts';
import {
  defaultTuning,
  GROUPS,
  OPENING_CONTROLS,
  START_OPENING,
  START_TUNING,
  settingOf,
  stepped,
  textOf,
} from '../../../src/labs/workbench/options.ts';
import { Pace } from '../../../src/labs/workbench/pace.ts';
import { pointOf, withPoint } from '../../../src/labs/workbench/points.ts';
import type { Reading } from '../../../src/labs/workbench/protocol.ts';
import {
  isValueOf,
  keyOf,
  numberOfKey,
  pickerOf,
  Records,
} from '../../../src/labs/workbench/records.ts';
import { panelsOf } from '../../../src/labs/workbench/series.ts';
import {
  editableBytes,
  parseBytes,
  shortBytes,
  shortCount,
  shortTime,
} from '../../../src/labs/workbench/sizes.ts';

useDeflate();

const emptyStore = async () => Store.open({ files: (await memoryFiles().mount()).files });

const controls = GROUPS.flatMap((group) => group.controls);

/** What the engine says of one option set alone, and of those it must keep company with. */
async function codeOf(options: TuningOptions): Promise<string | undefined> {
  const store = await emptyStore();
  try {
    store.setOptions(options);
    return undefined;
  } catch (error) {
    if (!isFerrisError(error)) throw error;
    return error.code;
  }
}

test('every option that can be changed has a control, with the default of the engine', async () => {
  const store = await emptyStore();
  expect(controls.map(({ name }) => name).toSorted()).toEqual(
    Object.keys(store.options).toSorted(),
  );
  for (const control of controls)
    expect(textOf(control, store.options), control.name).toBe(String(control.byDefault));
  const before = store.options;
  store.setOptions(defaultTuning());
  expect(store.options).toEqual(before);
});

test('the ranges of the controls match those of the engine', async () => {
  const ascending = { level0Tables: 1, slowdownTables: 1, stopTables: 65_536 };
  for (const control of controls) {
    if (control.kind === 'choice') {
      for (const { value } of control.choices)
        expect(await codeOf({ [control.name]: settingOf(control, value) })).toBeUndefined();
      continue;
    }
    const { name, low, high } = control;
    const alone = name === 'slowdownTables' || name === 'level0Tables' ? ascending : {};
    const company = name === 'level0Tables' ? { ...alone, slowdownTables: 65_536 } : alone;
    const low0 = name === 'stopTables' ? { level0Tables: 1, slowdownTables: 2 } : company;
    expect(await codeOf({ ...low0, [name]: low }), name).toBeUndefined();
    expect(await codeOf({ ...company, [name]: high }), name).toBeUndefined();
    expect(await codeOf({ ...company, [name]: low - 1 }), name).toBe('FERRIS_INVALID_ARGUMENT');
    expect(await codeOf({ ...company, [name]: high + 1 }), name).toBe('FERRIS_INVALID_ARGUMENT');
  }
});

test('the controls for open options also match the engine', async () => {
  for (const { name, low, high } of OPENING_CONTROLS) {
    for (const value of [low, high]) {
      const { files } = await memoryFiles().mount();
      Store.open({ files, [name]: value }).close();
    }
    for (const value of [low - 1, high + 1]) {
      const { files } = await memoryFiles().mount();
      expect(() => Store.open({ files, [name]: value })).toThrow('FERRIS_INVALID_ARGUMENT');
    }
  }
});

test('buttons double and halve sizes, count by one, and stay within the range', () => {
  const [cache] = OPENING_CONTROLS;
  const bloom = controls.find(({ name }) => name === 'bloomBitsPerKey');
  if (cache === undefined || bloom?.kind !== 'count') throw new Error('no such control');
  expect(stepped(cache, 4096, true)).toBe(8192);
  expect(stepped(cache, 1, false)).toBe(0);
  expect(stepped(cache, 0, true)).toBe(2 ** 20);
  expect(stepped(cache, 2 ** 30, true)).toBe(2 ** 30);
  expect([stepped(bloom, 10, true), stepped(bloom, 1, false)]).toEqual([11, 1]);
});

test('sizes, counts and times are parsed and formatted', () => {
  for (const bytes of [0, 1, 4096, 5000, 2 ** 20, 3 * 2 ** 30])
    expect(parseBytes(editableBytes(bytes))).toBe(bytes);
  expect([parseBytes('4m'), parseBytes('1.5 KiB'), parseBytes(' 12 ')]).toEqual([
    2 ** 22,
    1536,
    12,
  ]);
  expect(parseBytes('four')).toBeNaN();
  expect([shortBytes(100), shortBytes(1536), shortBytes(2 ** 24)]).toEqual([
    '100 B',
    '1.5 KiB',
    '16 MiB',
  ]);
  expect([shortCount(999), shortCount(12_300), shortCount(2e6)]).toEqual(['999', '12.3k', '2M']);
  expect([shortTime(4), shortTime(300), shortTime(25_000), shortTime(1.2e6)]).toEqual([
    '4 µs',
    '0.3 ms',
    '25 ms',
    '1.2 s',
  ]);
  expect(shortTime(5, 100)).toBe('< 0.1 ms');
});

test('every preset is a valid workload, and out-of-range values are reported', () => {
  for (const { load } of PRESETS)
    expect(validateLoad({ ...LOAD_DEFAULT, ...load })).toBeUndefined();
  for (const { name, high } of KNOBS)
    expect(validateLoad({ ...LOAD_DEFAULT, keys: 1, valueBytes: 8, [name]: high + 1 })).toContain(
      'integer',
    );
  expect(validateLoad({ ...LOAD_DEFAULT, mix: { put: 0, get: 0, scan: 0, delete: 0 } })).toContain(
    'empty',
  );
  expect(validateLoad({ ...LOAD_DEFAULT, keys: 1_000_000, valueBytes: 4096 })).toContain('256 MiB');
});

test('records identify their key and compress by the configured ratio', () => {
  const load: LoadSettings = { ...LOAD_DEFAULT, valueBytes: 200, compressiblePercent: 75 };
  const value = new Records(load, new Random(1)).value(1234);
  expect(value).toHaveLength(200);
  expect(isValueOf(value, 1234)).toBe(true);
  expect(isValueOf(value, 1235)).toBe(false);
  expect(value.slice(50).every((byte) => byte === 0x2e)).toBe(true);
  expect(new Set(value.slice(0, 50)).size).toBeGreaterThan(20);
  expect(numberOfKey(keyOf(987_654))).toBe(987_654);
});

test('key numbers follow the requested order', () => {
  const draw = (order: LoadSettings['order']) => {
    const pick = pickerOf({ ...LOAD_DEFAULT, keys: 100, order }, new Random(1));
    const counts = new Array<number>(100).fill(0);
    for (let i = 0; i < 10_000; i++) counts[pick()]!++;
    return counts;
  };
  expect(draw('sequential').every((count) => count === 100)).toBe(true);
  expect(Math.max(...draw('uniform'))).toBeLessThan(160);
  expect(Math.max(...draw('zipfian'))).toBeGreaterThan(1000);
});

test('a stall counts toward the latency of delayed operations, but a late timer does not', () => {
  const pace = new Pace(1000, 0); // one every millisecond
  expect(pace.take(0)).toBe(0);
  expect(pace.waitMs(0.25)).toBeCloseTo(0.75);
  pace.woke(5); // the timer came four milliseconds late, a client was free all the time
  expect([pace.take(5), pace.take(5), pace.behind(5)]).toEqual([5, 5, 2]);
  expect(pace.take(5)).toBe(5);
  expect(pace.take(5)).toBe(5);
  expect(pace.take(5)).toBe(5);
  expect(pace.waitMs(5)).toBeGreaterThan(0);
  expect([pace.take(100), pace.take(100)]).toEqual([6, 7]); // every client was busy until 100
  const flatOut = new Pace(0, 0);
  expect([flatOut.waitMs(3), flatOut.take(3), flatOut.behind(9)]).toEqual([0, 3, 0]);
});

test('histogram bars cover all latencies, starting at the clock resolution', () => {
  const histogram = new Histogram();
  for (const us of [0, 15, 16, 31, 32, 5_000_000]) histogram.record(us);
  const bars = latencyBars(histogram.buckets());
  expect(bars[0]).toMatchObject({ label: 'under 16 µs', share: 2 / 6, height: 1 });
  expect(bars[1]).toMatchObject({ label: 'under 32 µs', share: 2 / 6 });
  expect(bars.at(-1)).toMatchObject({ label: 'over 524 ms', share: 1 / 6 });
  expect(bars.reduce((sum, { share }) => sum + share, 0)).toBeCloseTo(1);
  const coarse = latencyBars(histogram.buckets(), 100);
  expect(coarse[0]).toMatchObject({ label: 'under 0.13 ms', share: 5 / 6 });
});

const LOAD: LoadSettings = {
  ...LOAD_DEFAULT,
  mix: { put: 40, get: 40, scan: 10, delete: 10 },
  keys: 2000,
};
const PUTS: LoadSettings = { ...LOAD, mix: { put: 1, get: 0, scan: 0, delete: 0 } };
const SMALL = { memtableBytes: 16 << 10, levelBytes: 64 << 10, tableBytes: 16 << 10 };

/** Opens a host that takes a reading only when the test advances its interval timer. */
async function bench(files = memoryFiles(), tuning: TuningOptions = { ...START_TUNING, ...SMALL }) {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const readings: Reading[] = [];
  const ended: string[] = [];
  const host = new Host(
    () => files,
    (message) => {
      if ('reading' in message) readings.push(message.reading);
      else if ('loadEnded' in message) ended.push(message.loadEnded);
    },
  );
  const request = { name: 'workbench', opening: START_OPENING, tuning, readingMs: 1 };
  expect(await host.calls.open(request)).toMatchObject({ kind: 'memory', records: 0 });
  /** Returns the last of `count` readings. The workload runs between them. */
  const read = async (count = 1): Promise<Reading> => {
    await vi.advanceTimersByTimeAsync(count);
    return readings.at(-1)!;
  };
  const until = async (isDone: (reading: Reading) => boolean): Promise<void> => {
    while (!isDone(await read()));
  };
  return { host, readings, ended, read, until };
}

const doneIn = ({ totals }: Reading) =>
  Object.values(totals).reduce((sum, { count }) => sum + count, 0);

test('a workload runs in memory if the browser allows no storage', async () => {
  const { host, until, ended } = await bench(opfsFiles('workbench'));
  await host.calls.startLoad(PUTS);
  await until((reading) => doneIn(reading) > 0 || ended.length > 0);
  expect(ended).toEqual([]);
  await host.calls.close();
});

test('a preview sends one reading and releases the database', async () => {
  const files = memoryFiles();
  const { host, readings } = await bench(files);
  await host.calls.close();
  const request = { name: 'workbench', opening: START_OPENING, tuning: {}, readingMs: 1 };
  await host.calls.preview(request);
  expect(readings).toHaveLength(1);
  await (await files.mount()).close();
});

test('a workload runs with correct results and appears in the levels and charts', {
  tags: 'extended',
}, async () => {
  const { host, readings, ended, until } = await bench();
  await host.calls.startLoad(LOAD);
  await until(({ properties }) => properties.compactions > 1);
  const last = readings.at(-1)!;
  expect(ended).toEqual([]);
  expect(last).toMatchObject({ state: 'running', wrongAnswers: 0 });
  for (const { count } of Object.values(last.totals)) expect(count).toBeGreaterThan(0);
  expect(last.found).toBeGreaterThan(0);
  expect(last.properties.latencies.write.count).toBeGreaterThan(0);

  const tuning = await host.calls.setOptions({});
  const bars = levelBars(last.properties, tuning);
  expect(bars.map(({ name }) => name).slice(0, 3)).toEqual(['memtable', 'level 0', 'level 1']);
  const entries = bars.reduce((sum, bar) => sum + bar.entries, 0);
  const levels = last.properties.levels.reduce((sum, level) => sum + level.entries, 0);
  expect(entries).toBe(levels + last.properties.memtableEntries);

  const points = readings.map((reading, index) => pointOf(reading, readings[index - 1]));
  const panels = panelsOf(points.reduce(withPoint, [] as typeof points));
  expect(panels).toHaveLength(4);
  for (const { lines } of panels) for (const { path } of lines) expect(path).not.toContain('NaN');
  expect(points.reduce((sum, { writesPerSecond }) => sum + writesPerSecond, 0)).toBeGreaterThan(0);
  await host.calls.close();
});

test('pause, hide, resume, change and end', async () => {
  const { host, read, until } = await bench();
  await host.calls.startLoad(LOAD);
  await until((reading) => doneIn(reading) > 0);
  await host.calls.pauseLoad();
  // Each client may still finish the operation that it has started.
  const doneMax = doneIn(await read()) + LOAD.clients;
  const paused = await read(20);
  expect(doneIn(paused)).toBeLessThanOrEqual(doneMax);
  expect(paused.state).toBe('paused');
  await host.calls.hide(true);
  await host.calls.resumeLoad();
  expect(await read(20)).toBe(paused);
  await host.calls.hide(false);
  await until((reading) => doneIn(reading) > doneMax);
  await host.calls.changeLoad({ ...LOAD, mix: { put: 0, get: 1, scan: 0, delete: 0 }, clients: 2 });
  const { put, get } = (await read()).totals;
  await until(({ totals }) => totals.get.count > get.count + 10 * LOAD.clients);
  expect((await read()).totals.put.count).toBeLessThanOrEqual(put.count + LOAD.clients);
  await host.calls.endLoad();
  expect((await read()).state).toBe('none');
  await host.calls.close();
});

test('a target rate is kept', async () => {
  const { host, read, until } = await bench();
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => clock.mockRestore());
  await host.calls.startLoad({ ...PUTS, rate: 500 });
  clock.mockReturnValue(999);
  // One more operation starts with the generator, before the host resumes it and resets its pace.
  await until((reading) => doneIn(reading) > 500);
  expect(doneIn(await read(20))).toBe(501);
  await host.calls.close();
});

test('a crash under load loses no acknowledged write, and the workload continues', async () => {
  const { host, ended, read, until } = await bench();
  await host.calls.startLoad(LOAD);
  await until(({ properties }) => properties.flushes > 0);
  const { written, recovered, logs } = await host.calls.crash();
  expect(written).toBeGreaterThan(0);
  expect(recovered).toBe(written);
  expect(logs.length).toBeGreaterThan(0);
  await until((reading) => doneIn(reading) > 100);
  expect(await read()).toMatchObject({ state: 'running', wrongAnswers: 0 });
  expect(ended).toEqual([]);
  await host.calls.close();
});

test('the remaining buttons work', async () => {
  const { host, until } = await bench();
  await host.calls.startLoad({ ...LOAD, rate: 2000 });
  await until(({ properties }) => properties.flushes > 0);
  await host.calls.takeSnapshot();
  await host.calls.holdScan();
  await until(({ heldScans, properties }) => heldScans === 1 && properties.snapshots === 1);
  await host.calls.flush();
  await host.calls.compact();
  expect((await host.calls.verify()).valid).toBe(true);
  expect((await host.calls.backup()).size).toBeGreaterThan(10_000);
  expect((await host.calls.export()).size).toBeGreaterThan(10_000);
  await host.calls.releaseSnapshots();
  await host.calls.releaseScans();
  await until(({ heldScans, properties }) => heldScans === 0 && properties.snapshots === 0);
  const opened = await host.calls.reopen({ ...START_OPENING, blockCacheBytes: 12_345_678 });
  expect(opened.tuning).toMatchObject(SMALL);
  await until(({ properties }) => properties.blockCache.capacityBytes === 12_345_678);
  await host.calls.destroy();
  await expect(host.calls.flush()).rejects.toThrow('Open it first');
});

test('an option out of range is refused, with its code, and nothing changes', async () => {
  const { host } = await bench();
  const before = await host.calls.setOptions({});
  await expect(host.calls.setOptions({ blockBytes: 1 })).rejects.toThrow('FERRIS_INVALID_ARGUMENT');
  expect(await host.calls.setOptions({})).toEqual(before);
  await host.calls.close();
});

test('a failing workload reports the reason once and stops', async () => {
  const files = memoryFiles('full', { capacityBytes: 300_000 });
  const { host, ended, read, until } = await bench(files, {});
  await host.calls.startLoad(PUTS);
  await until(() => ended.length > 0);
  expect((await read(20)).state).toBe('none');
  expect(ended).toHaveLength(1);
  expect(ended[0]).toContain('FERRIS_NO_SPACE');
  await host.calls.close().catch(() => {});
});
