// The input of the zoomed views, and the places that they can show.
//
// The views read the simulated nodes and disks directly. To leave the run unchanged, they use only
// the disks' inspection methods and in-memory structures. They never call `Store.get` or open a
// file, because that would fill caches, count calls and trigger injected faults.

import type { Recorded } from '../../../kit/engine.ts';
import type { DatabaseState, TransactionName } from '../../../systems/database/state.ts';
import type { DatabaseWorld, DatabaseWorldEvent } from '../../../systems/database/world.ts';

/** A run whose world is stopped at the displayed instant. */
export interface Instant {
  readonly world: DatabaseWorld;
  readonly state: DatabaseState;
  /** The most recent events. */
  readonly entries: readonly Recorded<DatabaseWorldEvent>[];
}

/** A byte on a server's disk. */
export interface FilePlace {
  readonly file: string;
  readonly offset: number;
}

/** The levels below the cluster that are open, from the outermost to the innermost. */
export interface ZoomPath {
  readonly transaction?: TransactionName | undefined;
  readonly node?: number | undefined;
  readonly place?: FilePlace | undefined;
}
