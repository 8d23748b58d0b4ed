// The goals that a program must reach on a healthy network, from which plans build their endings.

import { FIRST_CLIENT } from '../sim/events.ts';
import type { Call } from '../solutions/api.ts';
import { ElectionWatch } from './explain/no-leader.ts';
import { callText, namesText, nodeName } from './explain/text.ts';
import type { Stall, Violation } from './replay.ts';
import type { TestRun } from './test-run.ts';

/** The time allowed for each goal. It is enough for a dozen split votes at the longest timeout. */
const DEADLINE_MS = 10_000;
const IN_TIME = `within ${DEADLINE_MS / 1000} seconds`;
/** The time for a new leader to reach every server. */
const SETTLE_MS = 1000;
const STABLE_MS = 3000;

function fail(
  run: TestRun,
  goal: Stall['goal'],
  summary: string,
  advice: string,
  evidence: Violation['evidence'] = [],
): void {
  const hasMajority = run.running.length >= run.majority;
  const stall = { goal, summary, advice, endMs: run.scheduler.nowMs, hasMajority };
  run.fail({ property: 'progress', evidence, message: `${summary} ${advice}`, stall });
}

/** Describes the conditions under which a goal was missed. */
function although({ ids, running, moves }: TestRun): string {
  if (ids.length === 1) {
    const isPerfect = moves.every((move) => move.do !== 'drop');
    return isPerfect ? 'although no message was lost' : 'although the network had recovered';
  }
  if (running.length === ids.length) return 'although all servers were up and connected';
  return `although ${namesText(running)} ${running.length === 1 ? 'was up' : 'were up and connected'}`;
}

export function expectCallsToFinish(run: TestRun): void {
  run.scheduler.advance(DEADLINE_MS, () => run.pending.size === 0);
  const [event] = run.pending.values();
  if (event === undefined || run.isOver) return;
  const advice = run.scheduler.cluster.options.usesReaderClient
    ? 'The client must retry until a response arrives, and the server must answer every retry.'
    : 'The client kept retrying, but received no response.';
  const call = `The call ${callText(event.call)} of ${nodeName(event.node)}`;
  fail(run, 'call', `${call} did not finish ${IN_TIME}, ${although(run)}.`, advice, [event]);
}

/** Makes one call, when no other is in progress. */
export function expectCall(run: TestRun, call: Call): void {
  run.scheduler.clients.call(FIRST_CLIENT, call, run.leader);
  expectCallsToFinish(run);
}

/** Reads every key that was used, which exposes a lost or repeated write. */
export function expectReads(run: TestRun): void {
  for (const key of run.keys) expectCall(run, { kind: 'get', key });
}

export function expectNewLeader(run: TestRun): void {
  const { length } = run.elections;
  const watch = new ElectionWatch();
  const { listeners, scheduler } = run;
  run.listeners = [...listeners, watch.observe];
  scheduler.advance(DEADLINE_MS, () => run.elections.length > length);
  run.listeners = listeners;
  if (run.elections.length > length || run.isOver) return;
  const leader = length === 0 ? 'No leader' : 'No new leader';
  const advice = watch.advice(scheduler.nowMs, run.majority, length > 0);
  fail(run, 'leader', `${leader} was elected ${IN_TIME}, ${although(run)}.`, advice);
}

export function expectStableLeader(run: TestRun, settleMs = SETTLE_MS): void {
  run.scheduler.advance(settleMs);
  const { length } = run.elections;
  if (!run.scheduler.advance(STABLE_MS, () => run.elections.length > length)) return;
  const evidence = run.elections.slice(-2);
  const [before, after] = evidence.map(({ node, term }) => `${nodeName(node)} won term ${term}`);
  const summary = `The network was healthy, but ${before} and then ${after}.`;
  fail(
    run,
    'stable leader',
    summary,
    'The leader’s heartbeats must prevent further elections.',
    evidence,
  );
}

/** Every running server must apply every request that some server has applied by now. */
function expectAllToApply(run: TestRun, isExcused = (): boolean => false): void {
  const { running } = run;
  const entries = [...run.applied];
  if (entries.length === 0) {
    const advice =
      'Every server must call node.applied(index, request) for each entry that it applies.';
    fail(run, 'report', 'Calls finished, but no server reported their log entries.', advice);
    return;
  }
  const isApplied = ([, by]: (typeof entries)[number]) => running.every((id) => by.has(id));
  const isDone = () => isExcused() || entries.findLast((one) => !isApplied(one)) === undefined;
  if (run.scheduler.advance(DEADLINE_MS, isDone)) return;
  const [index, by] = entries.find((entry) => !isApplied(entry)) as (typeof entries)[number];
  const late = namesText(running.filter((id) => !by.has(id)));
  const summary = `${namesText([...by].sort())} applied the entry at index ${index}, but ${late} did not ${IN_TIME}, ${although(run)}.`;
  fail(
    run,
    'apply',
    summary,
    'Every server must receive each committed entry and call node.applied for it.',
  );
}

/** The first leader must update its followers without a new call. A later one may need a call. */
export function expectIdleCatchUp(run: TestRun): void {
  if (run.applied.size > 0) expectAllToApply(run, () => run.elections.length > 1);
}

/** Restarts all servers or just enough for a majority, if the rules allow restarts. */
function restartServers(run: TestRun): void {
  if (!run.rules.restarts) return;
  const wanted = run.random.chance(1, 2) ? run.majority : run.ids.length;
  for (const node of run.shuffled(run.ids))
    if (run.running.length < wanted) run.scheduler.apply({ do: 'start', node });
}

/** The ending for elections: the cluster has a leader, loses it, and elects another. */
export function expectElections(run: TestRun): void {
  restartServers(run);
  if (run.elections.length === 0) expectNewLeader(run);
  const latest = run.elections.toSorted((a, b) => a.term - b.term).at(-1);
  if (latest === undefined) return;
  if (run.running.filter((id) => id !== latest.node).length < run.majority) return;
  run.scheduler.apply({ do: 'crash', node: latest.node });
  expectNewLeader(run);
}

/** The ending for a replicated log: calls finish, no write is lost, and all servers catch up. */
export function expectService(run: TestRun): void {
  restartServers(run);
  run.scheduler.clients.targets = run.running;
  if (run.elections.length === 0) expectNewLeader(run);
  expectCallsToFinish(run);
  expectReads(run);
  expectCall(run, { kind: 'put', key: 'x', value: 'last' });
  expectAllToApply(run);
}
