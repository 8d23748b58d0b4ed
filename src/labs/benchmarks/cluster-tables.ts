// The tables for the benchmarks of real clusters, built from their recorded results.

import comparison from '../../../bench/cluster/recorded.json';
import soak from '../../../bench/soak/recorded.json';

export { comparison, soak };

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

export const soakTable: Table = {
  head: ['check', 'target', 'measured', 'result'],
  rows: soak.results.map((row) => [row.name, row.target, row.measured, row.met ? 'met' : 'missed']),
};
