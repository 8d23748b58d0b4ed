// A retry storm: a brief stall causes timeouts, and their retries keep the servers overloaded.

import { ms } from '../../../kit/text/time.ts';
import { POLICY, RACK_1 } from './cluster.ts';
import type { IncidentDefinition } from './incident.ts';
import type { Report } from './incident-driver.ts';
import { cpuOf, MORE_CONNECTIONS, setPolicy, TRANSFER } from './remedies.ts';

const attempts = ({ service, demandPerSecond }: Report): string =>
  `${demandPerSecond} requests per second caused ${service.attemptsPerSecond} attempts.`;

export const RETRY_STORM: IncidentDefinition = {
  name: 'retry-storm',
  title: 'An outage that outlasts its cause',
  alert:
    'The storage servers froze for almost a second during a backup. The backup is over and user traffic is normal, but most balance checks still fail.',
  hints: [
    'The storage servers are busier than ever. Compare the users’ requests with the application’s attempts.',
    'The servers still execute a request that has timed out, and its retry joins the same queue.',
    'The queues drain only if less work arrives than the servers can do. Rejecting traffic empties them once, and stopping the retries keeps them short.',
  ],
  explanation: [
    'The freeze built queues that were longer than the application’s timeout. From then on, the servers spent their time on requests whose users had already given up, and each timeout added a retry that kept the queues full. This is a metastable failure: it sustains itself after its trigger is gone.',
    'Backoff delays retries but does not reduce their number while new users keep arriving. Rejecting traffic empties the queues once, but the next stall starts another storm. The lasting fix is to limit retries, for example to a small fraction of all requests.',
  ],
  chapter: { title: 'Load and back-pressure', path: 'operation/load/' },
  stepTicks: { coordinator: ms(1), storage: ms(24) },
  traffic: { perSecond: 60, usual: 'balance', transferEvery: 60 },
  policy: { ...POLICY, connections: 56, timeoutTicks: ms(300), retries: 5 },
  targets: { throughput: 54, latencyMs: 300 },
  libraryTimeoutTicks: ms(3_500),
  hasOneRack: true,
  fault(driver) {
    for (const node of RACK_1) {
      driver.world.act({ do: 'pause', node });
      driver.after(ms(800), () => driver.world.act({ do: 'resume', node }));
    }
  },
  cause({ application: { policy } }) {
    if (policy.retries === 0) return undefined;
    return {
      risk: `The application still retries a request up to ${policy.retries} times, so the next stall will start another storm.`,
      workaround:
        policy.rejectsUntilTicks > 0
          ? 'The queues drained while every user was turned away.'
          : undefined,
    };
  },
  remedies: [
    {
      id: 'more retries',
      label: 'Retry 10 times instead of 5',
      apply: (driver) => setPolicy(driver, { retries: 10 }),
      whyNot: 'More retries feed the overload: every attempt that times out adds another one.',
      reading: attempts,
    },
    {
      id: 'backoff',
      label: 'Add exponential backoff to retries',
      apply: (driver) => setPolicy(driver, { hasBackoff: true }),
      whyNot:
        'Backoff delays each retry, but new users keep arriving, so the retries still outnumber them.',
      reading: attempts,
    },
    {
      id: 'no retries',
      label: 'Turn off retries',
      apply: (driver) => setPolicy(driver, { retries: 0 }),
    },
    {
      ...MORE_CONNECTIONS,
      whyNot:
        'A larger pool makes the queues longer, so even more requests time out before a server reaches them.',
    },
    {
      id: 'reject all',
      label: 'Reject all requests for one second',
      isRepeatable: true,
      apply: (driver) =>
        setPolicy(driver, { rejectsUntilTicks: driver.world.simulator.nowTicks + ms(1_000) }),
      canHelp: true,
      whyNot:
        'The pause relieved the servers, but retries are still on, and they have filled the queues again.',
      reading: attempts,
    },
    {
      ...TRANSFER,
      whyNot: 'The queues are on the storage servers, and a new leader does not empty them.',
      reading: cpuOf(RACK_1),
    },
  ],
};
