// Reactive faults, which strike a server just after it has done something important.
//
//     server 2    ── wins an election ─┬─ isolated ═══════════════ reconnected ──
//     server 3    ── grants a vote ─┬─ crashes, and restarts at once ────────────
//
// Many bugs need a fault within a millisecond of such an event, which the nemesis rarely achieves,
// because it draws its schedule before the run (nemesis.ts). Reactive faults are instead chosen
// during a rehearsal of the run, and added to its plan as ordinary timed actions. The plan can then
// be checked, replayed and shrunk like any other.
//
// 1. Playing the resulting plan repeats the rehearsal event for event.
// 2. Each run draws its own subset of triggers, and a fault, a delay and a frequency for each.
// 3. A trigger ends its previous fault when it starts the next, so it affects one server at a time.
// 4. Every fault ends before the liveness phase, and none destroys durable data.
// 5. Each action has its own tick, after that of its trigger. The site's figures can stop in the
//    middle of a tick, so they would otherwise replay the actions in a different order.

import { Random } from '../base/random.ts';
import { type NodeId, TICKS_PER_MS } from '../env/program.ts';
import type { WorldEvent } from '../trace/events.ts';
import type { WorldAction } from './actions.ts';
import type { Listening } from './kernel.ts';
import { drawEpisode, type Episode, type TimedAction } from './nemesis.ts';
import type { World } from './world.ts';

/** The part of a swarm run's plan that a rehearsal needs. */
interface Plan {
  readonly seed: number;
  /** Sorted by time. */
  readonly actions: readonly TimedAction[];
  readonly healTicks: number;
}

type Fault = 'isolate' | 'restart' | 'crash' | 'pause' | 'slow disk';

interface Trigger {
  /** Reports whether the event is a trigger for the server that emitted it. */
  matches(event: WorldEvent, isLeader: boolean): boolean;
  readonly faults: readonly Fault[];
  /** The choices for the maximum interval between faults. Frequent events need a long one. */
  readonly pausesMs: readonly number[];
}

const RARE = [0, 0, 200];
const FREQUENT = [100, 400, 1_000];

const TRIGGERS: Readonly<Record<string, Trigger>> = {
  'wins an election': {
    matches: (event) => event.type === 'raft.role' && event.role === 'leader',
    faults: ['isolate', 'isolate', 'crash', 'slow disk'],
    pausesMs: RARE,
  },
  'grants a vote': {
    matches: (event) => event.type === 'raft.vote' && event.granted && !event.pre,
    faults: ['restart', 'restart', 'isolate'],
    pausesMs: RARE,
  },
  'commits as the leader': {
    matches: (event, isLeader) => event.type === 'raft.commit' && isLeader,
    faults: ['isolate', 'isolate', 'crash', 'pause'],
    pausesMs: [0, ...FREQUENT],
  },
  'truncates its log': {
    matches: (event) => event.type === 'raft.truncate',
    faults: ['restart', 'crash', 'slow disk'],
    pausesMs: RARE,
  },
  'syncs its log': {
    matches: (event) => event.type === 'raft.persisted',
    faults: ['restart', 'crash'],
    pausesMs: FREQUENT,
  },
  'takes or installs a snapshot': {
    matches: ({ type }) => type === 'replica.snapshot' || type === 'raft.snapshot.install',
    faults: ['restart', 'crash'],
    pausesMs: FREQUENT,
  },
  'applies a commit to its store': {
    matches: (event) => event.type === 'storage.apply' && event.versions > 0,
    faults: ['restart', 'crash', 'slow disk'],
    pausesMs: FREQUENT,
  },
  'proposes a change to the range map': {
    matches: (event) => event.type === 'net.send' && event.name === 'propose',
    faults: ['restart', 'restart', 'crash'],
    pausesMs: RARE,
  },
};

/** One trigger in a run, with its fault and its state. */
interface Reaction {
  readonly trigger: Trigger;
  readonly random: Random;
  readonly fault: Fault;
  /** The share of triggers that cause the fault. If all did, the cluster might never progress. */
  readonly percent: number;
  readonly delayTicksMax: number;
  readonly lastsTicksMax: number;
  readonly pauseTicksMax: number;
  /** Events before this time are ignored. */
  readyAtTicks: number;
  /** The actions that end its latest fault. */
  ends: readonly TimedAction[];
}

/** Rehearses a plan in the world that `create` returns, and adds reactive faults on `servers`. */
export function withReactions<P extends Plan>(
  plan: P,
  servers: readonly NodeId[],
  create: (listening: Listening) => World,
): P {
  const rehearsal = new Rehearsal(plan, servers);
  const { trace, stamp } = rehearsal;
  return { ...plan, actions: rehearsal.play(create({ trace, stamp })) };
}

class Rehearsal implements Listening {
  readonly #servers: readonly NodeId[];
  readonly #reactions: readonly Reaction[];
  /** Faults end at about this time, which leaves free ticks before the liveness phase. */
  readonly #endTicks: number;
  readonly #leaders = new Set<NodeId>();
  /** The actions that are still to come, sorted by time. */
  #pending: TimedAction[];
  #node: NodeId = 0;
  #nowTicks = 0;

  constructor({ seed, actions, healTicks }: Plan, servers: readonly NodeId[]) {
    this.#servers = servers;
    this.#reactions = drawReactions(new Random(seed).fork('reactions'));
    this.#endTicks = healTicks - TICKS_PER_MS;
    this.#pending = [...actions];
  }

  readonly stamp = (node: NodeId, timeTicks: number): void => {
    this.#node = node;
    this.#nowTicks = timeTicks;
  };

  readonly trace = (event: WorldEvent): void => {
    const node = this.#node;
    if (event.type === 'raft.role' && event.role === 'leader') this.#leaders.add(node);
    else if (event.type === 'raft.role' || event.type === 'node.start') this.#leaders.delete(node);
    if (!this.#servers.includes(node)) return;
    for (const reaction of this.#reactions) {
      if (this.#nowTicks < reaction.readyAtTicks) continue;
      if (reaction.trigger.matches(event, this.#leaders.has(node))) this.#react(reaction, node);
    }
  };

  /** Returns all actions in order. As in `followPlan` (swarm.ts), each follows the events of its tick. */
  play(world: World): TimedAction[] {
    const played: TimedAction[] = [];
    for (let next = this.#pending[0]; next !== undefined; next = this.#pending[0]) {
      if (world.nextTicks <= next.atTicks) {
        world.step();
        continue;
      }
      played.push(this.#pending.shift()!);
      world.run(next.atTicks - world.nowTicks);
      world.act(next.action);
    }
    return played;
  }

  #react(reaction: Reaction, node: NodeId): void {
    const { random, fault, delayTicksMax, lastsTicksMax, pauseTicksMax } = reaction;
    const atTicks = this.#nowTicks + 1 + random.between(0, delayTicksMax);
    if (atTicks >= this.#endTicks || !random.chance(reaction.percent, 100)) return;
    const { begin, end } = drawFault(random, fault, node, this.#servers);
    const unfinished = reaction.ends.filter((timed) => timed.atTicks > atTicks);
    this.#pending = this.#pending.filter((timed) => !unfinished.includes(timed));
    const begun = this.#schedule(atTicks, [...unfinished.map(({ action }) => action), ...begin]);
    const lastsTicks = fault === 'restart' ? 0 : random.between(1, lastsTicksMax);
    reaction.ends = this.#schedule(Math.min(atTicks + lastsTicks, this.#endTicks), end);
    reaction.readyAtTicks = begun.at(-1)!.atTicks + random.between(0, pauseTicksMax);
  }

  /** Inserts actions at the first ticks from `atTicks` on that have no other action. */
  #schedule(atTicks: number, actions: readonly WorldAction[]): TimedAction[] {
    return actions.map((action) => {
      while (this.#pending.some((other) => other.atTicks === atTicks)) atTicks++;
      const index = this.#pending.findLastIndex((other) => other.atTicks < atTicks) + 1;
      const timed = { atTicks, action };
      this.#pending.splice(index, 0, timed);
      return timed;
    });
  }
}

function drawReactions(random: Random): Reaction[] {
  return Object.entries(TRIGGERS).flatMap(([name, trigger]) => {
    const own = random.fork(name);
    if (!own.chance(2, 3)) return [];
    return {
      trigger,
      random: own,
      fault: own.pick(trigger.faults),
      percent: own.pick([30, 50, 70]),
      // A short delay lets a sync finish, or a message reach some of its recipients.
      delayTicksMax: own.pick([0, 0, 2, 10]) * TICKS_PER_MS,
      lastsTicksMax: own.pick([300, 1_000, 2_000]) * TICKS_PER_MS,
      pauseTicksMax: own.pick(trigger.pausesMs) * TICKS_PER_MS,
      readyAtTicks: 0,
      ends: [],
    };
  });
}

function drawFault(
  random: Random,
  fault: Fault,
  node: NodeId,
  servers: readonly NodeId[],
): Episode {
  if (fault !== 'isolate') {
    const targets = { servers: [node], clients: [], expendable: [] };
    return drawEpisode(random, fault === 'restart' ? 'crash' : fault, targets);
  }
  // Clients can still reach the server, and so can one other server in half of the episodes.
  const group = random.chance(1, 2) ? [node] : [...new Set([node, random.pick(servers)])];
  const groups = [group, servers.filter((server) => !group.includes(server))];
  return { begin: [{ do: 'partition', groups }], end: [{ do: 'partition', groups: [servers] }] };
}
