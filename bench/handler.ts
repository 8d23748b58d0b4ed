// The request handler in each peer's process or worker, which runs a workload or finishes up.

import { type LongOptions, type LongResult, longRun } from './long.ts';
import type { Mode, Peer } from './peer.ts';
import { type Outcome, Runner } from './runner.ts';
import type { Sizes } from './workloads.ts';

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

/** Returns the memory use of this process or worker, to the extent that the runtime reports it. */
export type Probe = () => { rssBytes?: number; heapBytes?: number; buffersBytes?: number };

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
