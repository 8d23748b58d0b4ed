// Keeps the counter operators (lsm/operators.ts) away from a cluster that has a server of version
// 0.7.0 or earlier, which would stop at such a merge.
//
// The roster records which servers have the operators, so a server that is down is no obstacle. Until
// all of them do, `add` and the bitwise operations are written without their check, which gives the
// same result for a counter. `min` and `max` are refused, because they would ignore the sign.

import { FerrisError } from '../../base/errors.ts';
import { entriesOf, type Roster } from '../../distributed/identity/roster.ts';
import { walkBatch } from '../../lsm/batch.ts';
import { KIND_MERGE } from '../../lsm/entry.ts';
import { OPERATORS, rawOperatorOf } from '../../lsm/operators.ts';
import { sleep } from '../scheduling.ts';

/** A leader records its servers just after its election. A client waits this long for it, once. */
const ROSTER_WAIT_MS = 2000;
const POLL_MS = 10;

export class OlderServers {
  readonly #roster: () => Roster | undefined;
  #waited: Promise<void> | undefined;

  constructor(roster: () => Roster | undefined) {
    this.#roster = roster;
  }

  get mayExist(): boolean {
    return this.#nodes?.length !== 0;
  }

  /**
   * Rewrites the merges of a batch in place, if a server requires it.
   * @param findLeader resolves once the cluster has a leader
   * @throws FERRIS_UNSUPPORTED
   */
  async adapt(writes: Uint8Array, findLeader: () => Promise<unknown>): Promise<void> {
    const offsets: number[] = [];
    walkBatch(writes, (kind, _keyAt, _keyEnd, at) => {
      if (kind === KIND_MERGE && (writes[at] as number) >= OPERATORS.add64) offsets.push(at);
    });
    if (offsets.length === 0) return;
    if (this.#waited === undefined) await findLeader();
    this.#waited ??= this.#waitForRoster();
    await this.#waited;
    if (!this.mayExist) return;
    for (const at of offsets) {
      writes[at] = rawOperatorOf(writes[at] as number);
      if (writes[at] !== OPERATORS.min && writes[at] !== OPERATORS.max) continue;
      // A leader of version 0.7.0 records no upgrade, so a listed node may already be upgraded.
      const message = `min and max need every server to run version 0.8.0 or later, which the leader has not recorded for node ${this.#nodes?.join(', ') ?? 1}; finish the upgrade, or pass { unsigned: true }`;
      throw new FerrisError('FERRIS_UNSUPPORTED', message);
    }
  }

  async #waitForRoster(): Promise<void> {
    for (let ms = 0; this.mayExist && ms < ROSTER_WAIT_MS; ms += POLL_MS) await sleep(POLL_MS);
  }

  /** The older servers, or undefined if there is no roster. */
  get #nodes(): number[] | undefined {
    const members = this.#roster()?.members;
    const older = members && entriesOf(members).filter(([, m]) => !m.hasCounters && !m.hasLeft);
    return older?.map(([node]) => node);
  }
}
