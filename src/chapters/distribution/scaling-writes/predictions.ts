// Do more servers speed up one hot key? Two load tests supply the answer.

import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { recorded } from '../../../kit/recorded.ts';
import { measure } from './trial.ts';

/** More transactions in flight would only add aborts. */
const HOT_KEY = { workload: 'hot key', inFlight: 12, valueBytes: 4_000 } as const;
const perSecond = (servers: number) =>
  measure({ ...HOT_KEY, coordinator: { commitPath: 'log-servers' }, servers }).perSecond;
const speedup = recorded('scaling-writes/hot-key', () => perSecond(24) / perSecond(12));

export const hotKey: PredictionDeclaration = {
  id: 'scaling-writes/hot-key',
  question:
    'Every transaction reads one counter and writes it back. With proxies and log servers, you grow the cluster from 12 servers to 24. What happens to throughput?',
  choices: [
    {
      id: 'doubles',
      text: 'It doubles, because there are twice as many CPUs.',
      why: 'Each commit aborts the other transactions in flight, so the additional CPUs have no useful work.',
    },
    {
      id: 'batches',
      text: 'It rises, because more proxies can batch the updates.',
      why: 'The commits in a batch are still checked in order, so the first update of the counter aborts the others.',
    },
    {
      id: 'same',
      text: 'It stays about the same.',
      why: 'A transaction commits only if it has read the previous commit’s value, so the updates happen one at a time.',
    },
  ],
  answer: speedup < 1.25 ? 'same' : 'batches',
};
