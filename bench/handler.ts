// The request handler in each peer's process or worker, which runs a workload or finishes up.

import type { LongResult, Mode, Sizes } from '../src/labs/benchmarks/results.ts';
import { type LongOptions, longRun, type Probe } from './long.ts';
import type { Peer } from './peer.ts';
import { type Outcome, Runner } from './runner.ts';

export interface PeerRequest {
  /** A workload, `verify` or `finish`. */
  readonly name: string;
  /** Must stay the same until `finish`. */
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
  const run = async ({ name, sizes, long }: PeerRequest): Promise<PeerResponse> => {
    if (long) return { long: await longRun(peer, long, probe) };
    runner ??= new Runner(peer, sizes);
    if (name === 'verify') return runner.verify().then(() => ({}));
    if (name === 'finish') {
      await runner.finish();
      runner = undefined;
      return {};
    }
    return { ...(await runner.run(name)), settings: peer.settings, facts: peer.facts?.() };
  };
  return (request) =>
    run(request).catch(async (error) => {
      // The next workload starts with a new store. Closing fails if this one never opened.
      runner = undefined;
      await peer.close().catch(() => {});
      return { error: String(error), settings: peer.settings };
    });
}
