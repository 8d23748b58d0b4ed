import { describe, expect, test } from 'vitest';
import type { RecoveryMode } from '../../../../engine/lsm/wal/recovery-report.ts';
import {
  losesNothing,
  losesTheLastTwo,
  resurrectsKey,
  SOLUTIONS,
} from '../../../../src/chapters/durability/log-bytes/checks.ts';
import {
  fateOf,
  keptWrites,
  rowsOf,
  witnessOf,
  writeText,
  wrongKeys,
} from '../../../../src/chapters/durability/log-bytes/outcome.ts';
import { flipLast, TEAR_SIXTH } from '../../../../src/chapters/durability/log-bytes/predictions.ts';
import {
  type LogBytesState,
  recoveryOf,
} from '../../../../src/chapters/durability/log-bytes/projection.ts';
import {
  checksumsOf,
  fieldsOf,
  spansOf,
  withCopy,
} from '../../../../src/chapters/durability/log-bytes/record-view.ts';
import {
  APPEND,
  flipOf,
  logBytes,
  SCRIPT,
  TEXT_LENGTH_MAX,
} from '../../../../src/chapters/durability/log-bytes/scenario.ts';
import { trial } from '../../../../src/chapters/durability/log-bytes/trial.ts';
import { type LogAction, WRITES } from '../../../../src/chapters/durability/log-bytes/world.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { applyStoreAction, createStoreWorld } from '../../../../src/systems/store/world.ts';
import { framesOf, stateUnder } from '../frames.ts';
import { eventCaptions, sentencesAfter } from '../sentences.ts';

const USUAL = 'tolerate-torn-tail';
const script = resultOfRun(logBytes, SCRIPT).state;
const log = script.log;
const withChanges = (...changes: LogAction[]) => resultOfRun(logBytes, [...SCRIPT, ...changes]);
const flipped = (offset: number): LogAction => ({
  do: 'set',
  offset,
  value: (log.written[offset] as number) ^ 1,
});

/** `opens 4 torn tail`, `refuses corrupt`. */
function summary(state: LogBytesState, id: RecoveryMode): string {
  const recovery = recoveryOf(state, id);
  const kept = keptWrites(recovery, state.log);
  return recovery.phase === 'opened'
    ? `opens ${kept} ${recovery.verdict}`
    : `refuses ${recovery.verdict}`;
}

const lastPlace = { do: 'truncate', size: 240 } as const;
const copyOfSecond = { do: 'copy', offset: 102, size: 35 } as const;

describe('the figure of the log’s bytes', () => {
  test('rewinds after every kind of change', () => {
    const actions = [...SCRIPT, flipped(120), flipped(10), copyOfSecond, lastPlace, { do: 'mend' }];
    checkRewind(logBytes, { ...scriptOf(logBytes), actions: actions as LogAction[] });
  });

  test('the log has the length that the page states, and fields tile it after any change', () => {
    expect(log.records.map(({ offset }) => offset)).toEqual([64, 102, 137, 176, 209]);
    expect(log.bytes.length).toBe(245);
    for (const change of [flipped(70), flipped(200), copyOfSecond, lastPlace]) {
      const { bytes, ...rest } = withChanges(change).state.log;
      const spans = spansOf({ bytes, ...rest });
      let at = 0;
      for (const { offset, size } of spans) {
        expect(offset).toBe(at);
        at += size;
      }
      expect(at).toBe(bytes.length);
    }
  });

  test('each changed byte is a separate event, and restoring a byte is reported', () => {
    const { entries, history } = withChanges(flipped(120), { do: 'set', offset: 120, value: 0 });
    const captions = eventCaptions(logBytes, history.actions);
    const said = entries
      .filter(({ event }) => event.type === 'log.change')
      .map(({ index }) => captions[index]);
    expect(said).toMatchInlineSnapshot(`
      [
        "Byte 120 is now 01 instead of 00.",
        "1 byte at offset 120 is restored.",
      ]
    `);
  });

  test('links with unsupported actions are refused', () => {
    for (const bad of [
      { do: 'set', offset: -1, value: 0 },
      { do: 'set', offset: 3, value: 256 },
      { do: 'write', write: 5 },
      { do: 'copy', offset: 0, size: 1e9 },
      { do: 'truncate' },
      { do: 'cut' },
    ]) {
      expect(logBytes.parse(bad)).toBeUndefined();
    }
  });

  test('copying cannot grow the log without bound', () => {
    const many = Array.from({ length: 40 }, () => ({ do: 'copy', offset: 0, size: 245 }) as const);
    expect(withChanges(...many).state.log.bytes.length).toBe(512);
  });
});

describe('the reader’s append', () => {
  const rewound = (...actions: LogAction[]) =>
    checkRewind(logBytes, { ...scriptOf(logBytes), actions });

  test('is narrated with the record’s own numbers', () => {
    expect(sentencesAfter(logBytes, (player) => player.act(APPEND))).toMatchInlineSnapshot(`
      [
        "The store encodes put cod = 12 in 20 bytes. This length goes in front, to show where the record ends.",
        "The store computes a 32-bit checksum from those bytes. If any of them is later missing or damaged, it will no longer match.",
        "The store writes the record, but only to the operating system’s page cache. It is volatile there, so the client still waits.",
        "The store syncs the log, and waits until the disk has the whole record. From then on, the record is durable.",
        "The store acknowledges the write only now that no crash can lose it. Drag the slider back and cut the power, or flip a bit.",
      ]
    `);
  });

  test('each sentence appears with its stage, and the file grows only at the write', () => {
    const frames = framesOf(logBytes, (player) => player.act(APPEND));
    const states = [1, 2, 3, 4].map((step) => stateUnder(frames, step));
    expect(states.map((state) => `${state.append?.stage} ${state.log.bytes.length}`)).toEqual([
      'framed 245',
      'checksummed 245',
      'written 281',
      'synced 281',
    ]);
  });

  test.each(['', '<b>x</b>', 'crab', '𠀀', '語'.repeat(TEXT_LENGTH_MAX)])(
    'logs and recovers “%s”',
    (key) => {
      const append = { do: 'append', key, value: key } as const;
      rewound(...SCRIPT, append);
      const { state } = withChanges(append);
      expect(recoveryOf(state, USUAL).entries).toContainEqual([key, key]);
      const shown = fieldsOf(state.log, state.log.records[5]!).flatMap(({ bytes }) => bytes);
      expect(shown.map(({ value }) => value)).toEqual([...state.log.bytes.subarray(245)]);
    },
  );

  test('protects the previous record, but not itself', () => {
    const { state } = withChanges(APPEND);
    expect(summary(withChanges(APPEND, flipOf(state, 4)).state, USUAL)).toBe('refuses corrupt');
    expect(summary(withChanges(APPEND, flipOf(state, 5)).state, USUAL)).toBe('opens 5 torn tail');
    expect(
      trial.check(rewound(...SCRIPT, APPEND, flipOf(state, 5), { do: 'mend' })),
    ).toBeUndefined();
  });

  test.each([flipped(120), lastPlace, copyOfSecond])(
    'is rejected after $do, until the log is restored',
    (damage) => {
      expect(withChanges(damage, APPEND).state).toEqual(withChanges(damage).state);
      expect(summary(withChanges(damage, { do: 'mend' }, APPEND).state, USUAL)).toBe(
        'opens 6 whole',
      );
    },
  );

  test('is rejected at the size limit, which keeps the run', () => {
    const { state, entries } = withChanges(...Array(8).fill(APPEND));
    expect(entries.at(-1)?.event).toEqual({ type: 'log.reject', reason: 'full' });
    expect(summary(state, USUAL)).toBe('opens 12 whole');
  });

  test.each([0, 2])('works after rewinding to %i writes', (count) => {
    const { history } = rewound(...SCRIPT.slice(0, count), APPEND);
    const { state } = resultOfRun(logBytes, history.actions);
    expect(summary(state, USUAL)).toBe(`opens ${count + 1} whole`);
    expect(state.log.records.at(-1)?.write).toBe(count);
  });
});

describe('what the page says of recovery', () => {
  test('no byte can change unnoticed, in any mode', { tags: 'extended' }, () => {
    for (let offset = 0; offset < log.written.length; offset++) {
      for (const bit of [0, 7]) {
        const value = (log.written[offset] as number) ^ (1 << bit);
        const { recoveries } = withChanges({ do: 'set', offset, value }).state;
        for (const recovery of recoveries)
          expect(recovery.bad.length, `byte ${offset}`).toBeGreaterThan(0);
      }
    }
  });

  test('a flip in the last record is a torn tail, in any earlier one corruption', {
    tags: 'extended',
  }, () => {
    for (let offset = 64; offset < log.written.length; offset++) {
      const said = summary(withChanges(flipped(offset)).state, USUAL);
      expect(said).toBe(offset < 209 ? 'refuses corrupt' : 'opens 4 torn tail');
    }
  });

  test('each record vouches for exactly the bytes before it', () => {
    for (const { offset, durableBytes } of log.records) expect(durableBytes).toBe(offset);
  });

  test('without syncs, a flip in record 2 is a torn tail', () => {
    const world = createStoreWorld({ seed: 1, trace: () => {}, stamp: () => {} });
    for (const write of WRITES)
      applyStoreAction(world, { do: 'write', operations: [write], sync: 'none' });
    applyStoreAction(world, { do: 'restart', survive: 'everything' });
    applyStoreAction(world, { do: 'rot', file: '000002.wal', offset: 136, bit: 0 });
    applyStoreAction(world, { do: 'restart', survive: 'everything' });
    expect(world.store?.lastSequence).toBe(1);
  });

  test('a record at another offset is invalid', () => {
    const { state } = withChanges(copyOfSecond);
    expect(summary(state, USUAL)).toBe('opens 5 torn tail');
    expect(recoveryOf(state, 'skip-corrupt').replayed).toHaveLength(5);
    const rows = rowsOf(state.log);
    expect(fateOf(recoveryOf(state, USUAL), state.log, rows.at(-1) as never)).toBe('bad');
  });

  test('a copy is drawn with the original’s stored checksum, which no longer matches', () => {
    const drawn = withCopy(withChanges(copyOfSecond).state.log);
    expect(drawn.records[5]).toMatchObject({ offset: 245, copyOf: 1 });
    expect(checksumsOf(drawn, drawn.records[5]!)).toEqual({
      stored: 0x5f42911d,
      computed: 0xcc50f685,
    });
    expect(withCopy(log)).toBe(log);
  });

  test('the evidence for a refusal is the last intact frame', () => {
    const witness = (...changes: LogAction[]) => witnessOf(withChanges(...changes).state.log, 102);
    expect(witness(flipped(136), flipped(244))?.durableBytes).toBe(209);
    expect(witness(flipped(136), flipped(224))?.durableBytes).toBe(176);
    expect(witness(flipped(136), { do: 'truncate', size: 140 })).toBeUndefined();
  });

  test('a torn frame does not protect the record before it', () =>
    expect(flipLast.answer).toBe('opens-4'));

  test('a log truncated between two records looks complete', () => {
    expect(summary(withChanges({ do: 'truncate', size: 209 }).state, 'absolute')).toBe(
      'opens 4 whole',
    );
    expect(summary(withChanges({ do: 'truncate', size: 210 }).state, 'absolute')).toBe(
      'refuses torn tail',
    );
  });

  test('the result names lost, stale and resurrected keys', () => {
    const remarks = (change: LogAction) => {
      const { state } = withChanges(change);
      return wrongKeys(recoveryOf(state, 'skip-corrupt'), state.log);
    };
    expect(remarks(flipped(240))).toEqual(['ray is lost']);
    expect(remarks(flipped(175))).toEqual(['crab reverts to red']);
    expect(remarks(flipped(208))).toEqual(['eel reappears']);
  });

  test('a later record proves corruption only if its frame is intact', () => {
    const after = (...changes: LogAction[]) => summary(withChanges(...changes).state, USUAL);
    expect(after(flipped(208))).toBe('refuses corrupt');
    expect(after(flipped(208), flipped(244))).toBe('refuses corrupt');
    expect(after(flipped(208), flipped(224))).toBe('opens 3 torn tail');
  });

  test('each part of the log has the expected outcome in each recovery mode', () => {
    const { state } = withChanges(flipped(140));
    const damaged = state.log;
    const fates = (id: RecoveryMode) =>
      rowsOf(damaged).map((row) => fateOf(recoveryOf(state, id), damaged, row) ?? '');
    expect(fates(USUAL)).toEqual(['unread', 'unread', 'unread', 'bad', 'unread', 'unread']);
    expect(fates('point-in-time')).toEqual(['kept', 'kept', 'kept', 'bad', 'lost', 'lost']);
    expect(fates('skip-corrupt')).toEqual(['kept', 'kept', 'kept', 'bad', 'kept', 'kept']);
  });
});

describe('the exercises', () => {
  test('a silent loss is counted', () => {
    const lossAfter = (...offsets: number[]) =>
      sentencesAfter(logBytes, (player) =>
        player.actInstead([...SCRIPT, ...offsets.map(flipped)]),
      ).at(-1);
    expect(lossAfter(230)).toMatch(/1 synced write is lost\.$/);
    expect(lossAfter(210, 200)).toMatch(/2 synced writes are lost\.$/);
  });

  test('a record that a power cut has torn does not count as synced', () => {
    const told = sentencesAfter(logBytes, (player) =>
      player.actInstead([...SCRIPT, TEAR_SIXTH, flipped(230)]),
    );
    expect(told.at(-1)).toMatch(/4 of 6 writes.* 1 synced write is lost\.$/);
  });

  test('an intact header is valid even if no record is', () => {
    const { state } = resultOfRun(logBytes, [...SCRIPT, flipped(100)]);
    const [header] = rowsOf(state.log);
    expect(fateOf(recoveryOf(state, 'point-in-time'), state.log, header!)).toBe('kept');
  });

  const checks = { losesNothing, resurrectsKey, losesTheLastTwo };

  for (const [name, check] of Object.entries(checks)) {
    test(`${name}: the solution is accepted, and the script does not count as an attempt`, () => {
      expect(check(resultOfRun(logBytes, SCRIPT)).verdict).toBe('open');
      expect(check(withChanges(...SOLUTIONS[name as keyof typeof SOLUTIONS])).verdict).toBe(
        'right',
      );
    });

    test(`${name}: every other solution is wrong`, () => {
      for (const [other, changes] of Object.entries(SOLUTIONS))
        if (other !== name) expect(check(withChanges(...changes)).verdict, other).toBe('wrong');
    });
  }

  test('likely mistakes are detected', () => {
    expect(losesNothing(withChanges(flipped(244))).verdict).toBe('wrong');
    expect(losesNothing(withChanges(copyOfSecond)).verdict).toBe('wrong');
    expect(resurrectsKey(withChanges(flipped(175))).verdict).toBe('wrong');
    expect(resurrectsKey(withChanges({ do: 'truncate', size: 176 })).verdict).toBe('wrong');
    expect(losesTheLastTwo(withChanges({ do: 'truncate', size: 180 })).verdict).toBe('wrong');
    expect(losesTheLastTwo(withChanges(flipped(208))).verdict).toBe('wrong');
    const three = [flipped(175), flipped(190), flipped(224)];
    expect(losesTheLastTwo(withChanges(...three)).verdict).toBe('wrong');
    // Its payload is damaged, but its frame still vouches.
    expect(losesTheLastTwo(withChanges(flipped(208), flipped(244))).verdict).toBe('wrong');
  });
});

test('an empty or blank key or value is visible in a sentence', () => {
  expect(writeText([' ', ''])).toBe('put ␣ = ""');
});
