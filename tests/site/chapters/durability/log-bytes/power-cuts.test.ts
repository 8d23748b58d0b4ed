// Power cuts at each moment of an append, and the forecast that the figure shows before them.

import { expect, test } from 'vitest';
import {
  AT,
  forecast,
  interruptionOf,
  placeAt,
} from '../../../../../src/chapters/durability/log-bytes/journey.ts';
import { recoveryOf } from '../../../../../src/chapters/durability/log-bytes/projection.ts';
import {
  checksumsOf,
  runningChecksum,
} from '../../../../../src/chapters/durability/log-bytes/record-view.ts';
import {
  APPEND,
  logBytes,
  SCRIPT,
} from '../../../../../src/chapters/durability/log-bytes/scenario.ts';
import {
  DEFAULT_MODE,
  type LogAction,
  PLACES,
  type Place,
} from '../../../../../src/chapters/durability/log-bytes/world.ts';
import { resultOfRun } from '../../../../../src/kit/exercise/history.ts';

const after = (...actions: LogAction[]) => resultOfRun(logBytes, [...SCRIPT, ...actions]);
const append = after(APPEND).state.append!;
const cut = (reached: Place, share: number) => interruptionOf(append.record, reached, share);

test.for([
  ['buffer', 0.5, 245, 5],
  ['buffer', 1, 245, 5],
  ['cache', 0, 245, 5],
  ['cache', 0.5, 263, 5],
  ['cache', 1, 281, 6],
  ['disk', 0, 281, 6],
] as const)('a cut in the %s, with a share of %d, leaves %i bytes and %i writes', (row) => {
  const [reached, share, bytes, writes] = row;
  const { state } = after(cut(reached, share));
  expect(state.log.bytes).toHaveLength(bytes);
  expect(recoveryOf(state, DEFAULT_MODE).replayed).toHaveLength(writes);
  expect(state.append?.stage).not.toBe('acknowledged');
});

test('a record in the buffer has not been written, and only one on disk has been synced', () => {
  const last = PLACES.map((reached) => {
    const types = after(cut(reached, 1)).entries.map(({ event }) => event.type);
    return types[types.indexOf('log.cut') - 1];
  });
  expect(last).toEqual(['log.checksum', 'wal.append', 'wal.sync']);
});

test('the forecast follows the record', () => {
  const counts = [1, 2.4, 2.6, 3.5, 3.7, 5].map((position) =>
    forecast(SCRIPT, append.record, placeAt(position)).join('-'),
  );
  expect(counts).toEqual(['5-5', '5-5', '5-6', '5-6', '6-6', '6-6']);
});

test('a record is drawn on its way into the log only if every recovery finds it', () => {
  const positions = Array.from({ length: 8 * AT.acknowledged + 1 }, (_, nth) => nth / 8);
  for (const place of new Set(positions.map(placeAt))) {
    const [lost, kept] = [0, 1].map(
      (share) => recoveryOf(after(cut(place, share)).state, DEFAULT_MODE).replayed.length,
    );
    expect([lost, kept], place).toEqual([place === 'disk' ? 6 : 5, place === 'buffer' ? 5 : 6]);
  }
  // The record needs part of the step to travel, and it may not enter the disk before the sync.
  expect(placeAt(AT.synced - 1 / 8)).toBe('disk');
});

test('the log continues from what the cut has left', () => {
  const logAfter = (...actions: LogAction[]) => after(...actions).state.log;
  expect(logAfter(cut('buffer', 0), APPEND)).toEqual(logAfter(APPEND));
  expect(logAfter(cut('cache', 0), { do: 'crash' }, APPEND)).toEqual(logAfter(APPEND));
  expect(logAfter(cut('cache', 0.5), { do: 'crash' }, { do: 'mend' })).toEqual(logAfter());
  expect(logAfter(cut('cache', 1), APPEND)).toEqual(logAfter(APPEND, APPEND));
});

test.for([0, 0.5, 1])('a share of %d of an empty log’s first record is recovered', (share) => {
  const { record } = resultOfRun(logBytes, [APPEND]).state.append!;
  const actions: LogAction[] = [interruptionOf(record, 'cache', share), { do: 'mend' }, APPEND];
  const { state, error } = resultOfRun(logBytes, actions);
  expect(error).toBeUndefined();
  expect(state.log.records).toHaveLength(share === 1 ? 2 : 1);
  expect(recoveryOf(state, DEFAULT_MODE).replayed).toEqual(
    state.log.records.map(({ offset }) => offset),
  );
});

test('the drawn checksum ends as the one that the engine has stored', () => {
  const { log, record } = append;
  expect(runningChecksum(log, record, 20)).toBe(checksumsOf(log, record)?.stored);
});
