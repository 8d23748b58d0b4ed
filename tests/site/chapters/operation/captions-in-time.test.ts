// The first frame of a sentence shows what the sentence describes.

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

test('operation/simulation: the election has begun when it is described', () => {
  const clocks = divergentClocks(twins.seed, 0);
  let firstSend = 0;
  const frames = framesOf(twins, (player) => {
    player.actInstead([{ do: 'run', clocks }]);
    firstSend = player.entries.findIndex(
      ({ event }) => event.type === 'twins.event' && event.lines[0]?.event.type === 'net.send',
    );
  });
  expect(stateUnder(frames, 3).count).toBeGreaterThan(firstSend);
  expect(frames[0]?.sentence).toMatchInlineSnapshot(
    `"Both runs use the same seed, but server C also reads the real clock."`,
  );
});
