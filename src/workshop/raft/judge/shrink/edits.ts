// The edits that the shrinker tries on a list of steps. Each is only a guess until it has been run.

import { type ClusterEvent, isClient } from '../../sim/events.ts';
import type { DoneStep, Step } from './trial.ts';

/** Only the most recent elections are tried as the start or end of a removed range. */
const ELECTIONS_MAX = 8;

/** Returns the IDs of the steps that happen before the evidence, in Lamport's sense. */
export function causalPast(
  steps: readonly DoneStep[],
  evidence: readonly ClusterEvent[],
): Set<number> {
  const past = new Set<number>();
  const nodes = new Set<number>();
  const shown = new Set(evidence);
  for (const { id, node, origin, events } of steps.toReversed()) {
    if (!past.has(id) && !nodes.has(node) && !events.some((event) => shown.has(event))) continue;
    past.add(id);
    nodes.add(node);
    if (origin) past.add(origin.step);
  }
  return past;
}

/** Returns the IDs of the steps after the first evidence and before the next crash, if any. */
export function beforeNextCrash(
  steps: readonly DoneStep[],
  [first]: readonly ClusterEvent[],
): Set<number> {
  const later = steps.slice(steps.findIndex(({ events }) => first && events.includes(first)) + 1);
  const count = later.findIndex(({ move }) => move.do === 'crash' || move.crashAtSave);
  return new Set(later.slice(0, Math.max(count, 0)).map(({ id }) => id));
}

/** Merges each tick that had no effect into the node's next step, if that is the same timer. */
export function withMergedTicks(steps: readonly DoneStep[]): Step[] {
  const merged: (Step | undefined)[] = [];
  const latest = new Map<number, number>();
  for (const step of steps) {
    const index = latest.get(step.node) ?? -1;
    const previous = merged[index];
    let { ticks } = step;
    if (typeof previous?.ticks === 'number' && timerOf(previous) === timerOf(step)) {
      merged[index] = undefined;
      if (typeof ticks === 'number') ticks += previous.ticks;
    }
    latest.set(step.node, merged.length);
    merged.push({ ...step, ticks });
  }
  return merged.filter((step) => step !== undefined);
}

const timerOf = ({ move }: Step) => (move.do === 'fire' ? move.name : undefined);

/** Returns sets of step IDs that are likely to be unnecessary together, the largest kinds first. */
export function removableGroups(steps: readonly DoneStep[]): Set<number>[] {
  const repeats = repeatedDeliveries(steps);
  const groups = [
    steps,
    steps.filter(({ ticks }) => typeof ticks === 'number'),
    ...terms(steps),
    repeats,
    steps.filter(({ move }) => move.do === 'crash'),
    steps.filter(({ node }) => isClient(node)),
    ...byNode(steps).values(),
    ...byNode(repeats).values(),
    ...calls(steps).toReversed(),
  ];
  return groups.map((group) => new Set(group.map(({ id }) => id)));
}

/** Returns the ranges from the start of the run, or of an election, to a later election. */
function terms(steps: readonly DoneStep[]): DoneStep[][] {
  const timeouts = new Map<number, number>();
  const starts: number[] = [];
  for (const [index, { node, ticks, events }] of steps.entries()) {
    if (ticks === 'until effect') timeouts.set(node, index);
    if (events.some(({ type }) => type === 'leads')) starts.push(timeouts.get(node) ?? index);
  }
  const latestFirst = starts.sort((a, b) => b - a).slice(0, ELECTIONS_MAX);
  return [
    ...latestFirst.map((end) => steps.slice(0, end)),
    ...latestFirst.map((end, index) => steps.slice(latestFirst[index + 1] ?? end, end)),
  ];
}

/** Returns the deliveries of a message with the same content as an earlier one on its link. */
function repeatedDeliveries(steps: readonly DoneStep[]): DoneStep[] {
  const seen = new Set<string>();
  return steps.filter(({ origin }) => {
    if (origin?.message.kind !== 'peer') return false;
    const { from, to, json } = origin.message;
    return seen.size === seen.add(`${from} ${to} ${json}`).size;
  });
}

/** Returns the steps that a client takes for each of its calls. */
function calls(steps: readonly DoneStep[]): DoneStep[][] {
  const all: DoneStep[][] = [];
  const current = new Map<number, DoneStep[]>();
  for (const step of steps) {
    if (step.move.do === 'call') {
      all.push([]);
      current.set(step.node, all.at(-1) as DoneStep[]);
    }
    current.get(step.node)?.push(step);
  }
  return all;
}

/** Removes the steps that involve some servers, and renumbers the other servers. */
export function withoutServers(steps: readonly DoneStep[], removed: readonly number[]): Step[] {
  const renumber = (id: number) =>
    isClient(id) ? id : id - removed.filter((gone) => gone < id).length;
  return steps.flatMap(({ id, node, move, origin, ticks }): Step[] => {
    const other = move.do === 'request' ? move.to : (origin?.message.from ?? node);
    if (removed.includes(node) || removed.includes(other)) return [];
    if (move.do === 'request') return [{ id, move: { ...move, to: renumber(other) } }];
    if ('node' in move) return [{ id, ticks, move: { ...move, node: renumber(node) } }];
    if (!origin) return [];
    const message = { ...origin.message, from: renumber(other), to: renumber(node) };
    return [{ id, move, origin: { ...origin, message } }];
  });
}

/**
 * Reorders steps without changing their order on any node. A message is delivered as early as
 * possible, and a call or a timeout waits until another step depends on it.
 */
export function inCausalOrder(steps: readonly DoneStep[]): DoneStep[] {
  const queues = byNode(steps);
  const byId = new Map(steps.map((step) => [step.id, step]));
  const ordered = new Set<DoneStep>();

  function take(step: DoneStep | undefined): void {
    if (!step || ordered.has(step)) return;
    const queue = queues.get(step.node) as DoneStep[];
    while (!ordered.has(step) && queue[0] !== step) take(queue[0]);
    take(step.origin && byId.get(step.origin.step));
    if (ordered.has(step)) return;
    ordered.add(step);
    queue.shift();
    for (const [next] of queues.values()) if (next?.origin?.step === step.id) take(next);
  }

  for (const step of steps) if (!['call', 'request', 'fire'].includes(step.move.do)) take(step);
  for (const step of steps) take(step);
  return [...ordered];
}

function byNode(steps: readonly DoneStep[]): Map<number, DoneStep[]> {
  return Map.groupBy(steps, ({ node }) => node);
}
