// Runs each workload in interleaved rounds, in which every peer runs once.
//
// Interleaving makes a temporary slowdown of the machine affect all peers alike, and the order of
// the peers rotates each round. Every peer runs the same number of rounds. The result is the median,
// and the JSON output keeps every round.

import { median } from '../src/labs/benchmarks/compare.ts';
import type {
  Mode,
  PeerResult,
  Sizes,
  SuiteResult,
  WorkloadResult,
} from '../src/labs/benchmarks/results.ts';
import type { PeerRequest, PeerResponse } from './handler.ts';
import type { Plan, Workload } from './workloads.ts';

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
  const planHost = { ...host, peers };
  const result: SuiteResult = { suite, sizes, settings: {}, workloads: [] };
  for (const workload of plan.workloads) {
    const begin = (round: number, peer: string) =>
      onStep({ suite, sizes, workload: workload.name, round, peer });
    const count = plan.rounds?.[workload.name] ?? rounds;
    const measured = await measureOne(planHost, workload, sizes, count, result.settings, begin);
    result.workloads.push(measured);
  }
  for (const peer of peers) check(peer, 'finish', await host.call(peer, { name: 'finish', sizes }));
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
  for (let round = 0; round < (unit === SINGLE_ROUND ? 1 : rounds); round++) {
    for (const peer of rotated(host.peers, round)) {
      if (measured.skipped?.[peer]) continue;
      begin(round, peer);
      const response = check(peer, name, await host.call(peer, { name, sizes }));
      if (response.skipped) {
        measured.skipped = { ...measured.skipped, [peer]: response.skipped };
        continue;
      }
      measured.peers[peer] = withRound(measured.peers[peer], response);
      settings[peer] = settingsOf(response);
    }
  }
  return measured;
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

function check(peer: string, workload: string, response: PeerResponse): PeerResponse {
  if (response.error !== undefined)
    throw new Error(`${peer} failed at ${workload}: ${response.error}`);
  return response;
}

/** Rounds to four significant digits, which exceeds the measurement's accuracy. */
const rounded = (value: number) => Number(value.toPrecision(4));

const rotated = <T>(items: readonly T[], by: number): T[] =>
  items.map((_, i) => items[(i + by) % items.length] as T);
