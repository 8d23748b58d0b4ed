import { describe, expect, test } from 'vitest';
import {
  DELETE_RANGE,
  ONLY_DELETE,
  WITH_SNAPSHOT,
} from '../../../../src/chapters/tree/memtable/facts.ts';
import { putAfterDelete } from '../../../../src/chapters/tree/memtable/predictions.ts';
import {
  allPlaces,
  askedFor,
  checkOrders,
  SOUGHT,
} from '../../../../src/chapters/tree/memtable/probe-scenario.ts';
import { isHidden } from '../../../../src/chapters/tree/memtable/projection.ts';
import {
  DELETE,
  DELETED_KEY,
  FLUSH,
  FULL,
  memtable,
} from '../../../../src/chapters/tree/memtable/scenario.ts';
import { linksOf, shelvesOf, skippedBy } from '../../../../src/chapters/tree/memtable/shelves.ts';
import {
  KEYS,
  type MemtableAction,
  MemtableWorld,
} from '../../../../src/chapters/tree/memtable/world.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { tableFile } from '../../../../src/systems/store/tables.ts';
import { eventCaptions, sentencesAfter } from '../sentences.ts';

const RANGE_DELETED: MemtableAction[] = [
  ...FULL,
  FLUSH,
  DELETE_RANGE,
  FLUSH,
  { do: 'get', key: 'lobster' },
];

/** Returns the rows of the last table that these actions write. */
function lastTable(actions: readonly MemtableAction[]) {
  const events = resultOfRun(memtable, actions).entries.map(({ event }) => event);
  return events.findLast((event) => event.type === 'client.contents')?.rows ?? [];
}

const stateAfter = (actions: readonly MemtableAction[]) => resultOfRun(memtable, actions).state;
const history = (actions: readonly MemtableAction[]) => ({ ...scriptOf(memtable), actions });
const versions = (rows: readonly { key: string; sequence: number }[], key: string) =>
  rows.filter((row) => row.key === key).map(({ sequence }) => sequence);

describe('the memtable figure', () => {
  test('rewinds', () => {
    for (const actions of [WITH_SNAPSHOT, RANGE_DELETED, ONLY_DELETE])
      checkRewind(memtable, history(actions));
  });

  test('the first writes arrive out of key order, so that the memtable visibly sorts them', () => {
    const { logs, memtable: sorted } = stateAfter(FULL);
    const keys = sorted.rows.map(({ key }) => key);
    expect([...new Set(logs[0]?.records.map(({ key }) => key))]).not.toEqual([...new Set(keys)]);
  });

  test('a delete after the flush leaves the value in its table', () => {
    const actions: MemtableAction[] = [
      ...memtable.script.slice(0, 6),
      { do: 'flush' },
      { do: 'delete', key: DELETED_KEY },
    ];
    expect(
      sentencesAfter(memtable, (player) => player.actInstead(actions)).at(-1),
    ).toMatchInlineSnapshot(
      `"The old value of eel stays in table 4, because tables are immutable. The tombstone hides it."`,
    );
  });

  test('a tombstone or range delete is linked to each value that it hides', () => {
    const links = (actions: readonly MemtableAction[]) => linksOf(shelvesOf(stateAfter(actions)));
    expect(links(memtable.script)).toEqual([{ from: 'table 6: 7', to: 'table 4: 4' }]);
    expect(links(RANGE_DELETED)).toHaveLength(2);
    expect(links([...memtable.script, { do: 'put', key: 'crab' }])).toHaveLength(1);
  });

  test('every event has a description', () => {
    const cut: MemtableAction[] = [...RANGE_DELETED, { do: 'put', key: 'tuna' }];
    const runs = [memtable.script, WITH_SNAPSHOT, cut].map((actions) =>
      eventCaptions(memtable, [
        ...actions,
        { do: 'release' },
        { do: 'cut' },
        { do: 'restart', survive: 'nothing' },
      ]),
    );
    expect(runs.map((captions) => captions.at(-1))).toMatchInlineSnapshot(`
      [
        "The store is open, with 2 tables and 0 records replayed from its logs.",
        "The store is open, with 1 table and 0 records replayed from its logs.",
        "The store is open, with 2 tables and 1 record replayed from its logs.",
      ]
    `);
  });

  test('the shelves show what the store has, wherever an entry is', { tags: 'extended' }, () => {
    const actions: MemtableAction[] = [];
    let seed = 7;
    for (let i = 0; i < 40; i++) {
      seed = (seed * 1103515245 + 12345) % 2147483648;
      const key = KEYS[(seed >> 8) % KEYS.length] as string;
      const kind = (seed >> 16) % 7;
      if (kind < 3) actions.push({ do: 'put', key });
      else if (kind === 3) actions.push({ do: 'delete', key });
      else if (kind === 4) actions.push({ do: 'work' });
      else actions.push({ do: 'get', key });
      const { state, error } = resultOfRun(memtable, [...actions, ...KEYS.map(ask)]);
      expect(error).toBeUndefined();
      for (const sought of KEYS) {
        const { state: asked } = resultOfRun(memtable, [...actions, ask(sought)]);
        expect(asked.lookup?.value, sought).toBe(valueIn(state, sought));
      }
    }
  });

  test('a lookup of the deleted key ends at its tombstone in the newer table', () => {
    const { lookup } = stateAfter(memtable.script);
    expect(lookup).toMatchObject({ key: DELETED_KEY, value: null });
    expect(lookup?.asked.at(-1)).toEqual({
      place: 'table 6',
      answer: 'delete',
      ends: true,
    });
  });

  test('links accept only actions that the buttons offer', () => {
    expect(memtable.parse({ do: 'put', key: 'humpback whale' })).toBeUndefined();
    expect(memtable.parse({ do: 'get', key: 'crab', old: 'yes' })).toBeUndefined();
    expect(memtable.parse({ do: 'restart', survive: 'most' })).toBeUndefined();
    for (const action of [...memtable.script, ...WITH_SNAPSHOT, ...RANGE_DELETED])
      expect(memtable.parse({ ...action })).toEqual(action);
  });
});

const ask = (key: string): MemtableAction => ({ do: 'get', key });

/** The newest row of a key that nothing hides. */
function valueIn(state: ReturnType<typeof stateAfter>, key: string): string | null {
  const places = [state.memtable, ...(state.frozen ? [state.frozen] : []), ...state.tables];
  const rows = places.flatMap(({ rows: all }) => all.filter((row) => row.key === key));
  return rows.find((row) => !isHidden(state, row))?.value ?? null;
}

describe('what the page says', () => {
  test('deleting a key changes no byte of the table that holds it', () => {
    const world = new MemtableWorld({ seed: memtable.seed, trace: () => {}, stamp: () => {} });
    const bytesAfter = (...actions: MemtableAction[]) => {
      for (const action of actions) world.apply(action);
      return world.store.disk.bytesOf(tableFile(4)).join(' ');
    };
    expect(bytesAfter(...FULL, FLUSH)).toBe(bytesAfter(DELETE, FLUSH));
  });

  test('a put leaves the key’s tombstone in the memtable', () =>
    expect(putAfterDelete.answer).toBe('stays'));

  test('a lookup skips only the tables out of range that it passes', () => {
    const skipped = (key: string) =>
      skippedBy(stateAfter([...FULL, FLUSH, DELETE, FLUSH, ask(key)]));
    expect(['ray', 'eel', 'tuna'].map(skipped)).toEqual([['table 6'], [], ['table 6', 'table 4']]);
  });

  test('a snapshot keeps the older version in the flush, and reads it', () => {
    expect(versions(lastTable(WITH_SNAPSHOT), 'crab')).toEqual([5, 2]);
    const { lookup } = stateAfter(WITH_SNAPSHOT);
    expect(lookup?.value).toBe('2');
    const without = WITH_SNAPSHOT.filter((action) => action.do !== 'snapshot').slice(0, -1);
    expect(versions(lastTable(without), 'crab')).toEqual([5]);
  });

  test('a range delete is one table entry and can end a lookup', () => {
    expect(lastTable(RANGE_DELETED)).toEqual([
      { key: 'lobster', end: 'shrimp', sequence: 7, value: null },
    ]);
    expect(stateAfter(RANGE_DELETED).lookup).toMatchObject({ value: null });
  });
});

describe('the exercise: name the probe order', () => {
  const right = Object.fromEntries(
    SOUGHT.map((key) => [key, askedFor(key).map(({ place }) => place)]),
  );

  test('the keys end in a value, a range delete, and a tombstone', () => {
    const ends = SOUGHT.map((key) => askedFor(key).at(-1)?.answer);
    expect(ends).toEqual(['put', 'range delete', 'put', 'delete']);
    expect(new Set(SOUGHT.map((key) => askedFor(key).length)).size).toBe(3);
  });

  test('the engine’s probe order is accepted', () =>
    expect(checkOrders(right).verdict).toBe('right'));

  test('an empty answer is not judged yet', () => {
    expect(checkOrders({}).verdict).toBe('open');
    expect(checkOrders({ ...right, ray: [] }).verdict).toBe('open');
  });

  test('the likeliest mistakes are wrong', () => {
    const all = allPlaces().sort((a, b) => rank(a) - rank(b));
    const everyPlace = Object.fromEntries(SOUGHT.map((key) => [key, all]));
    const oldestFirst = Object.fromEntries(
      SOUGHT.map((key) => [key, [...(right[key] as string[])].reverse()]),
    );
    const pastTheTombstone = { ...right, ray: [...(right['ray'] as string[]), all.at(-1)] };
    const tooEarly = { ...right, shrimp: right['shrimp']?.slice(0, -1) };
    const asksAll = { ...right, shrimp: all };
    for (const orders of [everyPlace, oldestFirst, pastTheTombstone, tooEarly, asksAll])
      expect(checkOrders(orders as typeof right).verdict).toBe('wrong');
  });
});

/** Memtables first, then the newest table. */
function rank(place: string): number {
  const number = Number(place.split(' ')[1]);
  return (place.startsWith('memtable') ? 0 : 100) - number;
}

test('a key of spaces is visible in every sentence', () => {
  const after = (verb: 'put' | 'get') =>
    sentencesAfter(memtable, (player) => player.act({ do: verb, key: ' ' })).join();
  expect(after('put')).toContain('␣ = ');
  expect(after('get')).toMatchInlineSnapshot(
    `"Memtable 1 has no entry for this key, so the lookup continues.,The get finds no entry, so ␣ does not exist."`,
  );
});
