import { expect, test } from 'vitest';
import {
  HOURS,
  READ_NAMES,
  type ReadName,
} from '../../../../src/chapters/transactions/serializable/reads.ts';
import { validation } from '../../../../src/chapters/transactions/serializable/scenario.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { eventCaptions } from '../sentences.ts';

const run = (read: ReadName, others: readonly number[]) => ({ do: 'run', read, others }) as const;
const stateOf = (read: ReadName, ...others: number[]) =>
  resultOfRun(validation, [run(read, others)]).state;

test('rewinds, with every way to read', { tags: 'extended' }, () => {
  const actions = READ_NAMES.flatMap((read) => [run(read, []), run(read, [...HOURS])]);
  checkRewind(validation, { ...scriptOf(validation), actions });
});

test('the poster poses the question, and the script answers it', () => {
  const { entries, state } = resultOfRun(validation, validation.script);
  const poster = validation.poster?.(entries) ?? 0;
  expect(entries[poster - 1]?.event.type).toBe('client.ask');
  expect(state).toMatchObject({ result: 'aborted', conflictHour: 11 });
});

test('a transaction aborts exactly when another commit writes to a range that it read', () => {
  for (const read of READ_NAMES) {
    const hours = HOURS.filter((hour) => stateOf(read, hour).result === 'aborted');
    const { spans } = stateOf(read);
    const inside = HOURS.filter((hour) => spans.some(({ from, to }) => hour >= from && hour < to));
    expect(hours, read).toEqual(inside);
  }
  expect(stateOf('scan 9:00 to 12:00', 12, 15, 16).result).toBe('committed');
  expect(stateOf('nothing', ...HOURS).result).toBe('committed');
});

test('the read range ends where the scan ended', () => {
  expect(stateOf('get 10:00').spans).toEqual([{ from: 10, to: 11 }]);
  expect(stateOf('scan to the first booking').spans).toEqual([{ from: 9, to: 15 }]);
  expect(stateOf('scan the whole day').spans).toEqual([{ from: 9, to: 17 }]);
});

test('the reason names the hour that was written', () => {
  expect(eventCaptions(validation).at(-2)).toMatchInlineSnapshot(
    `"The transaction read the range from room 09:00, but room 11:00 has been written since its snapshot."`,
  );
});

test('invalid actions in a link are rejected', () => {
  for (const bad of [
    null,
    { do: 'run', read: 'everything', others: [] },
    { do: 'run', read: 'nothing', others: [8] },
    { do: 'run', read: 'nothing', others: [9, 9] },
    { do: 'run', read: 'nothing', others: '9' },
  ])
    expect(validation.parse(bad)).toBeUndefined();
});
