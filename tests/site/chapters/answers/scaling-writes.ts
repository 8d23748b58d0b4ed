import {
  meetsTargets,
  SOLUTION,
} from '../../../../src/chapters/distribution/scaling-writes/check.ts';
import {
  type ScalingAction,
  sizing,
} from '../../../../src/chapters/distribution/scaling-writes/scenario.ts';
import { PATHS } from '../../../../src/chapters/distribution/scaling-writes/series.ts';
import { answers, byRun } from './table.ts';

const cluster = (path: string, servers: number): ScalingAction[] => [
  { do: 'measure', line: PATHS.findIndex(({ name }) => name === path), servers },
];

export const sizes = answers({
  id: 'scaling-writes/size-cluster',
  judge: byRun(sizing, meetsTargets),
  right: {
    'the solution': [SOLUTION],
    'proxies on fewer servers': cluster('proxies', 6),
  },
  wrong: {
    'proxies without spare servers': [cluster('proxies', 3), 'short of'],
    'the longest path': [cluster('log servers', 12), 'over the limit'],
  },
});
