// What the servers of the distributed database say of themselves. Types are emitted by
// engine/distributed.

export type DatabaseEvent =
  /** The leader is dropping a failed storage server's replicas, so that the tail can be trimmed. */
  | { readonly type: 'coordinator.evict'; readonly node: number; readonly ranges: number }
  /** The leader's wall clock has jumped forward, or has fallen behind cluster time. */
  | {
      readonly type: 'coordinator.clock';
      readonly change: 'jumped forward' | 'behind';
      readonly byMs: number;
    }
  /** A coordinator has applied an entry of its log: this is what became of it. */
  | {
      readonly type: 'coordinator.apply';
      readonly version: number;
      /** What kind of record it was. */
      readonly record: string;
      /** `stale`: nobody waits for it any more. */
      readonly outcome: string;
      /** Stands for all records so far, and for what each was answered. */
      readonly stateHash: number;
      /** What a commit has written, as storage servers get it. */
      readonly writes:
        | { readonly batch: Uint8Array; readonly openEnded: readonly number[] }
        | undefined;
    }
  /** A storage server is up, and has followed the log that far. */
  | { readonly type: 'storage.start'; readonly server: number; readonly version: number }
  | {
      readonly type: 'storage.apply';
      readonly after: number;
      readonly upTo: number;
      /** So many of them were for it. */
      readonly versions: number;
    }
  /** It has answered a read as of a version. */
  | {
      readonly type: 'storage.read';
      readonly version: number;
      readonly timeMs: number;
      readonly start: Uint8Array;
      readonly end: Uint8Array | undefined;
      readonly reverse: boolean;
      readonly limit: number;
      readonly more: boolean;
      /** A batch of puts. */
      readonly entries: Uint8Array;
    }
  /** It was away for so long that it begins again with nothing. */
  | { readonly type: 'storage.trimmed'; readonly version: number }
  /** A storage server has found its store damaged. `reason` is written for the operator. */
  | { readonly type: 'storage.corrupt'; readonly reason: string }
  /**
   * A damaged store is being replaced. `blocked`: no undamaged peer has some of its ranges.
   * `started`: the server is copying them into a new store. `finished`: the damaged one is deleted.
   */
  | { readonly type: 'storage.rebuild'; readonly stage: 'blocked' | 'started' | 'finished' }
  /** An operator has asked for another map; see engine/distributed/client/admin.ts. */
  | { readonly type: 'database.change'; readonly change: string; readonly outcome: string }
  /** A program outside of the simulation has its answer; undefined: nobody could give one. */
  | { readonly type: 'database.answer'; readonly id: number; readonly answer: unknown }
  /** A client waits until a key holds something else than what it has `seen` as of a version. */
  | {
      readonly type: 'watch.begin';
      readonly id: number;
      readonly key: Uint8Array;
      readonly seen: Uint8Array | undefined;
      readonly version: number;
    }
  /** It was told that it does. */
  | { readonly type: 'watch.end'; readonly id: number }
  /** A client has read all there is as of a version, or had to give up. */
  | {
      readonly type: 'backup.end';
      readonly id: number;
      readonly version: number;
      readonly outcome: 'ok' | 'too old' | 'no answer';
      /** Of the money in all accounts. */
      readonly sum: number;
    }
  /** A client tries a transaction. */
  | { readonly type: 'transaction.begin'; readonly id: number; readonly call: string }
  /** It reads as of this version. */
  | { readonly type: 'transaction.version'; readonly id: number; readonly version: number }
  /** That try has ended. `unknown`: it may have been committed, or may yet. */
  | {
      readonly type: 'transaction.end';
      readonly id: number;
      readonly call: string;
      readonly outcome: 'committed' | 'conflict' | 'unknown' | 'failed';
      /** Where it stands in the log; 0 if it doesn't. */
      readonly version: number;
      /** What its program gave back, or why it failed. */
      readonly value: string;
      /** What it read and wrote: `Step`s of engine/check/transaction-history.ts. */
      readonly steps: readonly object[];
    };
