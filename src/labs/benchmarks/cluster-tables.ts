// The tables for the benchmarks of clusters, built from their recorded results.

import comparison from '../../../bench/cluster/recorded.json';
import realScaling from '../../../bench/scaling/real.json';
import scaling from '../../../bench/scaling/simulated.json';
import soak from '../../../bench/soak/recorded.json';

export { comparison, realScaling, scaling, soak };

interface Table {
  readonly head: readonly string[];
  readonly rows: readonly (readonly (string | number)[])[];
}

export const throughputTable: Table = {
  head: ['workload', 'system', 'per second', 'server CPU (µs)', 'client CPU (µs)'],
  rows: comparison.throughput.map((row) => [
    `${row.workload}, ${row.inFlight} in flight`,
    row.system,
    row.perSecond,
    row.serverCpuMicros,
    row.clientCpuMicros,
  ]),
};

export const failoverTable: Table = {
  head: ['signal to leader', 'system', 'median pause (ms)', 'longest pause (ms)'],
  rows: comparison.failover.map((row) => [row.signal, row.system, row.medianMs, row.maxMs]),
};

export const sizesTable: Table = {
  head: ['simulated workload', 'per second', 'against three', '99th percentile (ms)'],
  rows: scaling.sizes.map((row) => [
    `${row.workload}, ${row.servers} servers`,
    row.perSecond,
    `${row.factor}×`,
    row.p99Ms,
  ]),
};

const PATH_MEASURES = [
  ['puts per second', 'puts'],
  ['transfers per second', 'transfers'],
  ['sequential puts per second', 'sequential'],
  ['contended transfers per second', 'contended'],
  ['hot key updates per second', 'hotKey'],
  ['one put alone (ms)', 'lonePutMs'],
  ['one transfer alone (ms)', 'loneTransferMs'],
] as const;

export const pathsTable: Table = {
  head: ['24 simulated servers', ...scaling.paths.map(({ path }) => path)],
  rows: PATH_MEASURES.map(([name, measure]) => [name, ...scaling.paths.map((row) => row[measure])]),
};

export const leaderTable: Table = {
  head: [
    'six real servers',
    'leader CPU (µs)',
    'total CPU (µs)',
    'per second',
    'one put alone (ms)',
  ],
  rows: realScaling.rows
    .filter(({ path }) => path !== 'baseline')
    .map((row) => [
      row.path,
      row.leaderCpuMicros,
      row.serverCpuMicros,
      row.perSecond,
      row.lonePutMs,
    ]),
};

export const soakTable: Table = {
  head: ['check', 'target', 'measured', 'result'],
  rows: soak.results.map((row) => [row.name, row.target, row.measured, row.met ? 'met' : 'missed']),
};
