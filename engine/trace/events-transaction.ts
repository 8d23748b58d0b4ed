// The trace events of transaction validation and commit.

export type TransactionEvent =
  /** A key or range that the transaction read was checked for later writes. */
  | {
      readonly type: 'transaction.check';
      readonly start: Uint8Array;
      /** The exclusive end of the range: 'alone' for a single key, or undefined if unbounded. */
      readonly end: Uint8Array | 'alone' | undefined;
      /** The sequence number of the transaction's snapshot. */
      readonly since: number;
      /** A key in the range that was written after the snapshot, if any. */
      readonly changed: Uint8Array | undefined;
    }
  /** The transaction passed validation. Its writes get sequence numbers from `version` on. */
  | { readonly type: 'transaction.commit'; readonly since: number; readonly version: number }
  /** The transaction was aborted because of a conflict on `key`. */
  | { readonly type: 'transaction.conflict'; readonly since: number; readonly key: Uint8Array };
