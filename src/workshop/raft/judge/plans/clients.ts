// Test plans for one server and its clients: steps 1 to 3.

import { HEALTHY } from '../../sim/links.ts';
import { degradeNetwork, repeatedly } from '../faults.ts';
import { expectCall, expectCallsToFinish, expectReads } from '../progress.ts';
import type { TestPlan } from '../test-plan.ts';
import type { Listener, TestRun } from '../test-run.ts';
import { ALL_KINDS, dataOf, Workload } from '../workload.ts';

const REQUESTS_PER_SECOND_MAX = 50;
/** Longer than a round trip, so that without delays no message outlives its call. */
const PAUSE_MS = 25;

const readerClient = () => ({ usesReaderClient: true });

/** Makes one call after another, with few values, so that a compareAndSet often matches. */
export function callInSequence(run: TestRun, kinds = ALL_KINDS): void {
  const { random } = run;
  const { keys, values } = dataOf(run);
  const value = () => random.pick([values[0] ?? 'a', values[1] ?? 'b', '']);
  for (let count = 0; count < 12; count++) {
    const [kind, key] = [random.pick(kinds), random.pick([keys.x, keys.x, keys.y])];
    const expected = random.chance(1, 3) ? null : value();
    if (kind === 'get') expectCall(run, { kind, key });
    else if (kind === 'put') expectCall(run, { kind, key, value: value() });
    else expectCall(run, { kind, key, expected, value: value() });
  }
}

/** One client calls server 1 over a perfect network. */
export function sequentialCalls(kinds = ALL_KINDS, sizes = [1]): TestPlan {
  return {
    sizes,
    ending(run) {
      run.scheduler.clients.targets = [1];
      callInSequence(run, kinds);
      expectReads(run);
    },
  };
}

/** Limits the rate of retries, and forbids them once a call has finished. */
function retryBudget(run: TestRun): Listener {
  const sendsMs = new Map<number, number[]>();
  return (event) => {
    if (event.type === 'call') sendsMs.set(event.node, []);
    if (event.type !== 'send' || event.message.kind !== 'request') return;
    const times = sendsMs.get(event.node) ?? [];
    const earlierMs = times.at(-REQUESTS_PER_SECOND_MAX);
    times.push(event.atMs);
    const fail = (message: string) => run.fail({ property: 'cost', evidence: [event], message });
    if (!run.pending.has(event.node))
      fail(
        'The client sent a request although no call was in progress. It must stop retrying when the call finishes.',
      );
    else if (earlierMs !== undefined && event.atMs - earlierMs < 1000)
      fail(
        `The client sent more than ${REQUESTS_PER_SECOND_MAX} requests in one second for the same call. It should wait 30 to 100 ms for a response before each retry.`,
      );
  };
}

/** The reader's client runs alone while `lose` makes the network lose messages. */
function lossy(lose: (run: TestRun) => void): TestPlan {
  return {
    sizes: [1],
    options: readerClient,
    monitor: retryBudget,
    faults(run) {
      new Workload(run).startClients(1, ['get', 'put'], PAUSE_MS);
      lose(run);
    },
    ending(run) {
      expectCallsToFinish(run);
      for (const key of run.keys) {
        run.scheduler.advance(PAUSE_MS);
        expectCall(run, { kind: 'get', key });
      }
      run.scheduler.advance(500);
    },
  };
}

export const lostMessages = lossy(({ scheduler }) => {
  scheduler.links.conditions = { ...HEALTHY, lossPercent: 30 };
  scheduler.advance(1000);
});

export const outage = lossy(({ scheduler, random }) => {
  scheduler.advance(random.between(0, 300));
  scheduler.links.conditions = { ...HEALTHY, lossPercent: 100 };
  scheduler.advance(random.pick([3000, 8000]));
});

/** The reader's clients run while messages are lost, duplicated and delayed. */
export function repeatedRequests(clients: number): TestPlan {
  return {
    sizes: [1],
    options: readerClient,
    faults(run) {
      new Workload(run).startClients(clients);
      degradeNetwork(run);
      repeatedly(run, 600, () => degradeNetwork(run));
      const { scheduler, random } = run;
      // A few requests arrive again at the very end, many calls later.
      scheduler.intercept = ({ kind }) =>
        kind === 'request' && random.chance(1, 20) ? 'copy' : undefined;
      scheduler.advance(1500);
      for (const { id } of scheduler.held) scheduler.apply({ do: 'deliver', message: id });
    },
    ending(run) {
      expectCallsToFinish(run);
      expectReads(run);
    },
  };
}
