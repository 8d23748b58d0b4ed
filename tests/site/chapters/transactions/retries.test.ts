import { describe, expect, test } from 'vitest';
import { CLIENTS, PROGRAMS } from '../../../../src/chapters/transactions/retries/crowd.ts';
import {
  longAmongShort,
  second,
  slowSecond,
} from '../../../../src/chapters/transactions/retries/facts.ts';
import {
  CONTENDED,
  type CrowdAction,
  crowd,
  THINK_MS,
} from '../../../../src/chapters/transactions/retries/scenario.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { Agenda } from '../../../../src/kit/worlds/agenda.ts';
import { eventCaptions, sentencesAfter } from '../sentences.ts';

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
    expect(said.at(0)).toContain('thinks for 10 ms');
    expect(said.at(1)).toMatch(/^Client \d+, attempt 1, from [\d.]+ to [\d.]+ ms: committed\.$/);
    expect(said.at(-1)).toContain(`the counter is ${state.committed}.`);
  });

  test.each([
    { do: 'run', thinkMs: 3, program: 'pauses' },
    { do: 'run', thinkMs: 5, program: 'hope' },
    { do: 'run', thinkMs: 5, program: 'add', longMs: 1e9 },
    { do: 'run', thinkMs: 5, program: 'add', requestMs: 0 },
  ])('refuses %j from a link', (given) => expect(crowd.parse(given)).toBeUndefined());
});

describe('what the page says', () => {
  test('throughput falls as think time grows, and attempts are wasted', () => {
    const committed = THINK_MS.map((thinkMs) => second(thinkMs).committed);
    expect(committed).toEqual(committed.toSorted((a, b) => b - a));
    expect(second(10).busy).toBeGreaterThan(1.5 * second(0).busy);
    expect(second(10).committed).toBeLessThan(second(0).committed / 2);
  });

  test('without backoff the store wastes work, and a slow store does worse', () => {
    expect(second(10, 'at-once').busy).toBeGreaterThan(90);
    expect(slowSecond(2, 'at-once').committed).toBeLessThan(slowSecond(2, 'pauses').committed / 2);
  });

  test('add conflicts with no other add', () => {
    for (const thinkMs of THINK_MS) expect(second(thinkMs, 'add').aborted).toBe(0);
    expect(second(10, 'add').committed).toBeGreaterThan(2 * second(10).committed);
  });

  test('a long transaction among short ones starves', () => {
    const { tries, made, committed } = longAmongShort();
    expect(tries).toBeGreaterThan(5);
    expect(made).toBe(0);
    expect(committed).toBeGreaterThan(5 * CLIENTS);
  });
});

test('think time makes most attempts abort, and an atomic add none', () => {
  expect(sentencesAfter(crowd, (player) => player.actInstead([CONTENDED]))).toEqual([
    'Each client reads the counter, thinks for 10 ms, and then tries to commit the new value.',
    'When one client commits, 10 other clients have already read the old value, and must abort.',
    'After each abort the client backs off and retries, and the others keep committing.',
    'After one second, the counter is 78. Of all attempts, 82% aborted, because another client committed after their read.',
  ]);
  const withAdd = sentencesAfter(crowd, (player) =>
    player.actInstead([{ ...CONTENDED, program: 'add' }]),
  );
  expect(withAdd).toHaveLength(2);
  expect(withAdd[1]).toContain('No attempt conflicted');
});
