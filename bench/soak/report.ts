// Compares the soak benchmark's measurements with its targets. A megabyte is 1,000,000 bytes.

import { LOAD, type PhaseResult } from './workload.ts';

export interface PhaseSummary {
  readonly megabytesPerSecond: number;
  readonly reads: number;
  readonly readP50Ms: number;
  readonly readP99Ms: number;
  readonly readMaxMs: number;
  /** Shows a stall right after the kill, which would be too short to affect the phase's p99. */
  readonly readMaxFirst5SecondsMs: number;
}

export interface Measurements {
  readonly healthy: PhaseSummary;
  readonly degraded: PhaseSummary;
  readonly replicationSeconds: number;
  readonly liveBytes: number;
  readonly settledDiskBytes: readonly number[];
  readonly writePausesMs: readonly number[];
  readonly acknowledgedRecords: number;
  readonly intactRecords: number;
  readonly peakRssBytes: readonly number[];
}

interface ResultRow {
  readonly name: string;
  readonly measured: string;
  readonly target: string;
  readonly met: boolean;
}

const RSS_BYTES_MAX = 500e6;
const DISK_OVERHEAD_BYTES_MAX = 200e6;
const WRITE_PAUSE_MS_MAX = 200;

export const round = (value: number): number => Math.round(value * 10) / 10;
const integer = (value: number): string => Math.round(value).toLocaleString('en-US');
const megabytes = (bytes: number): string => `${integer(bytes / 1e6)} MB`;

/** Nearest-rank percentile. */
function percentile(values: readonly number[], percent: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return round(sorted[Math.ceil((sorted.length * percent) / 100) - 1] ?? Number.NaN);
}

export function summarize({ megabytesPerSecond, readLatenciesMs }: PhaseResult): PhaseSummary {
  return {
    megabytesPerSecond: round(megabytesPerSecond),
    reads: readLatenciesMs.length,
    readP50Ms: percentile(readLatenciesMs, 50),
    readP99Ms: percentile(readLatenciesMs, 99),
    readMaxMs: percentile(readLatenciesMs, 100),
    readMaxFirst5SecondsMs: percentile(readLatenciesMs.slice(0, 5 * LOAD.readsPerSecond), 100),
  };
}

export function resultRows(raw: Measurements): ResultRow[] {
  const rssBytes = Math.max(...raw.peakRssBytes);
  const diskBytes = Math.max(...raw.settledDiskBytes);
  const diskBytesMax = 2 * raw.liveBytes + DISK_OVERHEAD_BYTES_MAX;
  const pauseMs = Math.max(...raw.writePausesMs);
  return [
    {
      name: 'Acknowledged writes present',
      measured: `${integer(raw.intactRecords)} of ${integer(raw.acknowledgedRecords)}`,
      target: 'all',
      met: raw.intactRecords === raw.acknowledgedRecords,
    },
    {
      name: 'Peak memory (RSS), largest server',
      measured: megabytes(rssBytes),
      target: `under ${megabytes(RSS_BYTES_MAX)}`,
      met: rssBytes < RSS_BYTES_MAX,
    },
    {
      name: 'Settled disk use, largest server',
      measured: `${megabytes(diskBytes)} for ${megabytes(raw.liveBytes)} of data`,
      target: `under ${megabytes(diskBytesMax)}`,
      met: diskBytes < diskBytesMax,
    },
    {
      name: 'p99 read latency with one server down',
      measured: `${raw.degraded.readP99Ms} ms (normally ${raw.healthy.readP99Ms} ms)`,
      target: 'within twice normal',
      met: raw.degraded.readP99Ms <= 2 * raw.healthy.readP99Ms,
    },
    {
      name: 'Write pause during a graceful leader stop',
      measured: `median ${integer(percentile(raw.writePausesMs, 50))} ms, maximum ${integer(pauseMs)} ms`,
      target: `under ${WRITE_PAUSE_MS_MAX} ms`,
      met: pauseMs < WRITE_PAUSE_MS_MAX,
    },
  ];
}
