// The trace events of SQL statements in a simulation (engine/sql/sim/client.ts).
//
//     sql.begin   transaction.begin   sql.request   sql.response   ...   transaction.end   sql.result
//
// `id` identifies the statement, and `transaction` is the ID of the `transaction.*` events of the
// attempt. A statement has several attempts if it is retried, reserves IDs or builds an index.

/** The table or index that a key belongs to. */
interface Source {
  readonly kind: 'schema' | 'table' | 'index' | 'ids' | 'statistics';
  readonly table: string;
  readonly index?: string | undefined;
}

/** A request of the executor, as defined in engine/sql/requests.ts. */
type Request =
  | { readonly kind: 'get'; readonly source: Source; readonly keys: readonly Uint8Array[] }
  | {
      readonly kind: 'scan';
      readonly source: Source;
      readonly start: Uint8Array;
      readonly end: Uint8Array;
      readonly reverse: boolean;
      readonly limit: number;
    }
  | {
      readonly kind: 'write';
      readonly writes: readonly ({ readonly source: Source } & (
        | { readonly kind: 'put'; readonly key: Uint8Array; readonly value: Uint8Array }
        | { readonly kind: 'delete'; readonly key: Uint8Array }
        | { readonly kind: 'deleteRange'; readonly start: Uint8Array; readonly end: Uint8Array }
      ))[];
    };

export type SqlEvent =
  /** A connection started a statement. */
  | {
      readonly type: 'sql.begin';
      readonly id: number;
      readonly connection: string;
      readonly text: string;
    }
  /** The executor started a read, or added its writes to the transaction. */
  | {
      readonly type: 'sql.request';
      readonly id: number;
      readonly transaction: number;
      readonly request: Request;
    }
  /** The statement's latest read completed. */
  | {
      readonly type: 'sql.response';
      readonly id: number;
      readonly transaction: number;
      /** The keys that exist, in the order in which they were read. */
      readonly found: readonly Uint8Array[];
      /** The total size of those keys and their values. */
      readonly bytes: number;
    }
  /** The statement ended. Outside BEGIN and COMMIT, its transaction has ended too. */
  | {
      readonly type: 'sql.result';
      readonly id: number;
      readonly connection: string;
      readonly columns: readonly string[];
      readonly rows: readonly (readonly (null | bigint | number | string | Uint8Array)[])[];
      readonly changes: number;
      /** The `PlanNode` of an EXPLAIN. */
      readonly plan: object | undefined;
      /** Set if the statement failed. `key` is the key on which a COMMIT conflicted. */
      readonly error:
        | {
            readonly code: string;
            readonly message: string;
            readonly position: { offset: number; line: number; column: number } | undefined;
            readonly key: Uint8Array | undefined;
          }
        | undefined;
      /** Whether the connection is now between BEGIN and COMMIT. */
      readonly inTransaction: boolean;
    };
