// Runs each workload in interleaved rounds, in which every peer runs once.
//
// Interleaving makes a temporary slowdown of the machine affect all peers alike, and the order of
// the peers rotates each round. Every peer runs the same number of rounds. The result is the median,
// and the JSON output keeps every round. A peer that fails loses only its result for that workload.

import { median } from '../src/labs/benchmarks/compare.ts';
import type {
  Mode,
  PeerResult,
  Sizes,
  SuiteResult,
  WorkloadResult,
} from '../src/labs/benchmarks/results.ts';
import type { PeerRequest, PeerResponse } from './handler.ts';
import type { Plan } from './workloads.ts';

/** The environment in which a suite's peers run: a page, workers or child processes. */
export interface Host {
  readonly peers: string[];
  readonly versions: Record<string, string>;
  call(peer: string, request: PeerRequest): Promise<PeerResponse>;
  close(): Promise<void>;
}

/** Results in this unit do not depend on machine speed, so they are measured once. */
const SINGLE_ROUND = 'bytes/byte';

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
  rounds: number,
  onStep: (step: Step) => void,
): Promise<SuiteResult> {
  const { suite, sizes } = plan;
  const peers = host.peers.filter((peer) => !plan.omittedPeers?.includes(peer));
  const result: SuiteResult = { suite, sizes, settings: {}, workloads: [] };
  for (const workload of plan.workloads) {
    const { name, doc, unit } = workload;
    const row: WorkloadResult = { name, doc, unit, peers: {} };
    result.workloads.push(row);
    const remaining = (peer: string) => !row.skipped?.[peer] && !row.failed?.[peer];
    const count = unit === SINGLE_ROUND ? 1 : (plan.rounds?.[name] ?? rounds);
    for (let round = 0; round < count; round++) {
      for (const peer of rotated(peers, round).filter(remaining)) {
        onStep({ suite, sizes, workload: name, round, peer });
        const response = await host.call(peer, { name, sizes });
        addResponse(row, peer, response);
        if (!response.skipped) result.settings[peer] ??= settingsOf(response);
      }
    }
    for (const step of workload === plan.workloads.at(-1) ? ['verify', 'finish'] : ['verify']) {
      for (const peer of peers) {
        const { error } = await host.call(peer, { name: step, sizes });
        if (error !== undefined) addResponse(row, peer, { error });
      }
    }
  }
  return result;
}

function addResponse(row: WorkloadResult, peer: string, response: PeerResponse): void {
  const { error, skipped } = response;
  if (error !== undefined) {
    row.failed = { [peer]: error, ...row.failed };
    delete row.peers[peer];
  } else if (skipped) row.skipped = { ...row.skipped, [peer]: skipped };
  else row.peers[peer] = withRound(row.peers[peer], response);
}

function withRound(before: PeerResult | undefined, response: PeerResponse): PeerResult {
  const rounds = [...(before?.rounds ?? []), rounded(response.value ?? 0)];
  return {
    value: rounded(median(rounds)),
    rounds,
    ops: response.ops ?? 0,
    ...((response.timedOut || before?.timedOut) && { timedOut: true as const }),
    ...(response.cores && { cores: rounded(response.cores) }),
    ...(response.latencies && { latencies: response.latencies }),
  };
}

function settingsOf({ settings, facts }: PeerResponse) {
  return { ...(settings as Record<Mode, string>), ...(facts && { facts }) };
}

/** Rounds to four significant digits, which exceeds the measurement's accuracy. */
const rounded = (value: number) => Number(value.toPrecision(4));

const rotated = <T>(items: readonly T[], by: number): T[] =>
  items.map((_, i) => items[(i + by) % items.length] as T);
