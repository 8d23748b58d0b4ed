// The trace events of the distributed database's servers and clients (engine/distributed).

export type DatabaseEvent =
  /** The leader is dropping a failed storage server's replicas, so that the tail can be trimmed. */
  | { readonly type: 'coordinator.evict'; readonly node: number; readonly ranges: number }
  /** The leader's wall clock has jumped forward, or has fallen behind cluster time. */
  | {
      readonly type: 'coordinator.clock';
      readonly change: 'jumped forward' | 'behind';
      readonly byMs: number;
    }
  /** A coordinator applied a log entry. */
  | {
      readonly type: 'coordinator.apply';
      readonly version: number;
      /** The type of the record. */
      readonly record: string;
      /** `stale` means that the client has since sent a newer request. */
      readonly outcome: string;
      /** A running hash of all applied records and their results. */
      readonly stateHash: number;
      /** The writes of a commit, as storage servers receive them. */
      readonly writes:
        | { readonly batch: Uint8Array; readonly openEnded: readonly number[] }
        | undefined;
      /** Set if the values are on log servers. Only a simulation then fills in `writes`. */
      readonly stored?: {
        readonly batch: string;
        readonly timeMs: number;
        readonly skipped: readonly number[];
        readonly isLogged?: boolean;
      };
    }
  /** A commit proxy sent the values of a batch to its log servers. */
  | {
      readonly type: 'proxy.store';
      readonly batch: string;
      readonly logServers: readonly number[];
      readonly contents: Uint8Array;
    }
  /** A storage server cannot continue, because no log server has supplied the values of `version`. */
  | {
      readonly type: 'storage.blocked';
      readonly version: number;
      readonly logServers: readonly number[];
    }
  /** A storage server started, with the log applied up to `version`. */
  | { readonly type: 'storage.start'; readonly server: number; readonly version: number }
  | {
      readonly type: 'storage.apply';
      readonly after: number;
      readonly upTo: number;
      /** The number of versions in the range that were addressed to this server. */
      readonly versions: number;
    }
  /** A storage server served a read at `version`. */
  | {
      readonly type: 'storage.read';
      readonly version: number;
      readonly timeMs: number;
      readonly start: Uint8Array;
      readonly end: Uint8Array | undefined;
      readonly reverse: boolean;
      readonly limit: number;
      readonly more: boolean;
      /** The result, encoded as a batch of puts. */
      readonly entries: Uint8Array;
    }
  /** A storage server fell behind the trimmed log, and starts over with no data. */
  | { readonly type: 'storage.trimmed'; readonly version: number }
  /** A storage server has found its store damaged. `reason` is written for the operator. */
  | { readonly type: 'storage.corrupt'; readonly reason: string }
  /**
   * A damaged store is being replaced. `blocked`: no undamaged peer has some of its ranges.
   * `started`: the server is copying them into a new store. `finished`: the damaged one is deleted.
   */
  | { readonly type: 'storage.rebuild'; readonly stage: 'blocked' | 'started' | 'finished' }
  /** An operator requested a change to the range map; see engine/distributed/client/admin.ts. */
  | { readonly type: 'database.change'; readonly change: string; readonly outcome: string }
  /** The result of a request from outside the simulation. Undefined if there was no response. */
  | { readonly type: 'database.answer'; readonly id: number; readonly answer: unknown }
  /** A client started to watch for a key to differ from the value `seen` at `version`. */
  | {
      readonly type: 'watch.begin';
      readonly id: number;
      readonly key: Uint8Array;
      readonly seen: Uint8Array | undefined;
      readonly version: number;
    }
  /** The client was notified of the change. */
  | { readonly type: 'watch.end'; readonly id: number }
  /** A client finished reading all data at `version`, or failed to. */
  | {
      readonly type: 'backup.end';
      readonly id: number;
      readonly version: number;
      readonly outcome: 'ok' | 'too old' | 'no answer';
      /** The total balance of all accounts. */
      readonly sum: number;
    }
  /** A client started an attempt of a transaction. */
  | { readonly type: 'transaction.begin'; readonly id: number; readonly call: string }
  /** The attempt obtained its read version. */
  | { readonly type: 'transaction.version'; readonly id: number; readonly version: number }
  /** The attempt ended. If `unknown`, it may have committed, or may still do so. */
  | {
      readonly type: 'transaction.end';
      readonly id: number;
      readonly call: string;
      readonly outcome: 'committed' | 'conflict' | 'unknown' | 'failed';
      /** The attempt's position in the log, or 0 if it has none. */
      readonly version: number;
      /** The transaction's return value, or the reason that it failed. */
      readonly value: string;
      /** Its reads and writes, as `Step`s of engine/check/transaction-history.ts. */
      readonly steps: readonly object[];
    };
