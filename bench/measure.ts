// Runs each workload in interleaved rounds, in which every peer runs once.
//
// Interleaving makes a temporary slowdown of the machine affect all peers alike, and the order of
// the peers rotates each round. The result is the median, and the JSON output keeps every round.

import type { Answer, Request } from './answer.ts';
import { median, NO_STORE } from './compare.ts';
import type { Latencies } from './latency.ts';
import type { Mode } from './peer.ts';
import type { Plan, Sizes, Unit, Workload } from './workloads.ts';

/** The environment in which a suite's peers run: browser workers or child processes. */
export interface Host {
  readonly peers: string[];
  readonly versions: Record<string, string>;
  call(peer: string, request: Request): Promise<Answer>;
  close(): Promise<void>;
}

export interface PeerResult {
  /** In the workload's unit: the median, and every round. */
  value: number;
  rounds: number[];
  /** Operations in the last round. */
  ops: number;
  /** Set if any round hit the time limit. That round is scored on the operations it completed. */
  cut?: true;
  /** Per-transaction latencies in the last round. */
  latencies?: Latencies;
  /** Average number of busy cores in the last round, for a fill in Node.js. */
  cores?: number;
}

export interface WorkloadResult {
  name: string;
  doc: string;
  unit: Unit;
  peers: Record<string, PeerResult>;
  /** The reason that each skipped store did not run this workload. */
  skipped?: Record<string, string>;
}

export interface SuiteResult {
  suite: Plan['suite'];
  sizes: Sizes;
  settings: Record<string, Record<Mode, string> & { facts?: string }>;
  workloads: WorkloadResult[];
}

/** Results in this unit do not depend on machine speed, so they are measured once. */
const SINGLE_ROUND = 'bytes/byte';

/**
 * A peer is not rerun if it takes over SLOW_MS with checks, and is SLOW_TIMES slower than the best.
 */
const SLOW_MS = 1000;
const SLOW_TIMES = 10;

/** The next measurement, for progress output. */
export interface Step {
  readonly suite: Plan['suite'];
  readonly sizes: Sizes;
  readonly workload: string;
  readonly round: number;
  readonly peer: string;
}

export async function measure(
  host: Host,
  plan: Plan,
  roundsOf: number | ((workload: Workload) => number),
  onStep: (step: Step) => void,
): Promise<SuiteResult> {
  const { suite, sizes } = plan;
  const result: SuiteResult = { suite, sizes, settings: {}, workloads: [] };
  for (const workload of plan.workloads) {
    const begin = (round: number, peer: string) =>
      onStep({ suite, sizes, workload: workload.name, round, peer });
    const rounds = typeof roundsOf === 'number' ? roundsOf : roundsOf(workload);
    const measured = await measureOne(host, workload, sizes, rounds, result.settings, begin);
    result.workloads.push(measured);
  }
  for (const peer of host.peers)
    check(peer, 'finish', await host.call(peer, { name: 'finish', sizes }));
  return result;
}

async function measureOne(
  host: Host,
  { name, doc, unit }: Workload,
  sizes: Sizes,
  rounds: number,
  settings: SuiteResult['settings'],
  begin: (round: number, peer: string) => void,
): Promise<WorkloadResult> {
  const measured: WorkloadResult = { name, doc, unit, peers: {} };
  const tookMs: Record<string, number> = {};
  for (let round = 0; round < (unit === SINGLE_ROUND ? 1 : rounds); round++) {
    const hopeless = new Set(slowOnes(measured, tookMs));
    for (const peer of rotated(host.peers, round)) {
      if (measured.skipped?.[peer] || hopeless.has(peer)) continue;
      begin(round, peer);
      const startMs = performance.now();
      const answer = check(peer, name, await host.call(peer, { name, sizes }));
      tookMs[peer] = performance.now() - startMs;
      if (answer.skipped) {
        measured.skipped = { ...measured.skipped, [peer]: answer.skipped };
        continue;
      }
      measured.peers[peer] = withRound(measured.peers[peer], answer);
      settings[peer] = settingsOf(answer);
    }
  }
  return measured;
}

/**
 * Returns the stores that were slow and far behind. Further rounds would take long without
 * changing the outcome, so these stores keep their existing results.
 */
function slowOnes({ peers, unit }: WorkloadResult, tookMs: Record<string, number>): string[] {
  if (unit !== 'ops/s') return [];
  const stores = Object.entries(peers).filter(([peer]) => peer !== NO_STORE);
  const best = Math.max(...stores.map(([, { value }]) => value));
  return Object.keys(peers).filter(
    (peer) =>
      (tookMs[peer] as number) > SLOW_MS && (peers[peer] as PeerResult).value * SLOW_TIMES < best,
  );
}

function withRound(before: PeerResult | undefined, answer: Answer): PeerResult {
  const rounds = [...(before?.rounds ?? []), rounded(answer.value ?? 0)];
  return {
    value: rounded(median(rounds)),
    rounds,
    ops: answer.ops ?? 0,
    ...((answer.cut || before?.cut) && { cut: true as const }),
    ...(answer.cores && { cores: rounded(answer.cores) }),
    ...(answer.latencies && { latencies: answer.latencies }),
  };
}

function settingsOf({ settings, facts }: Answer) {
  return { ...(settings as Record<Mode, string>), ...(facts && { facts }) };
}

function check(peer: string, workload: string, answer: Answer): Answer {
  if (answer.error !== undefined) throw new Error(`${peer} failed at ${workload}: ${answer.error}`);
  return answer;
}

/** Rounds to four significant digits, which exceeds the measurement's accuracy. */
const rounded = (value: number) => Number(value.toPrecision(4));

const rotated = <T>(items: readonly T[], by: number): T[] =>
  items.map((_, i) => items[(i + by) % items.length] as T);
