// Test plans with many entries, keys, clients or terms, which exceed the batch sizes, caches and
// windows that a program may have.

import { FIRST_CLIENT, type Message } from '../../sim/events.ts';
import { Director } from '../director.ts';
import * as progress from '../progress.ts';
import { overthrow, warmUp } from '../tactics.ts';
import type { TestPlan } from '../test-plan.ts';
import type { TestRun } from '../test-run.ts';
import { MANY } from '../workload.ts';
import { directed, inThree } from './log.ts';

/** Few enough entries to replicate in time at one entry per heartbeat. */
const BACKLOG_MAX = 25;
/** Keeps a program that resends every pending entry with each request under the message limit. */
const ARRIVAL_INTERVAL_MS = 50;

/** The first seed has few, so that a program with a low limit gets a short counterexample. */
const amountOf = (run: TestRun): number => (run.scheduler.cluster.options.seed % 2 ? MANY : 20);
const text = (letter: string, n: number): string => `${letter}${n}`.padStart(n, letter);

/** A leader, or its successor, must update a follower that has missed many entries. */
export const distantFollower: TestPlan = {
  ...directed((director, a, b, others) => {
    const { random, rules } = director.run;
    const followers = director.quorum(others);
    warmUp(director, a);
    for (let count = random.between(5, BACKLOG_MAX); count > 0; count--)
      director.commit(a, followers);
    if (rules.leadersMax > 1 && random.chance(1, 2))
      director.elect(followers[0] as number, [a, b, ...others.slice(1)]);
  }),
  ending(run) {
    progress.expectIdleCatchUp(run);
    progress.expectService(run);
  },
};

/** A leader that is cut off appends many retries, and campaigns before or after they are replaced. */
export const longTail = inThree((director, a, b, others) => {
  const { workload, run } = director;
  warmUp(director, a);
  const client = director.ask(a, workload.write());
  if (client === undefined || !director.elect(b, others)) return;
  director.commit(b, others);
  // If `b` has committed nothing, `a` may win, and a slow leader couldn't replicate its log in time.
  if (run.pending.size > 1) return;
  for (let count = 0; count < MANY; count++) director.retry(client, a);
  director.hold();
  if (run.random.chance(1, 2)) director.commit(b, [a]);
  overthrow(director, [a]);
});

/** A third leader must find the start of a long conflict. The repair has no deadline. */
export const longConflict = inThree((director, a, b, [c = 0]) => {
  const { workload, run } = director;
  const client = director.ask(a, workload.write());
  if (client === undefined || !director.elect(b, [c])) return;
  for (let count = 0; count < MANY && run.pending.size === 1; count++) {
    director.retry(client, a);
    director.commit(b, [c]);
    director.talk(b, [c]);
    director.hold();
  }
  const leader = director.elect(c, [a, b]) ? c : b;
  director.commit(leader, [b, c]);
  director.catchUp(leader, director.except(leader));
});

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
        progress.expectCall(run, { kind: 'put', key: text('k', count), value: text('v', count) });
      const [key, expected] = [text('k', amountOf(run) - 1), text('v', amountOf(run))];
      progress.expectCall(run, { kind: 'compareAndSet', key, expected, value: 'wrong' });
      const copies = scheduler.held.splice(0).slice(0, BACKLOG_MAX);
      progress.expectCall(run, { kind: 'put', key: 'k0', value: 'last' });
      scheduler.clients.call(FIRST_CLIENT, { kind: 'get', key: 'k0' });
      for (const { id } of copies) scheduler.apply({ do: 'deliver', message: id });
      progress.expectCallsToFinish(run);
      for (const { id } of scheduler.held) scheduler.apply({ do: 'deliver', message: id });
      progress.expectReads(run);
    },
  };
}

/**
 * Many clients write to their own keys at once, through a bare majority. They retry with the server
 * that `replace` returns, and then read at once.
 */
function crowd(director: Director, first: number, replace: (run: TestRun) => number): void {
  const { run, answered } = director;
  const clients = Array.from({ length: amountOf(run) }, (_, index) => FIRST_CLIENT + index);
  function everyClient(act: (key: string, client: number) => void): void {
    for (const client of clients) {
      director.hold();
      director.firstClient = client;
      act(`k${client}`, client);
      run.scheduler.advance(ARRIVAL_INTERVAL_MS);
    }
  }
  const isDone = () => clients.every((client) => answered.has(client) || !run.pending.has(client));
  const quorum = director.quorum(run.ids.filter((id) => id !== first));
  // Either the responses are lost, or the entries, which the leader must then resend together.
  director.losesResponses = run.scheduler.cluster.options.seed < 2;
  everyClient((key) => {
    director.ask(first, { kind: 'compareAndSet', key, expected: null, value: key });
    if (director.losesResponses) director.talk(first, quorum);
  });
  director.catchUp(first, quorum, isDone);
  director.losesResponses = false;
  const leader = replace(run);
  everyClient((_, client) => director.retry(client, leader));
  director.catchUp(leader, director.except(leader), isDone);
  everyClient((key) => director.ask(leader, { kind: 'get', key }));
  director.catchUp(leader, director.except(leader), isDone);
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
      progress.expectCallsToFinish(run);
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
