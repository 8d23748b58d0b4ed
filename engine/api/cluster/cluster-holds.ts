// The versions that a database handle holds for long reads. By default a cluster keeps a version
// for five seconds, which is enough for transactions (see distributed/client/held-version.ts).
//
//     snapshot, backup, export      held before the first read
//     scan                          held if it is still running after two seconds

import { EMPTY_BYTES } from '../../base/bytes.ts';
import { copySpan } from '../../distributed/client/locations.ts';
import type { ClientRequest } from '../../distributed/client/requests.ts';
import type { Moment } from '../../distributed/messages.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import { SYSTEM_CLOCK } from '../scheduling.ts';
import type { ClusterClient } from './cluster-client.ts';
import { accepted, noResponse } from './cluster-errors.ts';

/** A read version and its time. */
export interface ReadMoment extends Moment {
  /** The local clock's time when the version arrived. */
  readonly localMs: number;
  /** The ID of the hold on the version, if there is one. */
  readonly hold?: number | undefined;
}

export const ALL_KEYS: KeySpan = { start: EMPTY_BYTES, end: undefined };

/** Returns a source of hold IDs, which must be unique within one client. */
export function holdIds(): () => number {
  let last = 0;
  return () => ++last;
}

export class ClusterHolds {
  readonly #client: ClusterClient;
  readonly #held = new Set<number>();
  readonly #nextId: () => number;

  constructor(client: ClusterClient, nextId: () => number = holdIds()) {
    this.#client = client;
    this.#nextId = nextId;
  }

  /**
   * Holds the latest version for reads of `span`.
   * @throws FERRIS_NO_QUORUM
   */
  async take(span: KeySpan): Promise<ReadMoment> {
    const hold = this.#register();
    try {
      const response = await this.#client.request({ type: 'hold', hold, span: copySpan(span) });
      return { ...accepted(response, noResponse), localMs: SYSTEM_CLOCK.nowMs(), hold };
    } catch (error) {
      void this.release(hold);
      throw error;
    }
  }

  /** Holds a version that is already being read, unless it is released within two seconds. */
  later(span: KeySpan, moment: ReadMoment): ReadMoment {
    const hold = this.#register();
    const { version, timeMs } = moment;
    void this.#notify({
      type: 'hold later',
      hold,
      span: copySpan(span),
      moment: { version, timeMs },
    });
    return { ...moment, hold };
  }

  /** Does nothing if the hold is undefined or already released. */
  async release(hold: number | undefined): Promise<void> {
    if (hold !== undefined && this.#held.delete(hold))
      await this.#notify({ type: 'release', hold });
  }

  /** Resolves once the client has sent the releases. */
  async releaseAll(): Promise<void> {
    await Promise.all([...this.#held].map((hold) => this.release(hold)));
  }

  #register(): number {
    const id = this.#nextId();
    this.#held.add(id);
    return id;
  }

  /** Ignores errors, because the holds of a client that has stopped lapse by themselves. */
  async #notify(request: ClientRequest): Promise<void> {
    await this.#client.request(request).catch(() => {});
  }
}
