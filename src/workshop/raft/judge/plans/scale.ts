// Test plans with many calls, keys, clients or terms. The first seed has few, so that a program
// with a low limit gets a short counterexample.

import { FIRST_CLIENT, type Message } from '../../sim/events.ts';
import { Director } from '../director.ts';
import { expectCall, expectCallsToFinish, expectReads } from '../progress.ts';
import { overthrow } from '../tactics.ts';
import type { TestPlan } from '../test-plan.ts';
import type { TestRun } from '../test-run.ts';
import { MANY } from '../workload.ts';
import { inThree } from './log.ts';

/** Keeps a program that resends every pending entry with each request under the message limit. */
const ARRIVAL_INTERVAL_MS = 20;

const amountOf = (run: TestRun): number => (run.scheduler.cluster.options.seed % 2 ? MANY : 20);

/** One client writes many keys. The `repeated` messages arrive again, during a call and after it. */
export function longSession(servers: number, ...repeated: Message['kind'][]): TestPlan {
  return {
    sizes: [servers],
    options: () => ({ usesReaderClient: servers === 1 && repeated.length > 0 }),
    ending(run) {
      const { scheduler } = run;
      if (servers < 3) scheduler.clients.targets = [1];
      scheduler.intercept = ({ kind }) => (repeated.includes(kind) ? 'copy' : undefined);
      for (let count = 0; count < amountOf(run); count++)
        expectCall(run, { kind: 'put', key: `k${count}`, value: 'v'.repeat(count) });
      const copies = scheduler.held.splice(0);
      expectCall(run, { kind: 'put', key: 'k0', value: 'last' });
      scheduler.clients.call(FIRST_CLIENT, { kind: 'get', key: 'k0' });
      for (const { id } of copies) scheduler.apply({ do: 'deliver', message: id });
      expectCallsToFinish(run);
      for (const { id } of scheduler.held) scheduler.apply({ do: 'deliver', message: id });
      expectReads(run);
    },
  };
}

/**
 * Many clients write to their own keys at once, through a bare majority. The first two seeds lose the
 * responses. The clients retry with the server that `replace` returns, and then read at once.
 */
function crowd(director: Director, first: number, replace: (run: TestRun) => number): void {
  const { run, answered } = director;
  const clients = Array.from({ length: amountOf(run) }, (_, index) => FIRST_CLIENT + index);
  function callAll(leader: number, kind: 'compareAndSet' | 'get', followers: number[]): void {
    for (const client of clients) {
      const [key, value] = [`k${client}`, `v${client}`];
      director.firstClient = client;
      director.ask(leader, kind === 'get' ? { kind, key } : { kind, key, expected: null, value });
      run.scheduler.advance(ARRIVAL_INTERVAL_MS);
    }
    // The leader has to resend the entries, which puts as many as possible in one message.
    if (kind !== 'get') director.hold();
    director.catchUp(leader, followers, () => clients.every((client) => answered.has(client)));
  }
  director.losesResponses = run.scheduler.cluster.options.seed < 2;
  callAll(first, 'compareAndSet', director.quorum(run.ids.filter((id) => id !== first)));
  director.losesResponses = false;
  director.hold();
  const leader = replace(run);
  for (const client of clients) director.retry(client, leader);
  director.catchUp(leader, director.except(leader), () => run.pending.size === 0);
  callAll(leader, 'get', director.except(leader));
}

/** The clients begin with server 1. The server `lost` is destroyed before they retry. */
export function crowdAtPrimary(servers: number, lost?: number): TestPlan {
  function replace({ scheduler }: TestRun): number {
    if (lost) scheduler.apply({ do: 'crash', node: lost });
    return lost === 1 ? 2 : 1;
  }
  return {
    sizes: [servers],
    faults: (run) => crowd(new Director(run), 1, replace),
    ending(run) {
      run.scheduler.clients.targets = [replace(run)];
      expectCallsToFinish(run);
    },
  };
}

export const crowdAtLeader = inThree((director, a) =>
  crowd(director, a, (run) => {
    director.restart(run.ids);
    if (run.rules.leadersMax > 1) overthrow(director);
    return run.leader ?? a;
  }),
);

/** Two servers lead in turn without replicating, so their logs conflict in many terms. */
export const manyTerms = inThree((director, a, b, [c = 0]) => {
  const { run } = director;
  const client = director.ask(a, director.workload.write()) as number;
  let [leader, rival] = [a, b];
  for (let count = amountOf(run); count > 0 && director.elect(rival, [c], [leader]); count--) {
    [leader, rival] = [rival, leader];
    director.retry(client, leader);
    director.restart([rival]);
  }
  director.catchUp(leader, [rival, c], () => run.pending.size === 0);
});
