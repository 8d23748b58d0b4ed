import { describe, expect, test } from 'vitest';
import { PROGRAMS } from '../../../../src/chapters/transactions/retries/crowd.ts';
import {
  CONTENDED,
  type CrowdAction,
  crowd,
  runOf,
  THINK_MS,
} from '../../../../src/chapters/transactions/retries/scenario.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { Agenda } from '../../../../src/kit/play/agenda.ts';
import { framesOf } from '../frames.ts';
import { eventCaptions } from '../sentences.ts';

test('the agenda is ordered by time and preserves insertion order on ties', () => {
  const agenda = new Agenda();
  const done: string[] = [];
  const plan = (atMs: number, name: string) => agenda.add(atMs, () => done.push(name));
  plan(2, 'c');
  plan(1, 'a');
  plan(2, 'd');
  agenda.add(1, (nowMs) => {
    done.push('b');
    plan(nowMs, 'b too');
  });
  plan(3, 'never');
  agenda.runUntil(3);
  expect(done).toEqual(['a', 'b', 'b too', 'c', 'd']);
});

describe('twenty clients for one second', () => {
  test.each(PROGRAMS)('each commit is counted once: %s', (program) => {
    const actions: CrowdAction[] = [{ do: 'run', thinkMs: 10, program }];
    const { state } = resultOfRun(crowd, actions);
    expect(state.committed).toBeGreaterThan(0);
    expect(state.counter).toBe(state.committed);
  });

  test('commits on one key are one think time apart', () => {
    const actions: CrowdAction[] = [{ do: 'run', thinkMs: 20, program: 'at-once' }];
    const committedMs = resultOfRun(crowd, actions).entries.flatMap(({ event }) =>
      event.type === 'client.try' && event.isCommitted ? [event.endedMs] : [],
    );
    for (const [index, ms] of committedMs.entries())
      if (index > 0) expect(ms - (committedMs[index - 1] ?? 0)).toBeGreaterThanOrEqual(20);
  });

  test('captions describe an attempt and the total', () => {
    const { state } = resultOfRun(crowd, [CONTENDED]);
    const said = eventCaptions(crowd, [CONTENDED]);
    expect(said.at(0)).toMatchInlineSnapshot(
      `"The clients start. Each thinks for 10 ms between reading and writing."`,
    );
    expect(said.at(1)).toMatchInlineSnapshot(
      `"Client 18, attempt 1, from 5.4 to 15.9 ms: committed."`,
    );
    expect(said.at(-1)).toMatch(new RegExp(`\\b${state.committed}\\b`));
  });

  test.each([
    { do: 'run', thinkMs: 3, program: 'pauses' },
    { do: 'run', thinkMs: 5, program: 'hope' },
    { do: 'run', thinkMs: 5, program: 'add', longMs: 1e9 },
    { do: 'run', thinkMs: 5, program: 'add', requestMs: 0 },
  ])('refuses %j from a link', (given) => expect(crowd.parse(given)).toBeUndefined());
});

test('throughput falls as think time grows', () => {
  const committed = THINK_MS.map((ms) => resultOfRun(crowd, [runOf(ms)]).state.committed);
  expect(committed).toEqual(committed.toSorted((a, b) => b - a));
});

test.each(PROGRAMS)(
  'the clock advances under every phrase: %s',
  { tags: 'extended' },
  (program) => {
    for (const ms of THINK_MS) {
      const frames = framesOf(crowd, (player) => player.actInstead([runOf(ms, program)]));
      const timesMs = [
        0,
        ...new Map(frames.map(({ step, state }) => [step, state.nowMs])).values(),
      ];
      expect(timesMs).toEqual([...new Set(timesMs)].toSorted((a, b) => a - b));
      expect(timesMs.length).toBeGreaterThan(2);
    }
  },
);

test('add conflicts with no other add', () => {
  for (const ms of THINK_MS) expect(resultOfRun(crowd, [runOf(ms, 'add')]).state.aborted).toBe(0);
});
