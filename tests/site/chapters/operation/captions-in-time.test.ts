// A step shows what its captions describe.

import { expect, test } from 'vitest';
import { load } from '../../../../src/chapters/operation/load/scenario.ts';
import { twins } from '../../../../src/chapters/operation/simulation/scenario.ts';
import { divergentClocks } from '../../../../src/chapters/operation/simulation/twin-run.ts';
import { framesOf, stateUnder } from '../frames.ts';

test('operation/load: the queue has formed when the servers are said to fall behind', {
  tags: 'extended',
}, () => {
  const frames = framesOf(load, (player) =>
    player.actInstead([{ do: 'run', perSecond: 500, connections: 8, queueMax: null }]),
  );
  expect(stateUnder(frames, 2).waiting).toBeGreaterThan(50);
});

test('operation/simulation: the wait ends with the first message of the election', () => {
  const clocks = divergentClocks(twins.seed, 0);
  let firstSend = 0;
  const frames = framesOf(twins, (player) => {
    player.actInstead([{ do: 'run', clocks }]);
    firstSend = player.entries.findIndex(
      ({ event }) => event.type === 'twins.event' && event.lines[0]?.event.type === 'net.send',
    );
  });
  expect(frames.findLast(({ step }) => step === 3)?.state.count).toBe(firstSend + 1);
  expect(frames[0]?.sentence).toMatchInlineSnapshot(
    `"The seed gives A and B the same timeouts in both runs, but C will read the clock."`,
  );
});
