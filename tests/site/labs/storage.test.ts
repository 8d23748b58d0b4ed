// Tests the storage lab without a browser: its drawing's state against the real store, its
// narration and its suggested presses. STORAGE_SEEDS sets the number of generated runs.

import { describe, expect, test, vi } from 'vitest';
import { nodesOf, stepsOf } from '../../../engine/lsm/memtable/picture.ts';
import {
  describeFile,
  manifestName,
  Random,
  tableName,
  text,
  utf8,
  walName,
} from '../../../src/kit/engine.ts';
import { savedRun, saveRun } from '../../../src/kit/page/saved-run.ts';
import { rootBranch } from '../../../src/kit/play/branches.ts';
import { checkSteps, missingPhrases } from '../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../src/kit/play/history.ts';
import { Player } from '../../../src/kit/play/player.svelte.ts';
import { captionText } from '../../../src/kit/text/caption.ts';
import { suggest } from '../../../src/labs/storage/suggestion.ts';
import { bytesOf } from '../../../src/systems/disk/projection.ts';
import {
  labeled,
  rangesOf,
  searchLevels,
  tableWidths,
} from '../../../src/systems/store/draw/map/layout.ts';
import { entrySpans } from '../../../src/systems/store/draw/map/selection.ts';
import { expectedAfter } from '../../../src/systems/store/expected.ts';
import { filesAt } from '../../../src/systems/store/lsm/files.ts';
import { findKey } from '../../../src/systems/store/lsm/find-key.ts';
import { storageLab, TEXT_LENGTH_MAX } from '../../../src/systems/store/lsm/scenario.ts';
import {
  compareKeys,
  copiesOf,
  liveTables,
  overlapping,
  partOf,
  readPlaces,
} from '../../../src/systems/store/lsm/state.ts';
import { type LsmAction, LsmWorld } from '../../../src/systems/store/lsm/world.ts';
import { readRows } from '../../../src/systems/store/tables.ts';
import { sentencesAfter } from '../chapters/sentences.ts';
import { useFrames, watch } from '../kit/play/played.ts';

const put = (key: string, value = 'v') => ({ do: 'put', key, value }) as const;
const remove = (key: string) => ({ do: 'delete', key }) as const;
const FLUSH = { do: 'flush' } as const;
const COMPACT = { do: 'compact' } as const;
const MANY = { do: 'many' } as const;
const NO_SYNC = { do: 'sync', isOn: false } as const;
const crash = (after?: number): LsmAction[] => [
  { do: 'cut', ...(after && { after }) },
  { do: 'restart' },
];

/** The last two sort differently as UTF-8 and as UTF-16. */
const KEYS = [
  '',
  ' ',
  'crab',
  'crabs',
  'owl',
  '<b>x</b>',
  '__proto__',
  'שלום',
  '李'.repeat(200),
  '🦀',
  'ｚ',
];

function play(own: readonly LsmAction[], script = storageLab.script) {
  let world!: LsmWorld;
  const create: typeof storageLab.create = (context) => (world = new LsmWorld(context));
  const history = { ...scriptOf(storageLab), actions: [...script, ...own] };
  const result = run({ ...storageLab, create }, history);
  const entries = [...result.entries]; // later reads of the store would add events
  const state = entries.reduce(storageLab.project, storageLab.initial);
  return { result: { ...result, entries }, state, ...world.machine };
}
type Played = ReturnType<typeof play>;

const sentences = (...own: LsmAction[]) =>
  sentencesAfter(storageLab, (player) => player.actInstead([...storageLab.script, ...own]));

/** Returns the kind of match and the marked text in each file that has the key's bytes. */
function search(key: string, ...own: LsmAction[]): string[] {
  const { entries } = play(own).result;
  return filesAt(entries, entries.length).flatMap((file) => {
    const match = findKey(file, key);
    if (!match) return [];
    const marked = bytesOf(file).subarray(match.offset, match.offset + match.size);
    return `${file.name} ${match.kind} ${text(marked)}`;
  });
}

function expectSameMemory({ state, store }: Played): void {
  const { memtable, frozen } = store!.parts().runs;
  const nodes = [...nodesOf(memtable)];
  expect([state.memtable.number, state.frozen]).toEqual([memtable.number, frozen]);
  expect(state.memtable.entries).toEqual(
    nodes.map(({ key, value, kind, sequence, height }) => {
      return { key: text(key), value: kind === 0 ? null : text(value), sequence, height };
    }),
  );
  const levels = searchLevels(state.memtable.entries, 'p');
  for (const { goes, level, next } of stepsOf(memtable, utf8('p'), state.lastSequence))
    if (goes === 'on')
      expect(levels[nodes.findIndex((node) => node.offsetBytes === next)]).toBe(level);
}

function expectSameDisk({ state, store, disk, result: { entries } }: Played): void {
  const { version } = store!.pinTables();
  const levelsOf = (tables: readonly { number: number; level: number }[]) =>
    new Map(tables.map(({ number, level }) => [number, level]));
  expect(levelsOf(liveTables(state))).toEqual(levelsOf(version.tables));
  expect(state.manifest.firstLog).toBe(version.logNumber);
  for (const table of liveTables(state))
    expect(table.entries).toEqual(readRows(disk, table.number));

  const files = new Map(filesAt(entries, entries.length).map((file) => [file.name, bytesOf(file)]));
  expect([...files.keys()].sort()).toEqual(disk.list().toSorted());
  for (const { name, segments } of filesAt(entries, entries.length)) {
    const unsynced = segments.find((segment) => segment.state === 'volatile');
    expect(state.durableBytes[name] ?? 0).toBe(unsynced?.offset ?? disk.open(name).size);
  }
  expect([...files.keys()]).toEqual(expect.arrayContaining(Object.keys(state.durableBytes)));
  const places = [...state.logs, ...state.tables];
  expect(places).toHaveLength(disk.list().filter((name) => /wal$|sst$/.test(name)).length);
  for (const place of places) {
    const name = (place.kind === 'log' ? walName : tableName)(place.number);
    const bytes = files.get(name)!;
    expect(bytes).toHaveLength(disk.open(name).size);
    const values = entrySpans(describeFile(name, bytes).children ?? []).map(({ children }) => {
      const { offset = 0, size = 0 } = children!.find(({ kind }) => kind === 'value') ?? {};
      return text(bytes.subarray(offset, offset + size));
    });
    const drawn = place.entries.filter(({ record }) => record !== 'lost');
    expect(drawn.map(({ value }) => value ?? '')).toEqual(values);
    for (const { record, sequence } of place.kind === 'log' ? drawn : [])
      expect(record).toBe(sequence <= store!.durableSequence ? 'durable' : 'volatile');
  }
}

/** The store must hold exactly the writes that the drawing has never reported as lost. */
function expectSameLosses({ store, result }: Played): void {
  let state = storageLab.initial;
  const writes = [];
  for (const entry of result.entries) {
    state = storageLab.project(state, entry);
    if (entry.event.type === 'client.write') writes.push(entry.event);
    if (entry.event.type !== 'store.open.end') continue;
    for (const { key, value, isAcknowledged } of state.lost.toReversed()) {
      const { operations, sync } = writes.pop()!;
      expect(operations).toEqual([[key, value]]);
      expect(isAcknowledged && sync === 'full').toBe(false);
    }
  }
  const found = new Map();
  for (const scan = store!.scan(); scan.next();) found.set(text(scan.key), text(scan.value));
  expect(found).toEqual(expectedAfter(writes.flatMap(({ operations }) => operations)));
}

function expectTrueVerdicts({ state }: Played): void {
  if (state.request?.do !== 'get') return;
  const { key } = state.request;
  for (const place of readPlaces(state)) {
    const { entries, kind } = place;
    const verdict = state.verdicts[partOf(place)];
    const entry = entries.find((one) => one.key === key);
    if (entry) {
      expect(verdict).toBe(entry.value === null ? 'tombstone' : 'value');
      return;
    }
    const isOutside =
      kind === 'table' &&
      (compareKeys(key, entries[0]!.key) < 0 || compareKeys(key, entries.at(-1)!.key) > 0);
    expect(isOutside ? ['range'] : ['filter', 'absent']).toContain(verdict);
  }
}

/** The captions rely on the state and the search on the bytes, so the two must agree. */
function expectTrueSearch({ state, result: { entries } }: Played): void {
  const files = filesAt(entries, entries.length);
  for (const key of KEYS.slice(1)) {
    const found = files
      .filter((file) => findKey(file, key)?.kind === 'key')
      .map(({ name }) => name);
    const copies = copiesOf([...state.logs, ...state.tables], key);
    const numbers = found.filter((name) => !name.endsWith('.man')).map(Number.parseFloat);
    expect(new Set(numbers)).toEqual(new Set(copies.map(({ place }) => place.number)));
    expect(found.includes(manifestName(state.manifest.number))).toBe(
      state.manifest.keys.includes(key),
    );
  }
}

function expectTrueDrawing(own: readonly LsmAction[], script?: LsmAction[]): void {
  const played = play(own, script);
  expect(played.result.error).toBeUndefined();
  expect(played.result.entries.filter(({ event }) => event.type === 'client.refused')).toEqual([]);
  checkSteps(storageLab, played.result);
  expectTrueSearch(played);
  for (const check of [expectSameMemory, expectSameDisk, expectSameLosses, expectTrueVerdicts])
    check(played);
}

function checkGenerated(seed: number, length: number): void {
  const random = new Random(seed);
  const own: LsmAction[] = [];
  for (let count = 0; count < length; count++) {
    const key = random.pick(KEYS);
    const write = put(key, random.pick(KEYS));
    const others = (['delete', 'get', 'get', 'scan'] as const).map((verb) => ({ do: verb, key }));
    const sync = { do: 'sync', isOn: random.below(2) === 0 } as const;
    own.push(random.pick([write, write, write, write, ...others, FLUSH, COMPACT, MANY, sync]));
    while (random.below(4) === 0) {
      const { first, end } = play(own).result.spans.at(-1)!;
      own.push(...crash(1 + random.below(end - first)));
    }
    expectTrueDrawing(own);
  }
}

describe('the drawing’s state equals the store’s', () => {
  test.each([1, 2])('after each generated action of seed %i', { tags: 'extended' }, (seed) =>
    checkGenerated(seed, 10),
  );

  for (let seed = 3; seed <= Number(process.env.STORAGE_SEEDS ?? 6); seed++)
    test(`after each generated action of seed ${seed}`, { tags: 'extended' }, () =>
      checkGenerated(seed, 40),
    );

  const INTERRUPTED: Record<string, LsmAction[]> = {
    'the first write': [put('a')],
    'a flush': [NO_SYNC, put('a'), FLUSH],
    'a compaction': [put('a'), put('b'), FLUSH, { do: 'delete', key: 'a' }, COMPACT],
    'a write that fills the memtable': [...'abcdefghi'].map((key) => put(key)),
    'the first flush after a crash': [put('a'), ...crash(), FLUSH],
    recovery: [put('a'), NO_SYNC, put('b'), ...crash()],
  };
  for (const [name, own] of Object.entries(INTERRUPTED))
    test(`after a power cut at every event of ${name}`, { tags: 'extended' }, () => {
      const { first, end } = play(own, []).result.spans.at(-1)!;
      for (let after = 1; after <= end - first; after++) {
        expectTrueDrawing([...own, ...crash(after)], []);
        expectTrueDrawing([...own, ...crash(after), put('z'), COMPACT], []);
      }
    });
});

describe('the narration', () => {
  test('follows the engine’s order in a put', () => {
    expect(sentences(put('Ada'))).toMatchInlineSnapshot(`
      [
        "The store appends Ada to the log, as a record of 35 bytes. The record is volatile until a sync.",
        "The store syncs the log to make the record durable, so that it survives a power cut.",
        "The store inserts Ada into the skip list, in key order. Its tower of links gets a random height, here 3.",
        "The store acknowledges the put, because its record is durable in the log. Select an entry to see its versions and bytes.",
      ]
    `);
    expect(sentences(NO_SYNC, put('Ada'))).toMatchInlineSnapshot(`
      [
        "The store appends, inserts and acknowledges Ada without a sync. The record is volatile: a power cut would lose it.",
      ]
    `);
  });

  test('names the tables that a range or a filter rules out', () => {
    expect(sentences(FLUSH, { do: 'get', key: 'ant' })[1]).toMatchInlineSnapshot(
      `"The key is outside the range of table 6. Table 4 has a value."`,
    );
    expect(sentences(FLUSH, { do: 'get', key: 'fox' })[1]).toMatchInlineSnapshot(
      `"A Bloom filter rules out table 6."`,
    );
  });

  test('says whether a lost write had been acknowledged', () => {
    expect(sentences(put('Ada'), ...crash()).at(-1)).toMatchInlineSnapshot(
      `"The power cut lost nothing. Recovery has replayed 5 writes from the log."`,
    );
    expect(sentences(put('Ada'), ...crash(5)).at(-1)).toMatchInlineSnapshot(
      `"The power cut lost Ada = v, which had not been acknowledged yet. Earlier writes survived."`,
    );
    expect(sentences(NO_SYNC, put('Ada'), ...crash()).at(-1)).toMatchInlineSnapshot(
      `"The power cut lost Ada = v, acknowledged without a sync. Earlier writes survived."`,
    );
  });

  test('explains the position of a capital only if it looks unsorted', () => {
    expect(sentences(put('Maria'))[2]).toMatchInlineSnapshot(
      `"The store inserts Maria into the skip list, where capitals sort first. Its tower of links gets a random height, here 3."`,
    );
    for (const key of ['maria', 'Ada']) expect(sentences(put(key))[2]).not.toContain('capitals');
  });

  test('reports the limit of a run', { tags: 'extended' }, () => {
    expect(sentences(...Array(40).fill(MANY))).toMatchInlineSnapshot(`
      [
        "This run has reached its limit of 20,000 events. You can still examine it and rewind it, or start over.",
      ]
    `);
  });
});

describe('playback', () => {
  useFrames();

  test('the first put takes six seconds, and replies only after its three trips', () => {
    const player = new Player(storageLab);
    player.act(put('Ada'));
    const trips = watch(player, 5900);
    expect(trips.captions).toEqual([
      'The log receives Ada',
      'A sync copies the record to disk',
      'The memtable inserts it in key order',
    ]);
    expect(player.state.write?.isAcknowledged).toBe(false);
    expect(watch(player).ms).toBeLessThan(500);
    expect(player.state.write?.isAcknowledged).toBe(true);
  });

  test.for([FLUSH, COMPACT, MANY])('%j takes at most 15 seconds', (action) => {
    const player = new Player(storageLab);
    player.act(action);
    expect(watch(player).ms).toBeLessThanOrEqual(15_000);
  });

  test.for([put('Ada'), FLUSH, COMPACT])(
    'wherever a power cut ends %j, exactly the steps with legs have phrases',
    { tags: 'extended' },
    (action) => {
      const player = new Player(storageLab);
      const { script } = storageLab;
      player.act(action);
      const { first, end } = player.run.spans.at(-1)!;
      for (let after = 1; after <= end - first; after++) {
        player.actInstead([...script, action, ...crash(after)]);
        expect(missingPhrases(storageLab, player.run), `after ${after}`).toEqual([]);
        for (const { phrase, legs } of player.stepsOf(script.length))
          expect(phrase !== undefined, `after ${after}`).toBe(legs !== undefined);
      }
    },
  );
});

test('the suggested presses follow the reader’s key until a crash loses it', () => {
  const own: LsmAction[] = [];
  while (own.length < 13) {
    const { action } = suggest([...storageLab.script, ...own], put('Ada', 'secret'))!;
    own.push(...(action.do === 'cut' ? crash() : [action]));
  }
  expect(own.map((action) => action.do).join(' ')).toBe(
    'put flush put delete compact cut restart compact put sync put cut restart',
  );
  const isOnDisk = (count: number) => {
    const { entries } = play(own.slice(0, count)).result;
    return filesAt(entries, entries.length).some((file) => text(bytesOf(file)).includes('secret'));
  };
  expect([isOnDisk(4), isOnDisk(5)]).toEqual([true, false]);
  expect(play(own).state.lost).toMatchObject([{ key: 'Ada', isAcknowledged: true }]);
});

describe('erasing a key', () => {
  const compacted = [put('Maria'), FLUSH, remove('Maria'), COMPACT];

  test('the captions lead to a disk without the key', () => {
    expect(search('Maria', ...compacted)).toEqual(['000001.man key Maria']);
    expect(sentences(...compacted).at(-1)).toMatchInlineSnapshot(
      `"No table has Maria now, but the manifest still names it in an old key range. For a new manifest, cut the power and compact."`,
    );
    expect(sentences(...compacted, ...crash()).at(-1)).toMatchInlineSnapshot(
      `"The manifest still names Maria. The first flush or compaction after a restart writes a new manifest, so press “Compact”."`,
    );
    const erased = [...compacted, ...crash(), COMPACT];
    expect(sentences(...erased).at(-1)).toMatchInlineSnapshot(
      `"The store has deleted the old manifest. No file now contains the key Maria."`,
    );
    expect(search('Maria', ...erased)).toEqual([]);
    expect(sentences(...erased, COMPACT).at(-1)).not.toContain('Maria');
  });

  test('an interrupted compaction claims no erasure too early', { tags: 'extended' }, () => {
    const own = [...compacted, ...crash(), COMPACT];
    const { first, end } = play(own).result.spans.at(-1)!;
    for (let after = 1; after <= end - first; after++) {
      const cut = { do: 'cut', after } as const;
      const script = [...storageLab.script, ...own, cut];
      const last = new Player({ ...storageLab, script }).stepsOf(script.length - 2).at(-1)!;
      if (search('Maria', ...own, cut).length > 0)
        expect(captionText(last.caption)).not.toContain('No file');
    }
  });

  test('the suggested press does not skip the restart', () => {
    const next = (...own: LsmAction[]) =>
      suggest([...storageLab.script, ...compacted, ...own], put('Maria'))?.action.do;
    expect([next(), next(COMPACT), next(...crash())]).toEqual(['cut', 'cut', 'compact']);
  });

  test('a key that never bounded a table needs no restart', () => {
    const own = [put('marta'), FLUSH, remove('marta'), put('a'), put('z'), COMPACT];
    expect(sentences(...own).at(-1)).toMatchInlineSnapshot(
      `"The store has deleted the old files. No file now contains the key marta."`,
    );
    expect(search('marta', ...own)).toEqual([]);
  });

  test('the search finds a key whose prefix a table omits', () => {
    expect(search('maria', put('mare'), put('maria'), FLUSH)).toEqual(['000006.sst key ia']);
    expect(search('mè', put('mà'), put('mè'), FLUSH)[0]).toContain('000006.sst key');
  });

  test('the search distinguishes the key from the same bytes in other data', () => {
    expect(search('maria', put('mariana'), FLUSH)).toEqual(['000006.sst other maria']);
    expect(search('maria', put('mare'), put('mariana'), FLUSH)).toEqual(['000006.sst other iana']);
    expect(search('maria', put('name', 'maria'), FLUSH)).toEqual(['000006.sst other maria']);
    expect(search('F')).toContain('000001.man other F');
    expect(search('', put(''))).toEqual([]);
  });
});

describe('“Write many”', () => {
  test('has a step for each flush, and for the inputs of each compaction', () => {
    const script = [...storageLab.script, MANY, MANY, MANY];
    const player = new Player({ ...storageLab, script });
    const steps = [3, 2, 1].flatMap((back) => player.stepsOf(script.length - back));
    const numbersAfter = (index: number) =>
      captionText(steps.find(({ end }) => end > index)!.caption)
        .match(/\d+/g)
        ?.map(Number);
    for (const { event, index } of player.entries.slice(player.run.spans.at(-3)!.first)) {
      if (event.type === 'store.flush.begin') expect(numbersAfter(index)).toContain(event.table);
      if (event.type !== 'compaction.begin') continue;
      expect(numbersAfter(index)).toContain(event.outputLevel - 1);
      expect(steps.find(({ end }) => end === index + 1)?.focus).toEqual(
        event.inputs.map((number) => `table-${number}`),
      );
    }
  });

  test('plays a summary that accounts for every input', () => {
    const played = sentences(MANY);
    expect(played).toHaveLength(5);
    expect(played[2]).toMatchInlineSnapshot(
      `"Level 0 reached 3 tables, so a compaction merges them with the overlapping table 4 of level 1. It writes 536 bytes."`,
    );
    expect(played[4]).toMatchInlineSnapshot(
      `"40 writes caused 5 flushes and 1 compaction, which “Back” revisits. So far, the store has written 18.2 bytes for each byte put."`,
    );
  });
});

test('the state counts the bytes that are put and written', () => {
  const { state, disk } = play([put('李', 'ab'), remove('x')], []);
  const diskBytes = disk.list().reduce((sum, name) => sum + disk.open(name).size, 0);
  expect(state).toMatchObject({ putBytes: 6, writtenBytes: diskBytes });
});

test('tables of all levels are drawn on one scale', () => {
  const entries = (length: number) => Array(length).fill({ key: '', value: '', sequence: 0 });
  const levels = [[1], [15], [65, 35]].map((sizes) =>
    sizes.map((size) => ({ kind: 'table' as const, number: 0, entries: entries(size) })),
  );
  expect(tableWidths(levels, 1000)).toEqual([[60], [150], [650, 350]]);
});

test('the bars of two tables overlap exactly if their key ranges do', () => {
  const { state } = play([MANY, MANY, MANY, FLUSH, put('Ada'), FLUSH]);
  const bars = rangesOf(liveTables(state));
  for (const bar of bars) {
    const others = bars.filter((one) => one !== bar && one.start < bar.end && bar.start < one.end);
    expect(overlapping(state, bar.table)).toEqual(others.map(({ table }) => table.number));
  }
});

test('a crowded table labels the followed key, and then its range', () => {
  const entries = [...'abcdefghijklmnop'].map((key, sequence) => ({ key, value: '', sequence }));
  const keysAt = (widthPx: number) =>
    [...labeled(entries, widthPx, 'g')].map(({ key }) => key).join('');
  expect([keysAt(20), keysAt(200), keysAt(900).length]).toEqual(['g', 'gap', 16]);
});

test('text that is too long or not valid Unicode is rejected', () => {
  expect(storageLab.parse(put('x'.repeat(TEXT_LENGTH_MAX)))).toBeDefined();
  expect(storageLab.parse(put('x'.repeat(TEXT_LENGTH_MAX + 1)))).toBeUndefined();
  expect(storageLab.parse(put('\ud83e'))).toBeUndefined();
});

test('a saved run is restored unless it is damaged', () => {
  let stored = '';
  vi.stubGlobal('sessionStorage', {
    getItem: () => stored,
    setItem: (_: string, json: string) => (stored = json),
  });
  const place = { branches: rootBranch(scriptOf(storageLab), 'script'), cursor: 7 };
  saveRun(storageLab, place);
  expect(savedRun(storageLab)).toEqual(place);
  const damaged = [
    stored.slice(0, 50),
    stored.replace('"put"', '"pot"'),
    stored.replace('Id":0', 'Id":9'),
    'null',
  ];
  for (stored of damaged) expect(savedRun(storageLab)).toBeUndefined();
  vi.unstubAllGlobals();
});
