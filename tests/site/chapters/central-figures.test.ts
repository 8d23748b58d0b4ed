// The five central figures off their suggested path: each experiment, and presses in any order.

import { describe, expect, test } from 'vitest';
import { election } from '../../../src/chapters/distribution/election/scenario.ts';
import { serverButtons } from '../../../src/chapters/distribution/election/story.ts';
import {
  acknowledgedWrites,
  SYNCS,
  WRITES_MAX,
} from '../../../src/chapters/durability/acknowledged-writes/scenario.ts';
import { recoveryOf } from '../../../src/chapters/durability/log-bytes/projection.ts';
import { APPEND, flipOf, logBytes } from '../../../src/chapters/durability/log-bytes/scenario.ts';
import { DEFAULT_MODE, PLACES } from '../../../src/chapters/durability/log-bytes/world.ts';
import {
  buttonsFor,
  FLUSH,
  FULL,
  limitOf,
  memtable,
} from '../../../src/chapters/tree/memtable/scenario.ts';
import { shelvesOf } from '../../../src/chapters/tree/memtable/shelves.ts';
import { EMPTY, INSERT, skipList } from '../../../src/chapters/tree/skip-list/scenario.ts';
import { NODES_MAX } from '../../../src/chapters/tree/skip-list/world.ts';
import { Random } from '../../../src/kit/engine.ts';
import { checkRun } from '../../../src/kit/play/check-scenario.ts';
import { EVENTS_MAX, scriptOf } from '../../../src/kit/play/history.ts';
import type { AnyPlayer } from '../../../src/kit/play/player.svelte.ts';
import { Player } from '../../../src/kit/play/player.svelte.ts';
import type { AnyAction, AnyScenario } from '../../../src/kit/play/scenario.ts';
import { captionText } from '../../../src/kit/text/caption.ts';
import { sentencesAfter } from './sentences.ts';

const OWN_KEYS = [
  'a',
  'Zoë',
  'eel',
  'end',
  'x y',
  '𠀀',
  'ｚ',
  'mmmmmmmmmm',
  'nnnnnnnnnn',
  'wwwwwwwwww',
];

function after(scenario: AnyScenario, actions: readonly AnyAction[]): AnyPlayer {
  const player: AnyPlayer = new Player(scenario);
  player.replace({ ...scriptOf(scenario), actions }, 'test', EVENTS_MAX);
  return player;
}

const lastSteps = (player: AnyPlayer) => player.stepsOf(player.run.spans.length - 1);
const lastCaptions = (player: AnyPlayer) =>
  lastSteps(player).map(({ caption }) => captionText(caption));

describe('durability/log-bytes', () => {
  const TEAR = { ...APPEND, do: 'tear' } as const;

  test('a power cut before the sync tears the record, and recovery keeps the earlier ones', () => {
    const { entries, run, state } = after(logBytes, [...logBytes.script, TEAR]);
    const own = entries.slice(run.spans.at(-1)!.first).map(({ event }) => event.type);
    expect(own.slice(0, own.indexOf('log.cut'))).not.toContain('wal.sync');
    expect(recoveryOf(state, DEFAULT_MODE)).toMatchObject({
      phase: 'opened',
      bad: [{ offset: state.log.records.at(-1).offset }],
      entries: [
        ['crab', 'blue'],
        ['ray', '42'],
      ],
    });
  });

  test.for([0, 6])('after %i actions, the log continues as if no record had been torn', (count) => {
    const given = logBytes.script.slice(0, count);
    const torn = after(logBytes, [...given, TEAR, { do: 'mend' }, APPEND]);
    expect(torn.state.log).toEqual(after(logBytes, [...given, APPEND]).state.log);
  });
});

describe('tree/skip-list', () => {
  const inserts = (count: number) =>
    Array.from({ length: count }, (_, nth) => ({
      do: 'insert',
      key: `${'語'.repeat(10)}${nth}`,
      height: 4,
    }));

  test('the list takes the longest keys up to its limit, and then names the lab', () => {
    const player = after(skipList, [EMPTY, ...inserts(NODES_MAX + 1)]);
    expect(player.state.nodes).toHaveLength(NODES_MAX);
    expect(lastCaptions(player).at(-1)).toMatchInlineSnapshot(
      `"This figure has room for only 28 keys. Start over, or continue in the storage lab."`,
    );
  });

  test('Step visits every comparison and link, and Play does not', () => {
    const player = after(skipList, [skipList.script[0]!, { ...INSERT, height: 4 }]);
    const wanted = player.entries.filter(({ event }) =>
      /search.compare|list.link/.test(event.type),
    );
    expect(lastSteps(player).map(({ at }) => at)).toEqual(expect.arrayContaining(wanted));
    expect(sentencesAfter(skipList, (one) => one.act(INSERT))).toHaveLength(5);
  });

  test('a cue plays a step from the end of the previous one, and not of its last detail', () => {
    const { run } = after(skipList, skipList.script);
    const first = lastSteps(after(skipList, skipList.script)).find(({ isDetail }) => !isDetail)!;
    sentencesAfter(skipList, (player) => {
      player.showCue({ history: run.history as never, steps: [first], cursor: first.end }, true);
      expect(player.cursor).toBe(run.spans[1]!.first);
    });
  });
});

describe('tree/memtable', () => {
  test('the reader’s keys have tiles in the engine’s order, and reach the table in it', () => {
    const own = OWN_KEYS.slice(3, 7).map((key) => ({ do: 'put', key }));
    const player = after(memtable, [...own, FLUSH]);
    const keys = player.state.tables[0].rows.map(({ key }: { key: string }) => key);
    expect(keys).toEqual(['end', 'x y', 'ｚ', '𠀀']);
    const [shelf] = shelvesOf(after(memtable, own).state);
    expect(shelf?.rows.map(({ key }) => key)).toEqual(keys);
    expect(lastCaptions(player).slice(1, 5)).toEqual(
      keys.map((key: string) => expect.stringContaining(`${key} = `)),
    );
  });

  test('the log restores every write after a cut at any event of a flush', () => {
    const { first, end } = after(memtable, [...FULL, FLUSH]).run.spans.at(-1)!;
    const captions = new Set<string>();
    for (let events = 1; events <= end - first; events++) {
      const crash = [
        { do: 'cut', after: events },
        { do: 'restart', survive: 'nothing' },
      ];
      const player = after(memtable, [...FULL, FLUSH, ...crash]);
      const { tables, memtable: active } = player.state;
      expect(tables.length > 0 || active.rows.length === FULL.length).toBe(true);
      captions.add(`${tables.length} tables: ${lastCaptions(player).at(-1)}`);
    }
    expect([...captions]).toMatchInlineSnapshot(`
      [
        "0 tables: Recovery has replayed 6 writes. No acknowledged write is lost.",
        "0 tables: The manifest never listed table 4, so recovery has ignored it. No acknowledged write is lost.",
        "1 tables: The manifest says to replay from log 3, so recovery has ignored log 2. Every acknowledged write is in a table.",
        "1 tables: Recovery finds nothing to replay. Every acknowledged write is in a table.",
      ]
    `);
  });
});

test('durability/acknowledged-writes: a later round reports only its own orders', () => {
  const crash = [{ do: 'cut' }, { do: 'restart', survive: 'nothing' }];
  const writes = (sync: string) => Array.from({ length: 6 }, () => ({ do: 'write', sync }));
  const player = after(acknowledgedWrites, [
    ...writes('full'),
    ...crash,
    ...writes('full'),
    ...writes('none'),
    ...crash,
  ]);
  expect(lastCaptions(player)).toMatchInlineSnapshot(`
    [
      "Recovery copies the log into memory. Orders 7 to 12 had reached the disk, and survived.",
      "Orders 13 to 18 were acknowledged and then lost: with sync none, the store acknowledges a write without waiting for the disk.",
    ]
  `);
});

test('distribution/election: a leader survives two crashed followers, and two servers elect none', () => {
  const crash = (node: number) => serverButtons(election.initial, node)[0]!.action;
  const actions = [election.script[0]!, crash(1), crash(2)];
  expect(lastCaptions(after(election, actions)).at(-1)).toMatchInlineSnapshot(
    `"D leads, and reaches 3 of the 5 servers, a majority. Its heartbeats keep resetting its followers’ timers, so they start no election."`,
  );
  expect(lastCaptions(after(election, [...actions, crash(4)])).at(-1)).toMatchInlineSnapshot(
    `"No candidate can reach more than 2 of the 5 servers, but a leader needs 3 votes. Each new term fails until a majority is up and connected."`,
  );
});

type Choices = (state: AnyPlayer['state'], random: Random) => readonly AnyAction[];

const FIGURES: Record<string, readonly [AnyScenario, presses: number, Choices]> = {
  'durability/log-bytes': [
    logBytes,
    12,
    (state, random) => [
      {
        do: random.pick(['append', 'tear']),
        key: random.pick(OWN_KEYS),
        value: random.pick(OWN_KEYS),
      },
      {
        do: 'interrupt',
        key: random.pick(OWN_KEYS),
        value: '',
        reached: random.pick(PLACES),
        end: Math.min(state.log.bytes.length + random.below(60), 512),
      },
      { do: 'crash' },
      flipOf(state, random.below(7)),
      { do: 'mend' },
    ],
  ],
  'tree/skip-list': [
    skipList,
    30,
    (_, random) => [
      {
        do: 'insert',
        key: `${random.pick(OWN_KEYS)}${random.below(99)}`,
        height: 1 + random.below(4),
      },
      random.chance(1, 8) ? EMPTY : { do: 'search', key: random.pick(OWN_KEYS) },
    ],
  ],
  'tree/memtable': [
    memtable,
    30,
    (state, random) => [
      ...buttonsFor(state, random.pick(OWN_KEYS))
        .filter(({ action, unavailable }) => !unavailable && !limitOf(state, action))
        .map(({ action }) => action),
      ...(state.isOff ? [] : [{ do: 'cut' }]),
    ],
  ],
  'durability/acknowledged-writes': [
    acknowledgedWrites,
    WRITES_MAX - 4,
    ({ store }) =>
      store.phase === 'off'
        ? [{ do: 'restart', survive: 'nothing' }]
        : [...SYNCS.map((sync) => ({ do: 'write', sync })), { do: 'cut' }],
  ],
  'distribution/election': [
    election,
    8,
    (state, random) => serverButtons(state, 1 + random.below(5)).map(({ action }) => action),
  ],
};

for (const [page, [scenario, presses, choicesIn]] of Object.entries(FIGURES))
  test(`${page}: presses in any order have complete, short captions`, { tags: 'extended' }, () => {
    for (let seed = 1; seed <= 12; seed++) {
      const random = new Random(seed);
      let player = after(scenario, scenario.script);
      for (let press = 0; press < presses; press++) {
        const action = random.pick(choicesIn(player.state, random));
        player = after(scenario, [...player.run.history.actions, action]);
      }
      expect(player.run.error).toBeUndefined();
      checkRun(scenario, player.run);
    }
  });
