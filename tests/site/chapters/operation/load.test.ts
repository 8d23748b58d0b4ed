import { describe, expect, test } from 'vitest';
import {
  ANSWERED,
  BURST_LATENCY,
  CURVES,
  OVERLOAD,
} from '../../../../src/chapters/operation/load/facts.ts';
import { type LoadAction, load, p99Of } from '../../../../src/chapters/operation/load/scenario.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { eventCaptions } from '../sentences.ts';

const stateOf = (part: Partial<LoadAction>) =>
  resultOfRun(load, [{ ...(load.script[0] as LoadAction), ...part }]).state;

describe('two seconds of load', () => {
  test('each request is completed, rejected, or still pending', { tags: 'extended' }, () => {
    const free = stateOf({ ...OVERLOAD });
    const short = stateOf({ ...OVERLOAD, queueMax: 10 });
    const all = ({ answers, refused, sent, waiting }: typeof free) =>
      answers.length + refused + sent + waiting;
    expect(free.refused).toBe(0);
    expect(all(short)).toBe(all(free));
    expect(short.waiting).toBeLessThanOrEqual(10);
    expect(short.sent).toBe(8);
  });

  test('captions report pending requests', { tags: 'extended' }, () => {
    expect(eventCaptions(load, [{ do: 'run', ...OVERLOAD }]).at(-1)).toMatchInlineSnapshot(
      `"After 2000 ms: 2 requests completed in the last 10 ms. 238 are pending, and the oldest has waited 486 ms."`,
    );
  });

  test.each([
    { do: 'run', perSecond: 1e9, connections: 8, queueMax: null },
    { do: 'run', perSecond: 200, connections: 8 },
    { do: 'run', perSecond: 200, connections: 1000, queueMax: null },
    { do: 'run', perSecond: 200, connections: 8, queueMax: null, burstPerSecond: 5 },
  ])('refuses %j from a link', (given) => expect(load.parse(given)).toBeUndefined());
});

describe('what the page says', () => {
  test('latency is flat, then rises sharply; a short queue keeps it low', () => {
    const { unlimited, limited } = CURVES;
    const at = (perSecond: number) => unlimited.find((point) => point.perSecond === perSecond)!.p99;
    expect(at(300)).toBeLessThan(50);
    expect(at(400)).toBeGreaterThan(3 * at(300));
    expect(at(500)).toBeGreaterThan(2 * at(400));
    for (const { p99 } of limited) expect(p99).toBeLessThan(60);
  });

  test('a longer queue does not increase throughput', () => {
    expect(Math.abs(ANSWERED.limited - ANSWERED.unlimited)).toBeLessThan(ANSWERED.unlimited / 20);
  });

  test('averages and timers that start late hide the queueing delay', () => {
    const { p99, mean, meanOfP99s, sentP99 } = BURST_LATENCY;
    expect(mean).toBeLessThan(p99 / 2);
    expect(meanOfP99s).toBeLessThan(p99 / 2);
    expect(sentP99).toBeLessThan(p99 / 20);
  });

  test('under overload, a run twice as long has longer waits', () => {
    const { answers } = stateOf({ ...OVERLOAD });
    const half = answers.filter(({ atMs }) => atMs < 1000);
    expect(p99Of({ answers: half })).toBeLessThan(0.65 * p99Of({ answers }));
  });
});
