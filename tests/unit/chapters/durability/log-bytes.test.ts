import { describe, expect, test } from 'vitest';
import {
  losesNothing,
  losesTheLastTwo,
  raisesTheDead,
  SOLUTIONS,
} from '../../../../src/chapters/durability/log-bytes/checks.ts';
import {
  fateOf,
  keptWrites,
  resultOf,
  rowsOf,
} from '../../../../src/chapters/durability/log-bytes/outcome.ts';
import {
  caseOf,
  type LogBytesState,
  logOf,
} from '../../../../src/chapters/durability/log-bytes/projection.ts';
import {
  flipOf,
  logBytes,
  SCRIPT,
  sameFlip,
} from '../../../../src/chapters/durability/log-bytes/scenario.ts';
import { spansOf } from '../../../../src/chapters/durability/log-bytes/spans.ts';
import { vouchPicture } from '../../../../src/chapters/durability/log-bytes/vouch.ts';
import type { LogAction } from '../../../../src/chapters/durability/log-bytes/world.ts';
import { madeBy } from '../../../../src/kit/exercise/history.ts';
import { captionText } from '../../../../src/kit/play/caption.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';

const USUAL = 'tolerate-torn-tail';
const script = madeBy(logBytes, SCRIPT).state;
const log = logOf(script, 'full');
const withChanges = (...changes: LogAction[]) => madeBy(logBytes, [...SCRIPT, ...changes]);
const flipped = (offset: number): LogAction => ({
  do: 'set',
  offset,
  value: (log.written[offset] as number) ^ 1,
});

/** `opens 4 torn tail`, `refuses corrupt`. */
function summary(state: LogBytesState, id: string): string {
  const each = caseOf(state, id);
  const kept = keptWrites(each, logOf(state, each.sync));
  return each.phase === 'opened' ? `opens ${kept} ${each.verdict}` : `refuses ${each.verdict}`;
}

const lastPlace = { do: 'truncate', size: 240 } as const;
const copyOfSecond = { do: 'copy', offset: 102, size: 35 } as const;

describe('the figure of the log’s bytes', () => {
  test('rewinds', () => {
    checkRewind(logBytes);
    checkRewind(sameFlip);
  });

  test('rewinds after every kind of change', () => {
    const actions = [...SCRIPT, flipped(120), flipped(10), copyOfSecond, lastPlace, { do: 'mend' }];
    checkRewind(logBytes, { ...scriptOf(logBytes), actions: actions as LogAction[] });
    checkRewind(sameFlip, { ...scriptOf(sameFlip), actions: actions as LogAction[] });
  });

  test('the log has the length that the page states, and fields tile it after any change', () => {
    expect(log.records.map(({ offset }) => offset)).toEqual([64, 102, 137, 176, 209]);
    expect(log.bytes.length).toBe(245);
    for (const change of [flipped(70), flipped(200), copyOfSecond, lastPlace]) {
      const { bytes, ...rest } = logOf(withChanges(change).state, 'full');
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
    const { entries, state } = withChanges(flipped(120), { do: 'set', offset: 120, value: 0 });
    const said = entries
      .filter(({ event }) => event.type === 'log.change')
      .map((entry) => captionText(logBytes.caption(entry, state)));
    expect(said).toEqual([
      'Byte 120 is now 01 instead of 00.',
      '1 byte at offset 120 is restored.',
    ]);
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
    expect(logOf(withChanges(...many).state, 'full').bytes.length).toBe(512);
  });
});

describe('what the page says of recovery', () => {
  test('no byte can change unnoticed, in any mode', { tags: 'extended' }, () => {
    for (let offset = 0; offset < log.written.length; offset++) {
      for (const bit of [0, 7]) {
        const value = (log.written[offset] as number) ^ (1 << bit);
        const { cases } = withChanges({ do: 'set', offset, value }).state;
        for (const each of cases) expect(each.bad.length, `byte ${offset}`).toBeGreaterThan(0);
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

  test('without syncs the same flip is a torn tail everywhere except in the header', () => {
    const { state: before } = madeBy(sameFlip, SCRIPT);
    for (let write = 0; write < 5; write++) {
      const { state } = madeBy(sameFlip, [...SCRIPT, flipOf(before, write, 'payload')]);
      expect(summary(state, 'sync none')).toBe(`opens ${write} torn tail`);
      expect(summary(state, 'sync full')).toBe(write < 4 ? 'refuses corrupt' : 'opens 4 torn tail');
    }
    const { state } = madeBy(sameFlip, [...SCRIPT, flipped(10)]);
    expect(summary(state, 'sync none')).toBe('refuses corrupt');
  });

  test('a record at another offset is invalid', () => {
    const { state } = withChanges(copyOfSecond);
    expect(summary(state, USUAL)).toBe('opens 5 torn tail');
    expect(caseOf(state, 'skip-corrupt').replayed).toHaveLength(5);
    const rows = rowsOf(logOf(state, 'full'));
    expect(fateOf(caseOf(state, USUAL), logOf(state, 'full'), rows.at(-1) as never)).toBe('bad');
  });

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
      return resultOf(caseOf(state, 'skip-corrupt'), logOf(state, 'full'))
        .filter(({ right }) => !right)
        .map(({ key, value, remark }) => `${key} ${value} ${remark}`);
    };
    expect(remarks(flipped(240))).toEqual(['ray undefined lost: should be 42']);
    expect(remarks(flipped(175))).toEqual(['crab red stale: should be blue']);
    expect(remarks(flipped(208))).toEqual(['eel 7 deleted, but reappeared']);
  });

  test('a later record that vouches for the damaged bytes proves corruption if its frame is intact', () => {
    const convicts = (...changes: LogAction[]) => {
      const { state } = withChanges(...changes);
      return vouchPicture(logOf(state, 'full'), caseOf(state, USUAL))
        .bars.filter((bar) => bar.convicts)
        .map(({ number }) => number);
    };
    expect(convicts(flipped(120))).toEqual([3, 4, 5]);
    expect(convicts(flipped(208))).toEqual([5]);
    expect(convicts(flipped(208), flipped(244))).toEqual([5]);
    expect(convicts(flipped(208), flipped(224))).toEqual([]);
    expect(convicts(flipped(244))).toEqual([]);
  });

  test('the figure shows corruption exactly where recovery reports it', () => {
    const { state: before } = madeBy(sameFlip, SCRIPT);
    for (const part of ['frame', 'payload'] as const) {
      for (let write = 0; write < 5; write++) {
        const { state } = madeBy(sameFlip, [...SCRIPT, flipOf(before, write, part)]);
        for (const each of state.cases) {
          const { bars } = vouchPicture(logOf(state, each.sync), each);
          const isCorrupt = each.verdict === 'corrupt';
          expect(
            bars.some(({ convicts }) => convicts),
            `${each.id} ${write}`,
          ).toBe(isCorrupt);
        }
      }
    }
  });

  test('each part of the log has the expected outcome in each recovery mode', () => {
    const { state } = withChanges(flipped(140));
    const damaged = logOf(state, 'full');
    const fates = (id: string) =>
      rowsOf(damaged).map((row) => fateOf(caseOf(state, id), damaged, row) ?? '');
    expect(fates(USUAL)).toEqual(['unread', 'unread', 'unread', 'bad', 'unread', 'unread']);
    expect(fates('point-in-time')).toEqual(['kept', 'kept', 'kept', 'bad', 'lost', 'lost']);
    expect(fates('skip-corrupt')).toEqual(['kept', 'kept', 'kept', 'bad', 'kept', 'kept']);
  });
});

describe('the exercises', () => {
  const checks = { losesNothing, raisesTheDead, losesTheLastTwo };

  for (const [name, check] of Object.entries(checks)) {
    test(`${name}: the solution is accepted, and the script does not count as an attempt`, () => {
      expect(check(madeBy(logBytes, SCRIPT)).verdict).toBe('open');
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
    expect(raisesTheDead(withChanges(flipped(175))).verdict).toBe('wrong');
    expect(raisesTheDead(withChanges({ do: 'truncate', size: 176 })).verdict).toBe('wrong');
    expect(losesTheLastTwo(withChanges({ do: 'truncate', size: 180 })).verdict).toBe('wrong');
    expect(losesTheLastTwo(withChanges(flipped(208))).verdict).toBe('wrong');
    const three = [flipped(175), flipped(190), flipped(224)];
    expect(losesTheLastTwo(withChanges(...three)).verdict).toBe('wrong');
    // Its payload is damaged, but its frame still vouches.
    expect(losesTheLastTwo(withChanges(flipped(208), flipped(244))).verdict).toBe('wrong');
  });
});
