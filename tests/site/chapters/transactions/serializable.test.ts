import { expect, test } from 'vitest';
import {
  covers,
  HOURS,
  READ_NAMES,
  type ReadName,
} from '../../../../src/chapters/transactions/serializable/reads.ts';
import { validation } from '../../../../src/chapters/transactions/serializable/scenario.ts';
import {
  CARD_WIDTH,
  cardX,
  sceneOf,
  timeAt,
} from '../../../../src/chapters/transactions/serializable/scene.ts';
import {
  TIMES,
  type Time,
  type ValidationAction,
} from '../../../../src/chapters/transactions/serializable/world.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { Narration } from '../../../../src/kit/play/narration.ts';
import { captionText } from '../../../../src/kit/text/caption.ts';
import { eventCaptions } from '../sentences.ts';

const run = (read: ReadName, others: readonly number[]) => ({ do: 'run', read, others }) as const;
const stateOf = (read: ReadName, ...others: number[]) =>
  resultOfRun(validation, [run(read, others)]).state;

test('rewinds, with every way to read', { tags: 'extended' }, () => {
  const actions = READ_NAMES.flatMap((read) => [run(read, []), run(read, [...HOURS])]);
  checkRewind(validation, { ...scriptOf(validation), actions });
});

test('the figure opens before Ann reads, and the script aborts her', () => {
  const { entries, state } = resultOfRun(validation, validation.script);
  expect(validation.poster?.(entries)).toBe(0);
  expect(state).toMatchObject({ result: 'aborted', conflictHour: 11 });
});

/** Checks a plan as a scenario, and returns its events, its steps and its states. */
function played(plan: ValidationAction) {
  const result = checkRewind(validation, { ...scriptOf(validation), actions: [plan] });
  const stateAt = (cursor: number) =>
    result.entries.slice(0, cursor).reduce(validation.project, validation.initial);
  const steps = new Narration(validation, result, stateAt).stepsOf(0);
  const events = result.entries.map(({ event }) => event);
  return { events, steps, stateAt, end: stateAt(events.length) };
}

const PLACES = HOURS.flatMap((hour) => TIMES.map((time) => ({ hour, time })));

test.each(READ_NAMES)('%s: the engine aborts exactly for a card in the rectangle', (read) => {
  for (const { hour, time } of PLACES) {
    const plan = { ...run(read, [hour]), times: [time] };
    const { events, steps, end } = played(plan);
    const where = `${hour}:00 ${time}`;
    const types = events.map(({ type }) => type);
    const caption = captionText(steps.at(-1)!.caption);
    const x = cardX(plan, 0);
    expect([timeAt(x), timeAt(x + CARD_WIDTH)], where).toEqual([time, time]);

    const isRead = covers(end.spans, hour);
    const aborts = isRead && time === 'during';
    const leaves = isRead && time === 'before' && hour < 12;
    expect(types.includes('transaction.conflict'), where).toBe(aborts);
    expect(types.includes('transaction.commit'), where).toBe(!aborts && !leaves);
    expect(events, where).toContainEqual(
      expect.objectContaining({ type: 'client.read', found: end.seen.length }),
    );
    expect(caption.includes(`aborted, because Bob booked ${hour}:00`), where).toBe(aborts);
    expect(caption.includes('is committed'), where).toBe(!aborts && !leaves);
    expect(caption.includes(`booked ${hour}:00 before`), where).toBe(isRead && time === 'before');
    expect(caption.includes('overwrites'), where).toBe(hour === 10 && !aborts && !leaves);
  }
});

test('with two bookings, time only advances, and no step begins with a jump', {
  tags: 'extended',
}, () => {
  const pairs = TIMES.flatMap((first) => TIMES.map((second): Time[] => [first, second]));
  const plans = READ_NAMES.flatMap((read) =>
    pairs.map((times) => ({ ...run(read, [15, 11]), times })),
  );
  for (const plan of plans) {
    const { steps, stateAt } = played(plan);
    const where = JSON.stringify(plan);
    let before = validation.initial;
    for (const step of steps) {
      const after = stateAt(step.end);
      const [first, last] = [sceneOf(plan, before), sceneOf(plan, after)];
      expect(sceneOf(plan, before, after, 0), where).toMatchObject({
        x: first.x,
        booked: first.booked,
      });
      expect(sceneOf(plan, before, after, 1), where).toEqual(last);
      expect(last.booked, where).toEqual(after.booked);
      expect(last.x, where).toBeGreaterThanOrEqual(first.x);
      if (!step.isContinuous) expect(last, where).toEqual(first);
      before = after;
    }
  }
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
    { do: 'run', read: 'nothing', others: [9], times: ['never'] },
  ])
    expect(validation.parse(bad)).toBeUndefined();
});
