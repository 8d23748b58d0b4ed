// The trace events of the hash table. See events.ts for the conventions.

/** A hash table event. Buckets are identified by index. */
export type HashEvent =
  /** A key was hashed to one of `buckets` buckets. */
  | {
      readonly type: 'hash.pick';
      readonly key: Uint8Array;
      readonly hash: number;
      readonly bucket: number;
      readonly buckets: number;
    }
  /** A lookup examined the entry at `position` in a chain. `key` is that entry's key. */
  | {
      readonly type: 'hash.probe';
      readonly bucket: number;
      readonly position: number;
      readonly key: Uint8Array;
      readonly found: boolean;
    }
  | {
      readonly type: 'hash.put';
      readonly bucket: number;
      readonly key: Uint8Array;
      readonly value: Uint8Array;
      readonly isNew: boolean;
    }
  | {
      readonly type: 'hash.get';
      readonly bucket: number;
      readonly key: Uint8Array;
      readonly value: Uint8Array | undefined;
    }
  | {
      readonly type: 'hash.delete';
      readonly bucket: number;
      readonly key: Uint8Array;
      readonly found: boolean;
    }
  /** The table is growing to `to` buckets. A `hash.move` follows for each entry. */
  | {
      readonly type: 'hash.grow';
      readonly from: number;
      readonly to: number;
      readonly entries: number;
    }
  /** An entry was placed in the grown table, possibly in the same bucket. */
  | {
      readonly type: 'hash.move';
      readonly key: Uint8Array;
      readonly from: number;
      readonly to: number;
    }
  /** An iteration visited a bucket. */
  | { readonly type: 'hash.visit'; readonly bucket: number; readonly entries: number };
