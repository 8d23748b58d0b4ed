// Runs one simulator measurement. The argument names the call, and the result is printed as JSON.

import { clusterTraffic, costOf, type Listener, LOADS } from './cluster.ts';
import { databaseTraffic, timesRealTime } from './database.ts';
import { floorOf } from './floor.ts';
import { leastOf } from './timing.ts';

const CLUSTER_ROUNDS = 7;
const DATABASE_ROUNDS = 20;
const DATABASE_SECONDS = 20;

const MEASUREMENTS = {
  cluster: (load: keyof typeof LOADS, listener: Listener) =>
    1 / leastOf(CLUSTER_ROUNDS, () => costOf(LOADS[load], listener).seconds),
  database: () => timesRealTime(DATABASE_ROUNDS, DATABASE_SECONDS),
  clusterFloor: () => floorOf(clusterTraffic()),
  databaseFloor: () => floorOf(databaseTraffic()),
};

export type Measurements = typeof MEASUREMENTS;

const [name, ...args] = JSON.parse(process.argv[2] as string) as [keyof Measurements, ...string[]];
console.log(JSON.stringify(await Reflect.apply(MEASUREMENTS[name], undefined, args)));
