// Runs every load test of the chapter, and checks what the text says about the results.

import { expect, test } from 'vitest';
import { hotKey } from '../../../../src/chapters/distribution/scaling-writes/predictions.ts';
import { resultOf } from '../../../../src/chapters/distribution/scaling-writes/results.ts';
import {
  busiestOf,
  scaling,
} from '../../../../src/chapters/distribution/scaling-writes/scenario.ts';
import {
  PATHS,
  PER_SECOND_MAX,
} from '../../../../src/chapters/distribution/scaling-writes/series.ts';
import { CLIENTS, PRICES } from '../../../../src/chapters/distribution/scaling-writes/trial.ts';
import { LoadTest } from '../../../../src/kit/engine.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';

const at = (name: string, servers: number) =>
  resultOf({ ...PATHS.find((one) => one.name === name)!.trial, servers });
const gain = (name: string, from: number, to: number) =>
  at(name, to).perSecond / at(name, from).perSecond;

test('the figure rewinds, and every result fits its bar', () => {
  const actions = PATHS.map((_, line) => ({ do: 'measure', line }) as const);
  for (const { event } of checkRewind(scaling, { ...scriptOf(scaling), actions }).entries)
    expect(event.result?.perSecond).toBeLessThan(PER_SECOND_MAX);
});

test.each(['baseline', 'direct'])('%s: more servers do not relieve the leader', (name) => {
  expect(gain(name, 3, 24)).toBeLessThan(1.25);
  expect(busiestOf(at(name, 24)).role).toBe('leader');
});

test('each job that leaves the leader raises the throughput of 12 servers', () => {
  const rates = PATHS.map(({ name }) => at(name, 12).perSecond);
  expect(rates).toEqual(rates.toSorted((a, b) => a - b));
});

test('proxies saturate a coordinator in a longer test, and 24 servers send it more messages', () => {
  const [small, large] = [12, 24].map((servers) => {
    const { trial } = PATHS.find(({ name }) => name === 'proxies')!;
    const load = new LoadTest({ ...trial, servers, clients: CLIENTS, prices: PRICES });
    load.setInFlight(CLIENTS);
    load.measure(200);
    load.setInFlight(trial.inFlight);
    load.measure(600);
    const result = { ...load.measure(600), idleMs: 0 };
    expect(busiestOf(result).role).not.toBe('storage');
    expect(busiestOf(result).busy).toBeGreaterThan(0.9);
    const { send = 0, receive = 0 } = result.servers.find(
      ({ role }) => role === 'follower',
    )!.busyWith;
    return { perSecond: result.perSecond, messages: send + receive };
  });
  expect(large!.perSecond / small!.perSecond).toBeCloseTo(0.85, 1);
  expect(large!.messages).toBeGreaterThan(1.5 * small!.messages);
});

test('log servers are limited by the storage servers first, and then by the coordinators', () => {
  expect(busiestOf(at('log servers', 6)).role).toBe('storage');
  expect(busiestOf(at('log servers', 24)).role).not.toBe('storage');
  expect(gain('log servers', 3, 24)).toBeGreaterThan(2.5);
  expect(gain('log servers', 12, 24)).toBeLessThan(1.4);
});

test('log servers are slower when idle and faster under load', () => {
  expect(at('log servers', 12).idleMs).toBeGreaterThan(at('direct', 12).idleMs);
  expect(at('log servers', 12).medianMs).toBeLessThan(at('direct', 12).medianMs);
});

test('sequential keys saturate the last range, and a hot key gains nothing', () => {
  const large = { ...PATHS.at(-1)!.trial, servers: 24, inFlight: 144, valueBytes: 4_000 };
  const { servers, perSecond } = resultOf({ ...large, workload: 'sequential' });
  expect(Math.max(...servers.slice(-3).map(({ busy }) => busy))).toBeGreaterThan(0.9);
  expect(perSecond).toBeLessThan(0.8 * resultOf(large).perSecond);
  expect(hotKey.answer).toBe('same');
});
