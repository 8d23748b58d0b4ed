import { describe, expect, test } from 'vitest';
import { logCells } from '../../../../src/chapters/durability/recovery/cells.ts';
import {
  type CrashRun,
  crashAt,
  stateAfter,
  verdictOf,
} from '../../../../src/chapters/durability/recovery/outcome.ts';
import {
  type CrashState,
  durableCount,
  livingWrites,
  promisedCount,
} from '../../../../src/chapters/durability/recovery/projection.ts';
import {
  crashAnywhere,
  recoverySteps,
} from '../../../../src/chapters/durability/recovery/scenario.ts';
import type {
  CrashAction,
  DiskChoice,
} from '../../../../src/chapters/durability/recovery/world.ts';
import { captionText } from '../../../../src/kit/play/caption.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { actionsAt, run, scriptOf } from '../../../../src/kit/play/history.ts';

/** Every so many events: a prime, so that in the long run all kinds have their turn. */
const EVERY = 7;

/** A run and the state at every position of it. */
function lived(actions: readonly CrashAction[] = crashAnywhere.script): {
  whole: CrashRun;
  states: readonly CrashState[];
} {
  const whole = run(crashAnywhere, { ...scriptOf(crashAnywhere), actions });
  const states = [crashAnywhere.initial];
  for (const entry of whole.entries)
    states.push(crashAnywhere.project(states.at(-1) as CrashState, entry));
  return { whole, states };
}

const { whole, states } = lived();
const crash = (cursor: number, disk: Partial<DiskChoice> = {}) =>
  crashAt(whole, cursor, states[cursor] as CrashState, {
    keeps: 'chance',
    roll: 1,
    lies: false,
    ...disk,
  });
const cursorAfter = (count: number, type: string) =>
  (whole.entries.filter(({ event }) => event.type === type)[count - 1]?.index ?? -1) + 1;

describe('crash anywhere', () => {
  test('rewinds after further client actions', { tags: 'extended' }, () => {
    for (const { action } of crashAnywhere.buttons(states.at(-1) as CrashState))
      checkRewind(crashAnywhere, {
        ...whole.history,
        actions: [...whole.history.actions, action],
      });
  });

  test('recovery yields a prefix with every durable write, at every event and for every disk', {
    tags: 'extended',
  }, () => {
    const disks: Partial<DiskChoice>[] = [
      { keeps: 'nothing' },
      { keeps: 'torn' },
      { keeps: 'everything' },
      ...Array.from({ length: 20 }, (_, roll) => ({ roll })),
    ];
    for (const disk of disks) {
      for (let cursor = 0; cursor < states.length; cursor++) {
        const outcome = crash(cursor, disk);
        const where = `event ${cursor}, disk ${JSON.stringify(disk)}`;
        expect(outcome.kept, where).toBe(true);
        expect(outcome.survived, where).toBeLessThanOrEqual(outcome.asked);
      }
    }
  });

  test('the worst-case disk keeps exactly what the figure shows as durable', () => {
    for (const [cursor, state] of states.entries())
      expect(crash(cursor, { keeps: 'nothing' }).survived, `event ${cursor}`).toBe(
        durableCount(state),
      );
  });

  test('every write becomes durable before it is acknowledged as durable', () => {
    for (const state of states)
      expect(promisedCount(state)).toBeLessThanOrEqual(durableCount(state));
    expect(durableCount(states.at(-1) as CrashState)).toBe(7);
  });

  test('different random draws give different disk states', { tags: 'extended' }, () => {
    const survivors = (roll: number) => states.map((_, at) => crash(at, { roll }).survived).join();
    expect(new Set([1, 2, 3, 4].map(survivors)).size).toBe(4);
  });

  test('a torn record is drawn torn, and the records before it whole', () => {
    const cursor = cursorAfter(6, 'store.write.acknowledge');
    const outcome = crash(cursor, { keeps: 'torn' });
    const after = stateAfter(states[cursor] as CrashState, outcome);
    expect(logCells(after, after.store.logs[0]!).map(({ concept }) => concept)).toEqual([
      ...Array(5).fill('durable'),
      'corrupt',
    ]);
  });

  test('the poster shows a write that was acknowledged as "written" and then lost', () => {
    const cursor = crashAnywhere.poster?.(whole.entries) ?? 0;
    const state = states[cursor] as CrashState;
    const outcome = crashAt(whole, cursor, state);
    expect(outcome).toMatchObject({ asked: 6, survived: 5, promised: 5 });
    const { message } = verdictOf(outcome, state);
    expect(typeof message === 'string' ? message : captionText(message)).toMatchInlineSnapshot(
      `"The first 5 of 6 writes survived. That includes everything acknowledged as durable: writes 1 to 5."`,
    );
  });

  test('a lying disk makes the store break its guarantees', () => {
    const disk = { do: 'disk', keeps: 'nothing', roll: 1, lies: true } as const;
    const lying = lived([disk, ...crashAnywhere.script.slice(1)]);
    const last = lying.states.at(-1) as CrashState;
    const outcome = crashAt(lying.whole, lying.whole.entries.length, last);
    expect(promisedCount(last)).toBe(7);
    expect(outcome).toMatchObject({ kept: false, survived: 0 });
    expect(verdictOf(outcome, last).verdict).toBe('wrong');
  });

  test('nothing throws on a lying disk, wherever the power is cut', { tags: 'extended' }, () => {
    for (let roll = 0; roll < 5; roll++) {
      const disk = { do: 'disk', keeps: 'chance', roll, lies: true } as const;
      const lying = lived([disk, ...crashAnywhere.script.slice(1)]);
      for (const [cursor, state] of lying.states.entries()) {
        const outcome = crashAt(lying.whole, cursor, state);
        const after = stateAfter(state, outcome);
        expect(outcome.survived ?? after.store.refusal).toBeDefined();
        for (const log of after.store.logs) logCells(after, log);
        verdictOf(outcome, state);
      }
    }
  });

  test('actions from a link are checked', () => {
    const { parse } = crashAnywhere;
    const disk = { do: 'disk', keeps: 'chance', roll: 1, lies: false };
    expect(parse(disk)).toEqual(disk);
    for (const bad of [{ keeps: 'all' }, { roll: -1 }, { roll: 1e9 }, { roll: '1' }, { lies: 1 }])
      expect(parse({ ...disk, ...bad })).toBeUndefined();
    expect(parse({ do: 'restart', survive: 'chance', luck: -1 })).toBeUndefined();
    expect(parse({ do: 'format' })).toBeUndefined();
  });
});

describe('recovery, step by step', () => {
  const script = scriptOf(recoverySteps);

  test('rewinds after a power cut anywhere and a restart', { tags: 'extended' }, () => {
    const whole = run(recoverySteps, script);
    for (let cursor = 0; cursor <= whole.entries.length; cursor += EVERY) {
      const actions: CrashAction[] = [
        ...actionsAt(whole, cursor, { do: 'cut' } as CrashAction),
        { do: 'restart', survive: 'torn' },
      ];
      checkRewind(recoverySteps, { ...script, actions });
    }
  });

  test('reads two superblocks, a manifest, a table and a log with a torn tail', () => {
    const { entries } = run(recoverySteps, script);
    const begin = entries.findLastIndex(({ event }) => event.type === 'power.restored') + 1;
    const types = entries.slice(begin).map(({ event }) => event.type);
    for (const type of [
      'superblock.read',
      'manifest.load',
      'table.open',
      'wal.replay.bad',
    ] as const)
      expect(types).toContain(type);
    const synced = entries
      .slice(begin)
      .flatMap(({ event }) => (event.type === 'file.sync' ? [event.file] : []));
    expect(synced.some((file) => file.endsWith('.wal'))).toBe(true);
    expect(types.filter((type) => type === 'superblock.read')).toHaveLength(2);
    expect(types).not.toContain('file.append');
    expect(types).not.toContain('file.create');
    expect(types).not.toContain('file.delete');
  });

  test('recovery interrupted at any event gives the same result when retried', {
    tags: 'extended',
  }, () => {
    const { entries, spans } = run(recoverySteps, script);
    const end = entries.length;
    const last = entries.reduce(recoverySteps.project, recoverySteps.initial);
    const recovery = spans.at(-1);
    for (let cursor = (recovery?.first ?? 0) + 1; cursor < end; cursor++) {
      const cut = { do: 'cut', after: cursor - (recovery?.first ?? 0) } as const;
      const restart = { do: 'restart', survive: 'nothing' } as const;
      const again = run(recoverySteps, { ...script, actions: [...script.actions, cut, restart] });
      const state = again.entries.reduce(recoverySteps.project, recoverySteps.initial);
      expect(again.entries.at(-1)?.event, `cut at ${cursor}`).toEqual(entries.at(-1)?.event);
      expect(state.store.memtable).toEqual(last.store.memtable);
    }
  });

  test('the next log records where the torn log ended', () => {
    const more: CrashAction[] = [
      { do: 'write', operations: [['flo', '60']], sync: 'full' },
      { do: 'cut' },
      { do: 'restart', survive: 'nothing' },
    ];
    const { entries } = run(recoverySteps, { ...script, actions: [...script.actions, ...more] });
    const state = entries.reduce(recoverySteps.project, recoverySteps.initial);
    expect(state.store.logs.map(({ verdict }) => verdict)).toEqual(['ended by decree', 'whole']);
    expect(logCells(state, state.store.logs[1]!)[0]?.detail).toBe('log 3 ends after write 4');
    expect(livingWrites(state).at(-1)?.operations).toEqual([['flo', '60']]);
  });
});
