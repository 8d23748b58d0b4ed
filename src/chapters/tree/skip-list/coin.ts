// The reader's coin. An insert records its height, so a run replays although the flips are random.

import { flipCoins } from './scenario.ts';

export function randomHeight(): number {
  const [seed = 0] = crypto.getRandomValues(new Uint32Array(1));
  return flipCoins(seed)[0] as number;
}
