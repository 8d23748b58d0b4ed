// Generates the client workload of a Raft swarm run. The calls are drawn in advance as timed
// actions, so that shrinking can remove them one by one.
//
// Each value is written only once per run, so a read identifies the write that it saw. There are
// few keys, so that clients contend for them.

import type { Random } from '../base/random.ts';
import { TICKS_PER_MS } from '../env/program.ts';
import type { ClientCall } from '../teaching/raft-kv/calls.ts';
import type { Targets, TimedAction } from './nemesis.ts';
import type { SwarmScenario } from './scenarios.ts';

/** Draws the calls of all clients up to `endTicks`. */
export function drawCalls(
  random: Random,
  scenario: SwarmScenario,
  targets: Targets,
  endTicks: number,
): TimedAction[] {
  const actions: TimedAction[] = [];
  const values = { last: 0 };
  const pauseTicksMax = random.pick([20, 60, 200]) * TICKS_PER_MS;
  const reads = random.pick([2, 5, 8]);
  for (const node of targets.clients) {
    const own = random.fork(`client ${node}`);
    for (let atTicks = 0; ;) {
      atTicks += own.between(1, pauseTicksMax);
      if (atTicks >= endTicks) break;
      const command = drawCall(own, scenario, reads, values);
      actions.push({ atTicks, action: { do: 'command', node, command } });
    }
  }
  const admin = random.fork('admin');
  if (scenario.membership)
    actions.push(
      ...drawAdmin(
        admin.fork('members'),
        withStrangers(targets, scenario),
        endTicks,
        scenario.membershipMs,
        drawMembers,
      ),
    );
  if (scenario.transferMs > 0 && admin.chance(1, 2))
    actions.push(
      ...drawAdmin(admin.fork('transfers'), targets, endTicks, scenario.transferMs, drawTransfer),
    );
  return actions;
}

/** @param reads the share of reads, in tenths */
function drawCall(
  random: Random,
  { keys }: SwarmScenario,
  reads: number,
  values: { last: number },
): ClientCall {
  const key = `k${random.below(keys)}`;
  if (random.chance(reads, 10)) return { call: 'get', key };
  const value = `${++values.last}`;
  const drawn = random.below(10);
  if (drawn < 1) return { call: 'delete', key };
  if (drawn < 8) return { call: 'put', key, value };
  // Only a recent value is likely to match.
  const expected = random.chance(1, 4) ? null : `${Math.max(1, values.last - random.below(4) - 1)}`;
  return { call: 'cas', key, expected, value };
}

function drawAdmin(
  random: Random,
  { servers, clients }: Targets,
  endTicks: number,
  pauseMsMax: number,
  draw: (random: Random, servers: readonly number[]) => ClientCall,
): TimedAction[] {
  const actions: TimedAction[] = [];
  for (let atTicks = 0; ;) {
    atTicks += random.between(1, pauseMsMax * TICKS_PER_MS);
    if (atTicks >= endTicks) return actions;
    const command = draw(random, servers);
    actions.push({ atTicks, action: { do: 'command', node: random.pick(clients), command } });
  }
}

/** Adds the IDs of servers that never run, numbered after the real ones. */
function withStrangers(targets: Targets, { strangers }: SwarmScenario): Targets {
  const { servers } = targets;
  const more = Array.from({ length: strangers }, (_, i) => servers.length + 1 + i);
  return { ...targets, servers: [...servers, ...more] };
}

/** Draws at least one voter, and makes some of the other servers learners. */
function drawMembers(random: Random, servers: readonly number[]): ClientCall {
  const voters = servers.filter(() => random.chance(3, 5));
  if (voters.length === 0) voters.push(random.pick(servers));
  const learners = servers.filter((node) => !voters.includes(node) && random.chance(1, 3));
  return { call: 'configure', voters, learners };
}

function drawTransfer(random: Random, servers: readonly number[]): ClientCall {
  return { call: 'transfer', to: random.pick(servers) };
}
