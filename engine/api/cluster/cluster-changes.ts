// The change log of a cluster as promises. The protocol is in distributed/client/changes.ts.

import { FerrisError } from '../../base/errors.ts';
import type { LogResult } from '../../distributed/client/changes.ts';
import {
  type ChangeLogStatus,
  type ChangePage,
  notRetained,
  type Position,
  positionExpired,
  positionUnknown,
  type Retention,
} from '../../lsm/change-log.ts';
import { type ClusterClient, closed, noLeader, readFailed } from './cluster-client.ts';
import type { ClusterReadPoint } from './cluster-reads.ts';

export class ClusterChanges {
  readonly #client: ClusterClient;
  readonly #assertOpen: () => void;
  readonly #reads = new Set<AbortController>();

  constructor(client: ClusterClient, assertOpen: () => void) {
    this.#client = client;
    this.#assertOpen = assertOpen;
  }

  /** @throws FERRIS_UNSUPPORTED if a server is down; FERRIS_NO_QUORUM */
  async retain(retention: Retention | undefined): Promise<void> {
    this.#assertOpen();
    const call = { admin: 'retain', retention } as const;
    const result = await this.#client.request({ type: 'administer', call });
    if (typeof result === 'object')
      throw new FerrisError('FERRIS_UNSUPPORTED', `cannot retain changes: ${result.rejected}`);
    if (result !== 'done') throw noLeader();
  }

  async status(): Promise<ChangeLogStatus | undefined> {
    this.#assertOpen();
    const status = ifRetained(await this.#client.request({ type: 'change log' }));
    if (status === undefined) return undefined;
    const { retention, oldest, newest, bytes } = status;
    return { retention, oldest, newest, bytes };
  }

  /** Returns undefined if changes were not retained at the version. */
  async positionAt({ version, timeMs, hold }: ClusterReadPoint): Promise<Position | undefined> {
    const request = { type: 'position', readPoint: { version, timeMs }, hold } as const;
    return ifRetained(await this.#client.request(request), hold)?.position;
  }

  async read(after: Position, waitMs: number): Promise<ChangePage> {
    this.#assertOpen();
    const ended = new AbortController();
    this.#reads.add(ended);
    const result = await this.#client
      .request({ type: 'changes', after, waitMs }, ended.signal)
      .finally(() => this.#reads.delete(ended));
    if (result.outcome === 'expired') throw positionExpired(result.oldest);
    if (result.outcome === 'unknown position') throw positionUnknown(after);
    const page = ifRetained(result);
    if (page === undefined) throw notRetained();
    return { commits: page.commits, more: page.more };
  }

  /** Rejects the reads in flight, which may be waiting for a commit. */
  close(): void {
    for (const ended of this.#reads) ended.abort(closed());
  }
}

function ifRetained<T>(result: LogResult<T>, hold?: number): T | undefined {
  if (result.outcome === 'ok') return result;
  if (result.outcome === 'not retained') return undefined;
  throw readFailed(result, hold);
}
