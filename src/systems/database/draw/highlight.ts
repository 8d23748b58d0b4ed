// The parts of the cluster map that a followed transfer highlights.

import type { TransactionName } from '../state.ts';

/** A tag that names a server's part in the transfer. */
export interface Mark {
  readonly node: number;
  readonly label: string;
  /** The accounts to highlight on this server. */
  readonly keys?: readonly string[];
}

export interface Highlight {
  /** Its client and its coins are outlined. */
  readonly transaction: TransactionName | undefined;
  /** The transfer's accounts. */
  readonly keys: readonly string[];
  readonly marks: readonly Mark[];
}
