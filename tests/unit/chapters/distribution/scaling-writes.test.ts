// The chapter's main result and its single commit. The long test checks the other load tests.

import { expect, test } from 'vitest';
import {
  DIRECT,
  factorOf,
  LOG_SERVERS,
} from '../../../../src/chapters/distribution/scaling-writes/facts.ts';
import { commitRoute } from '../../../../src/chapters/distribution/scaling-writes/route-scenario.ts';
import { LOAD, PATHS } from '../../../../src/chapters/distribution/scaling-writes/series.ts';
import { measure } from '../../../../src/chapters/distribution/scaling-writes/trial.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';

test('with log servers, the chart climbs as servers are added', { tags: 'extended' }, () => {
  const perSecond = (servers: number) => measure({ ...PATHS.at(-1)!.trial, servers }).perSecond;
  expect(perSecond(12)).toBeGreaterThan(2 * perSecond(3));
});

test.each([
  ['direct', ['leader', 'follower', 'storage server']],
  ['log-servers', ['proxy', 'log server', 'storage server']],
] as const)('on the path %s, the value goes to %j', (path, roles) => {
  const { entries } = checkRewind(commitRoute, {
    ...scriptOf(commitRoute),
    actions: [{ do: 'commit', path }],
  });
  const large = entries.filter(({ event }) => event.sizeBytes >= LOAD.valueBytes);
  expect(large.map(({ event }) => event.to)).toEqual(roles);
});

test('the recorded benchmark supports the text', () => {
  expect(LOG_SERVERS.lonePutMs).toBeGreaterThan(DIRECT.lonePutMs);
  expect(LOG_SERVERS.hotKey).toBeLessThan(DIRECT.hotKey);
  expect(factorOf('puts', 24)).toBeLessThan(1.5 * factorOf('puts', 12));
});
