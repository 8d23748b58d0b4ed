// node bench/sim/main.ts [database]
//
// Measures the simulator's speed: the event heap with 1,000 pending events; five Raft servers from
// idle to busy, with and without a listener; the write rate at which it still runs at 1,000 times
// real time; and its upper bound (sim/floor.ts). With `database`, it measures only the distributed
// database (database.ts).
//
// Everything runs in one process, so the results are approximate. `npm run bench -- --only sim`
// checks the targets.

import { Heap } from '../../engine/sim/heap.ts';
import { type Cost, clusterTraffic, costOf, LOADS } from './cluster.ts';
import { capacity, moving, timesRealTime } from './database.ts';
import { floorOf } from './floor.ts';
import { leastOf, secondsOf } from './timing.ts';

const LISTENING = ['silent', 'told', 'recorded'] as const;
const ROUNDS = 7;
const PENDING = 1000;
const HEAP_EVENTS = 2_000_000;
const GOAL = 1000;

async function database(): Promise<void> {
  const times = timesRealTime(60, 20);
  console.log(
    `distributed database, 100 transactions a second: ${times.toFixed(0)} times real time`,
  );
  for (const kind of ['reads', 'commits'] as const) {
    const counts = [3, 6, 9].map((storage) => `${capacity(storage, kind)} from ${storage}`);
    console.log(`${kind} a second, by storage servers: ${counts.join(', ')}`);
  }
  const { seconds, commits } = await moving(100);
  console.log(
    `a copy of 100 MB moves in ${seconds.toFixed(1)} s of virtual time, beside ${commits.toFixed(0)} commits a second`,
  );
}

function main(): void {
  const perSecond = HEAP_EVENTS / leastOf(ROUNDS, heapSeconds);
  console.log(`heap, ${PENDING} pending: ${(perSecond / 1e6).toFixed(1)} million events a second`);
  const silent: Cost[] = [];
  for (const [name, load] of Object.entries(LOADS)) {
    const turns = rounds(() => LISTENING.map((listening) => costOf(load, listening)));
    const [quiet, told, recorded] = LISTENING.map((_, i) =>
      best(turns.map((costs) => costs[i] as Cost)),
    );
    silent.push(quiet as Cost);
    console.log(lineOf(name, quiet as Cost, told as Cost, recorded as Cost));
  }
  console.log(`${GOAL} times real time: up to ${writesAtGoal(silent).toFixed(0)} writes a second`);
  tellFloor();
}

function tellFloor(): void {
  console.log('100 writes a second, if the servers took no time to think:');
  for (const [part, { count, timesRealTime: times }] of Object.entries(floorOf(clusterTraffic())))
    console.log(`  + ${count} ${part} a second: ${times.toFixed(0)} times real time`);
}

function lineOf(name: string, silent: Cost, told: Cost, recorded: Cost): string {
  const times = ({ seconds }: Cost) => (1 / seconds).toFixed(0);
  const more = ({ seconds }: Cost) => `${((seconds / silent.seconds - 1) * 100).toFixed(0)} %`;
  const done = `${silent.writes.toFixed(0)} done`;
  const both = `${times(silent)} times real time, recorded ${times(recorded)}`;
  const costs = `making events costs ${more(told)}, keeping them too ${more(recorded)}`;
  return `five servers, ${name} (${done}): ${both} (${costs})`;
}

/** Interpolates linearly between the two loads on either side of the goal. */
function writesAtGoal(costs: readonly Cost[]): number {
  const all = costs.toSorted((a, b) => a.writes - b.writes);
  const at = all.findIndex(({ seconds }) => seconds > 1 / GOAL);
  const low = all[at - 1];
  const high = all[at];
  if (low === undefined || high === undefined) return at === 0 ? 0 : (all.at(-1)?.writes ?? 0);
  const part = (1 / GOAL - low.seconds) / (high.seconds - low.seconds);
  return low.writes + part * (high.writes - low.writes);
}

function heapSeconds(): number {
  const heap = new Heap();
  for (let i = 0; i < PENDING; i++) heap.push((i * 7919) % PENDING, 0, i);
  let random = 1;
  return secondsOf(() => {
    for (let i = 0; i < HEAP_EVENTS; i++) {
      heap.take();
      random = (Math.imul(random, 1103515245) + 12345) & 0x7fffffff;
      heap.push(heap.timeTicks + ((random >>> 8) % PENDING), 0, heap.subject);
    }
  });
}

function rounds<T>(measured: () => T): T[] {
  return Array.from({ length: ROUNDS }, measured);
}

function best(costs: readonly Cost[]): Cost {
  return costs.reduce((a, b) => (a.seconds <= b.seconds ? a : b));
}

if (!process.argv.includes('database')) main();
await database();
