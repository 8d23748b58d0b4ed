import { describe, expect, test } from 'vitest';
import {
  checkCounts,
  countReads,
  QUESTIONS,
  readsOf,
} from '../../../../src/chapters/tree/read-path/count-scenario.ts';
import {
  afterEntries,
  MISSING_READS,
  NEXT,
  SEEK,
} from '../../../../src/chapters/tree/read-path/facts.ts';
import {
  layoutLevels,
  placeOfKey,
  statusOf,
  stopOf,
} from '../../../../src/chapters/tree/read-path/layout.ts';
import { runOf, verdictOn } from '../../../../src/chapters/tree/read-path/scan-projection.ts';
import { mergeScan } from '../../../../src/chapters/tree/read-path/scan-scenario.ts';
import {
  MERGE_KEYS,
  type MergeAction,
  NEWEST,
  RUNS,
} from '../../../../src/chapters/tree/read-path/scan-world.ts';
import { get, KEYS, readPath, remove } from '../../../../src/chapters/tree/read-path/scenario.ts';
import { trial } from '../../../../src/chapters/tree/read-path/trial.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind, checkSteps } from '../../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { cachedKeys } from '../../../../src/systems/store/projections/cache.ts';
import {
  CACHED_BLOCK_BYTES,
  COUNTER,
  EXISTING_ORDERS,
  ORDERS,
  orderKey,
  type ReadAction,
} from '../../../../src/systems/store/reads/world.ts';
import { eventCaptions } from '../sentences.ts';
import { sentencesOf } from './suggested-press.ts';

const OPEN: ReadAction = { do: 'open', cacheBlocks: 8, bitsPerKey: 10 };
const TURN: MergeAction[] = [SEEK, NEXT, { do: 'prev' }];
const read = (...actions: ReadAction[]) => resultOfRun(readPath, [OPEN, ...actions]);

const BLOCKS = read().state.layout.tables.flatMap(({ blocks }) => blocks).length;

describe('the figure of the read path of a get', () => {
  test('rewinds', { tags: 'extended' }, () => {
    checkRewind(readPath, {
      ...scriptOf(readPath),
      actions: [
        OPEN,
        { do: 'gets', count: 30, asking: 'hot', scanEvery: 10 },
        { do: 'gets', count: 30, asking: 'missing', scanEvery: 0 },
        { do: 'get', key: COUNTER },
      ],
    });
  });

  test('every get is narrated, even with filters that are often wrong', () => {
    const keys = [COUNTER, '', ...Array.from({ length: ORDERS }, (_, n) => orderKey(n))];
    const gets = keys.map((key): ReadAction => ({ do: 'get', key }));
    const actions: ReadAction[] = [{ do: 'open', cacheBlocks: 2, bitsPerKey: 1 }, ...gets];
    checkSteps(readPath, run(readPath, { ...scriptOf(readPath), actions }));
  });

  test('every event has its own caption', { tags: 'extended' }, () => {
    const many: ReadAction = { do: 'gets', count: 60, asking: 'there', scanEvery: 20 };
    const counter: ReadAction = { do: 'get', key: COUNTER };
    eventCaptions(readPath, [...readPath.script, many, counter]);
    const small: ReadAction[] = [
      { do: 'open', cacheBlocks: 2, bitsPerKey: 1 },
      { do: 'gets', count: 40, asking: 'missing', scanEvery: 0 },
    ];
    eventCaptions(readPath, small);
  });

  test('finds every order that is there, in the newest version, and no other', {
    tags: 'extended',
  }, () => {
    for (let n = 0; n < ORDERS; n++) {
      const { state, error } = read({ do: 'get', key: orderKey(n) });
      expect(error).toBeUndefined();
      if (EXISTING_ORDERS.includes(n))
        expect(state.reading?.value).toMatch(new RegExp(` crab ${n}$`));
      else expect(state.reading?.value).toBeNull();
    }
    expect(read({ do: 'get', key: COUNTER }).state.reading?.value).toBe('48');
  });

  test('the memtables match the figure, and a scan sees all orders', () => {
    const { state } = read({ do: 'get', key: KEYS.missing });
    const { memtable, frozen } = state.layout;
    const names = state.reading?.asked.slice(0, 2).map(({ place }) => place);
    expect(names).toEqual([`memtable-${memtable.number}`, `memtable-${frozen.number}`]);
    expect(read({ do: 'scan' }).state.reading?.keys).toBe(EXISTING_ORDERS.length + 1);
  });

  test('every level has data, and each block that is read appears in the figure', () => {
    const { state } = read({ do: 'scan' });
    const rows = layoutLevels(state);
    expect(rows.map(({ boxes, ticks }) => boxes.length + ticks.length > 0)).not.toContain(false);
    const drawn = rows.flatMap(({ boxes }) => boxes.map(({ key }) => key));
    expect(new Set(drawn).size).toBe(BLOCKS);
    expect(state.reading?.touched.map(({ block }) => block).sort()).toEqual(drawn.sort());
    for (const { boxes } of rows)
      for (const { x, width } of boxes) expect(x + width).toBeLessThanOrEqual(1);
  });

  test('keys are sorted', () => {
    const keys = [COUNTER, ...Array.from({ length: ORDERS }, (_, n) => orderKey(n)), 'z'];
    const typed = ['maria', 'order', 'order 05', 'order 1', 'order 44', 'order 044x'];
    const places = [...keys, ...typed].sort().map(placeOfKey);
    expect(places).toEqual([...places].sort((a, b) => a - b));
  });

  test.each([KEYS.deep, KEYS.fresh, KEYS.counter, 'maria'])(
    'a get of the deleted key %s stops at its tombstone, and the trial accepts that',
    (key) => {
      const actions = [OPEN, remove(key), get(key)];
      const played = run(readPath, { ...scriptOf(readPath), actions });
      const state = played.entries.reduce(readPath.project, readPath.initial);
      const asked = [{ answer: 'delete', ends: true }];
      expect(state.reading).toMatchObject({ value: null, asked, touched: [] });
      expect(layoutLevels(state)[0]?.ticks.filter((tick) => tick === key)).toHaveLength(1);
      expect(trial.check(played)).toBeUndefined();
    },
  );

  test('the card stops at every run that the get checks, and ends at the result', () => {
    const { asked } = read(get(KEYS.deep)).state.reading!;
    const played = run(readPath, scriptOf(readPath));
    let state = readPath.initial;
    const stops = played.entries.map((entry) => stopOf((state = readPath.project(state, entry))));
    expect([...new Set(stops)]).toEqual(['axis', ...asked.map(({ place }) => place), 'result']);
  });

  test.each([1, 10])(
    'with %i filter bits, each row shows what the engine did there',
    (bitsPerKey) => {
      const keys = [COUNTER, 'zebra', ...Array.from({ length: ORDERS }, (_, n) => orderKey(n))];
      const actions: ReadAction[] = [{ do: 'open', cacheBlocks: 0, bitsPerKey }, ...keys.map(get)];
      const { entries, spans } = run(readPath, { ...scriptOf(readPath), actions });
      let state = readPath.project(readPath.initial, entries[0]!);
      for (const { first, end } of spans.slice(1)) {
        const events = entries.slice(first, end).map(({ event }) => event);
        state = entries.slice(first, end).reduce(readPath.project, state);
        for (const row of layoutLevels(state).filter(({ isMemory }) => !isMemory)) {
          const own = events.filter(
            (event) => 'table' in event && row.places.includes(`table-${event.table}`),
          );
          const isRead = own.some(({ type }) => type === 'table.block.read');
          expect(row.filter).toBe(own.find((event) => event.type === 'table.bloom')?.verdict);
          expect(row.boxes.some(({ from }) => from === 'file')).toBe(isRead);
          expect(statusOf(row, state.reading!, false).startsWith('1 read')).toBe(isRead);
        }
      }
    },
  );

  test('a delete leaves no card or answer of the previous get at a filter', () => {
    const { state } = read(get(KEYS.missing), remove(KEYS.deep));
    expect(stopOf(state)).toBe('axis');
    expect(layoutLevels(state).filter(({ filter }) => filter)).toEqual([]);
  });

  test('the suggestions lead to a deleted key, and never call that key old', () => {
    const actions: ReadAction[] = [];
    const labels = Array.from({ length: 9 }, () => {
      const [button] = readPath.buttons(read(...actions).state);
      actions.push(button!.action);
      return button!.label;
    });
    expect(labels).toEqual([
      'Get an old key',
      'Compare a scan',
      'Get a recent key',
      'Get a missing key',
      'Delete the old key',
      'Get the deleted key',
      'Get a recent key',
      'Get a missing key',
      'Get the deleted key',
    ]);
  });

  test('the figure’s counters match those of the cache', () => {
    const { state } = read({ do: 'gets', count: 100, asking: 'hot', scanEvery: 0 });
    expect(state.totals.hits).toBe(state.cache.hits);
    expect(state.totals.reads).toBe(state.cache.misses);
    expect(state.totals.lruHits).toBe(state.lru.hits);
    expect(cachedKeys(state.cache).size).toBeLessThanOrEqual(10);
  });

  test('a cached block is charged about the size that the figure states', () => {
    const { cache } = read({ do: 'open', cacheBlocks: 32, bitsPerKey: 10 }, { do: 'scan' }).state;
    const costs = cache.small.map(({ bytes }) => bytes);
    expect(costs).toHaveLength(BLOCKS);
    expect(Math.max(...costs)).toBeLessThanOrEqual(CACHED_BLOCK_BYTES);
    expect(Math.max(...costs)).toBeGreaterThan(0.75 * CACHED_BLOCK_BYTES);
  });

  test('links accept only valid actions', () => {
    expect(readPath.parse({ do: 'open', cacheBlocks: 99, bitsPerKey: 10 })).toBeUndefined();
    expect(readPath.parse({ do: 'gets', count: 1e9, asking: 'hot', scanEvery: 0 })).toBeUndefined();
    expect(readPath.parse({ do: 'gets', count: 9, asking: 'hot', scanEvery: 1 })).toBeUndefined();
    expect(readPath.parse({ do: 'scan', key: 'a', limit: 0 })).toBeUndefined();
    expect(readPath.parse({ do: 'scan', key: 'a' })).toBeUndefined();
    for (const action of [...readPath.script, { do: 'scan' }, { do: 'get-hot' }])
      expect(readPath.parse({ ...action })).toEqual(action);
  });
});

describe('the figure of a merge', () => {
  const scanOf = (snapshot: number, backward = false): MergeAction => ({
    do: 'scan',
    snapshot,
    backward,
  });

  test('rewinds', { tags: 'extended' }, () => {
    checkRewind(mergeScan, { ...scriptOf(mergeScan), actions: [...TURN, scanOf(9, true)] });
  });

  test('every event has its own caption', () => void eventCaptions(mergeScan, TURN));

  test('the figure agrees with the engine on each entry, at any snapshot and in both directions', () => {
    const all = RUNS.flatMap(({ tables }) => tables.flat());
    for (let snapshot = 0; snapshot <= NEWEST; snapshot++) {
      const expected = all
        .filter((version) => verdictOn(version, snapshot) === 'shown')
        .map(({ key, value }) => [key, value])
        .sort();
      const shown = (...actions: MergeAction[]) =>
        Object.entries(resultOfRun(mergeScan, actions).state.shown);
      expect(shown(scanOf(snapshot))).toEqual(expected);
      expect(shown(scanOf(snapshot), ...afterEntries(all.length))).toEqual(expected);
      expect(shown(scanOf(snapshot, true))).toEqual(expected.reverse());
    }
  });

  test('every verdict occurs, and every entry is passed once', () => {
    const all = RUNS.flatMap(({ tables }) => tables.flat());
    const verdicts = new Set(all.map((version) => verdictOn(version, NEWEST - 1)));
    expect(verdicts.size).toBe(5);
    expect(resultOfRun(mergeScan, mergeScan.script).state.passed).toHaveLength(all.length);
  });

  test('of two versions of a key, the one in the newer run is newer', () => {
    const versions = RUNS.flatMap(({ tables }) => tables.flat());
    for (const a of versions)
      for (const b of versions)
        if (a.key === b.key && runOf(a) < runOf(b)) expect(a.sequence).toBeGreaterThan(b.sequence);
  });

  test('a seek at the prompt does not wait for the opening scan', () => {
    expect(sentencesOf(mergeScan, SEEK)).toHaveLength(1);
  });

  test('single steps can start at the last key, and stop past the end', () => {
    expect(resultOfRun(mergeScan, [{ do: 'prev' }]).state.current?.key).toBe(MERGE_KEYS.at(-1));
    const off = resultOfRun(mergeScan, [{ do: 'prev' }, { do: 'next' }, { do: 'next' }]);
    expect(off.error).toBeUndefined();
    expect(off.state.current).toBeNull();
  });
});

describe('what the page says', () => {
  test('smaller filters cost more reads', () => {
    expect(Number(MISSING_READS[2])).toBeGreaterThan(5 * Number(MISSING_READS[10]));
  });
});

describe('the exercise: count block reads', () => {
  const right = Object.fromEntries(QUESTIONS.map((question) => [question.id, readsOf(question)]));

  test('the engine’s counts are accepted, and no filter had a false positive', {
    tags: 'extended',
  }, () => {
    expect(checkCounts(right).verdict).toBe('right');
    expect(Object.values(right)).toEqual([0, 1, 0, 1, 0, 3, 5]);
    const asked = QUESTIONS.flatMap(
      ({ actions }) => resultOfRun(countReads, actions).state.reading!.asked,
    );
    expect(
      asked.filter(({ filter, answer }) => filter === 'maybe' && answer === 'nothing'),
    ).toEqual([]);
  });
});
