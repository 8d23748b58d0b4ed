import { checkSettings } from '../../../../src/chapters/distribution/replica-lag/check.ts';
import type { Settings } from '../../../../src/chapters/distribution/replica-lag/trial.ts';
import { answers, judged } from './table.ts';

const SOLUTION: Settings = { read: 'position', replicas: 2, promote: 'longest' };

export const configures = answers<Partial<Settings>>({
  id: 'replica-lag/configure',
  judge: (changes) => judged(checkSettings({ ...SOLUTION, ...changes })),
  right: {
    'the solution': {},
    'the follower asks the leader for its position': { read: 'latest' },
  },
  wrong: {
    'a majority without read-your-writes': [{ read: 'follower' }, 'does not see it'],
    'reads from the leader': [{ read: 'leader' }, 'the leader had to serve the read'],
    'read-your-writes without a majority': [{ replicas: 1 }, 'only the old leader had stored'],
    'waits for every server': [{ replicas: 3, read: 'follower' }, 'With one follower down'],
    'always promotes B': [{ promote: 'B' }, 'promotes the follower that lacks it'],
    'always promotes C': [{ promote: 'C' }, 'promotes the follower that lacks it'],
  },
});
