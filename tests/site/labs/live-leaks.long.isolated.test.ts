// Tests that the live cluster's memory stops growing. Five virtual minutes play for over an hour.

import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { LiveRun } from '../../../src/labs/live/run/live-run.ts';
import { SANDBOX } from '../../../src/labs/live/run/sandbox.ts';

const MINUTE_TICKS = 60_000_000;

function heapBytes(): number {
  setFlagsFromString('--expose-gc');
  const gc = runInNewContext('gc') as () => void;
  gc();
  gc();
  return process.memoryUsage().heapUsed;
}

test('the heap does not grow over five virtual minutes with two servers down', () => {
  const run = new LiveRun(SANDBOX);
  run.act({ do: 'crash', node: 2 });
  run.act({ do: 'crash', node: 11 });
  run.advance(2 * MINUTE_TICKS);
  const beforeBytes = heapBytes();
  run.advance(5 * MINUTE_TICKS);
  expect(heapBytes() - beforeBytes).toBeLessThan(1_000_000);
  expect(run.state.ended.committed).toBeGreaterThan(3_000);
});
