// The request handler in each peer's process or worker, which runs a workload or finishes up.

import type { LongResult, Mode, Sizes } from '../src/labs/benchmarks/results.ts';
import { type LongOptions, longRun, type Probe } from './long.ts';
import type { Peer } from './peer.ts';
import { type Outcome, Runner } from './runner.ts';

export interface PeerRequest {
  /** A workload, or `finish`. */
  readonly name: string;
  readonly sizes: Sizes;
  /** Set for a long run, instead of a workload. */
  readonly long?: LongOptions;
}

export interface PeerResponse extends Partial<Outcome> {
  error?: string;
  settings?: Record<Mode, string>;
  facts?: string | undefined;
  long?: LongResult;
}

export type Handler = (request: PeerRequest) => Promise<PeerResponse>;

export function handlerFor(peer: Peer, probe: Probe): Handler {
  let runner: Runner | undefined;
  let currentSizes = '';
  const run = async ({ name, sizes, long }: PeerRequest): Promise<PeerResponse> => {
    if (long) return { long: await longRun(peer, long, probe) };
    if (name === 'finish') {
      await (runner ?? new Runner(peer, sizes)).finish();
      runner = undefined;
      return {};
    }
    const requested = JSON.stringify(sizes);
    if (!runner || requested !== currentSizes) runner = new Runner(peer, sizes);
    currentSizes = requested;
    const outcome = await runner.run(name);
    return { ...outcome, settings: peer.settings, facts: peer.facts?.() };
  };
  return (request) => run(request).catch((error) => ({ error: String(error) }));
}
