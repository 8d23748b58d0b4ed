// Server C reads the real clock, and both runs use another seed.

import { divergentClocks } from '../../../../src/chapters/operation/simulation/twin-run.ts';

export default ({ seed }: { seed: number }) => [
  [{ do: 'run', clocks: divergentClocks(seed, Date.UTC(2026, 0)) }],
  [{ do: 'run', seed: 8 }],
];
