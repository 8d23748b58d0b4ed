// Tests the recovery figures against the store that a real restart opens.

import { describe, expect, test } from 'vitest';
import { crash, tear } from '../../../../src/chapters/durability/recovery/commands.ts';
import { logsOf, recordsOf, tablesOf } from '../../../../src/chapters/durability/recovery/files.ts';
import {
  type CrashState,
  livingWrites,
  promisedCount,
} from '../../../../src/chapters/durability/recovery/projection.ts';
import {
  CUT,
  crashAnywhere,
  recoverySteps,
  TORN,
} from '../../../../src/chapters/durability/recovery/scenario.ts';
import type { CrashAction } from '../../../../src/chapters/durability/recovery/world.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { cutAndRestart } from '../../../../src/kit/play/crash.ts';
import { actionsAt, run, scriptOf } from '../../../../src/kit/play/history.ts';
import { Player } from '../../../../src/kit/play/player.svelte.ts';
import { captionText } from '../../../../src/kit/text/caption.ts';
import { useFrames, watch } from '../../kit/play/played.ts';

useFrames();

const LOSE_ALL: CrashAction = { do: 'restart', survive: 'nothing' };
const KEYS = ['ann', 'eve', 'joe', 'sam'];
/** Puts in both sync modes, a delete and a flush. */
const WORKLOAD: readonly CrashAction[] = [
  ...crashAnywhere.script,
  { do: 'write', operations: [['joe', null]], sync: 'full' },
  { do: 'flush' },
  { do: 'write', operations: [['eve', null]], sync: 'none' },
];

const runOf = (actions: readonly CrashAction[]) =>
  run(crashAnywhere, { ...scriptOf(crashAnywhere), actions });

/** Returns the state at each position of a run, with the actions that cut the power there. */
function cutsOf(actions: readonly CrashAction[]) {
  const whole = runOf(actions);
  let state = crashAnywhere.initial;
  return whole.entries.map((entry) => {
    state = crashAnywhere.project(state, entry);
    return { at: entry.index + 1, state, cut: actionsAt(whole, entry.index + 1, CUT) };
  });
}

/** Returns the values that the store serves after these actions. */
function valuesAfter(actions: readonly CrashAction[]) {
  const gets = KEYS.map((key): CrashAction => ({ do: 'get', key }));
  const { entries } = runOf([...actions, ...gets]);
  return entries.flatMap(({ event }) => (event.type === 'client.read' ? [event.value] : []));
}

type Write = { readonly key: string; readonly value: string | null };
const valuesOf = (writes: readonly Write[]) =>
  KEYS.map((key) => writes.findLast((write) => write.key === key)?.value ?? null);

const prefixOf = (state: CrashState, count: number): Write[] =>
  state.store.writes
    .slice(0, count)
    .flatMap(({ operations }) => operations.map(([key, value]) => ({ key, value })));

describe('a power cut at any event of a put, a delete or a flush', () => {
  test('leaves exactly what is drawn on the disk, if the unsynced data is lost', () => {
    for (const { at, state, cut } of cutsOf(WORKLOAD)) {
      const records = recordsOf(state).filter(({ condition }) => condition === 'durable');
      const drawn = [...tablesOf(state), ...records].flatMap(({ rows }) => rows);
      const sorted = drawn.toSorted((a, b) => a.sequence - b.sequence);
      expect(valuesAfter([...cut, LOSE_ALL]), `event ${at}`).toEqual(valuesOf(sorted));
    }
  });

  test('leaves a prefix with every durable write, whatever survives', { tags: 'extended' }, () => {
    const restarts: CrashAction[] = [
      { do: 'restart', survive: 'everything' },
      ...[3, 4, 5].map((tears) => ({ ...TORN, tears })),
      ...[1, 2, 3, 4, 5].map((luck) => ({ do: 'restart', survive: 'chance', luck }) as const),
    ];
    for (const { at, state, cut } of cutsOf(WORKLOAD))
      for (const restart of restarts) {
        const after = resultOfRun(crashAnywhere, [...cut, restart]).state;
        const { length } = livingWrites(after);
        const where = `event ${at}, ${JSON.stringify(restart)}`;
        expect(length, where).toBeGreaterThanOrEqual(promisedCount(state));
        expect(valuesAfter([...cut, restart]), where).toEqual(valuesOf(prefixOf(state, length)));
      }
  });

  test('is narrated and drawn on a lying disk too', { tags: 'extended' }, () => {
    const player = new Player(crashAnywhere);
    for (const { cut } of cutsOf(crashAnywhere.script.with(0, { do: 'disk', lies: true })))
      for (const restart of [LOSE_ALL, { ...TORN, tears: 0 }, TORN]) {
        player.actInstead([...cut, restart]);
        for (const { caption, end } of player.stepsOf(cut.length)) {
          expect(captionText(caption).length, captionText(caption)).toBeLessThanOrEqual(140);
          logsOf(player.stateAt(end));
        }
      }
  });
});

describe('the crash figure', () => {
  const conditions = (state: CrashState) => recordsOf(state).map(({ condition }) => condition);

  test('tears only the record that the reader selects, before or after the cut', () => {
    const player = new Player(crashAnywhere);
    for (const id of [3, 5, 4]) {
      tear(player, id);
      player.seek(player.length);
      expect(conditions(player.state)).toEqual(Array(6).fill('durable').with(id, 'corrupt'));
      expect(captionText(player.caption)).toContain(`first ${id} of 6 writes`);
    }
    tear(player, 1);
    expect(captionText(player.caption)).toContain('Record 2 was synced');
  });

  test('lifts the valid records in order, and stops before an intact one', () => {
    const player = new Player(crashAnywhere);
    cutAndRestart(player, TORN);
    expect(watch(player).captions.filter(Boolean)).toMatchInlineSnapshot(`
      [
        "Unsynced data had partly reached the disk",
        "Each valid record is applied again",
        "A bad checksum ends the replay",
        "The store opens with the first 4 of 6 writes, and no gap. It had not acknowledged the rest as durable.",
      ]
    `);
    expect(recordsOf(player.state).map(({ isReplayed }) => isReplayed)).toEqual(
      [1, 1, 1, 1, 0, 0].map(Boolean),
    );
  });

  test('repeats a cut on a lying disk, which breaks the guarantee', () => {
    const player = new Player(crashAnywhere);
    cutAndRestart(player, TORN);
    player.seek(player.length);
    crash(player, { do: 'restart', survive: 'nothing' }, true);
    player.seek(player.length);
    expect(captionText(player.caption)).toContain('recovery lost 3 writes');
    cutAndRestart(player, TORN);
    player.seek(player.length);
    expect(captionText(player.caption)).toContain('opens empty again');
    crash(player, TORN, false);
    player.seek(player.length);
    expect(captionText(player.caption)).toContain('first 4 of 6 writes');
  });

  test('checks the actions of a link', () => {
    const { parse } = crashAnywhere;
    expect(parse(TORN)).toEqual(TORN);
    expect(parse({ do: 'disk', lies: 1 })).toBeUndefined();
    expect(parse({ ...TORN, tears: -1 })).toBeUndefined();
    expect(parse({ ...TORN, policy: 'keep-all' }) ?? {}).not.toHaveProperty('policy');
  });
});

describe('recovery, step by step', () => {
  const { script } = recoverySteps;

  test('reads the manifest and a log, syncs the log, and writes nothing', () => {
    const { entries } = runOf(script);
    const begin = entries.findLastIndex(({ event }) => event.type === 'power.restored') + 1;
    const events = entries.slice(begin).map(({ event }) => event);
    const types = events.map(({ type }) => type);
    expect(types).toEqual(expect.arrayContaining(['manifest.load', 'wal.replay.bad']));
    expect(events.some((one) => one.type === 'file.sync' && one.file.endsWith('.wal'))).toBe(true);
    expect(types.filter((type) => /^file\.(append|create|delete)$/.test(type))).toEqual([]);
  });

  test('gives the same result after a second cut at any of its events', {
    tags: 'extended',
  }, () => {
    const { first } = runOf(script).spans.at(-1)!;
    for (const { at, cut } of cutsOf(script).slice(first)) {
      expect(valuesAfter([...cut, TORN]), `event ${at}`).toEqual(valuesAfter(script));
      checkRewind(recoverySteps, { ...scriptOf(recoverySteps), actions: [...cut, TORN] });
    }
  });

  test('the next log records where the torn log ended', () => {
    const write: CrashAction = { do: 'write', operations: [['flo', '60']], sync: 'full' };
    const { state } = resultOfRun(recoverySteps, [...script, write, CUT, LOSE_ALL]);
    expect(state.store.logs.map(({ verdict }) => verdict)).toEqual(['ended by decree', 'whole']);
    expect(logsOf(state)[1]?.follows).toEqual({ log: 3, write: 3 });
    expect(livingWrites(state).at(-1)?.operations).toEqual([['flo', '60']]);
  });
});
