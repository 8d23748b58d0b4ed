// A table-driven codec for fixed-size objects. All messages and records of two-phase commit have a
// fixed size, so a kind number and a field layout describe each type completely.
//
//    const TABLES = { vote: { kind: 65, body: layout('vote', { transaction, yes }) } };
//    type Message = ObjectOf<typeof TABLES>;        { type: 'vote', transaction: 7, yes: 1 }

import { isFerrisError } from '../../base/errors.ts';
import { type Field, type Layout, viewOf } from '../../base/layout.ts';

/** The kind number and field layout of one type. */
export interface Table {
  readonly kind: number;
  readonly body: Layout<Readonly<Record<string, Field<number>>>>;
}
export type Tables = Readonly<Record<string, Table>>;

/** The union of the objects that a set of tables can encode. */
export type ObjectOf<T extends Tables> = {
  [K in keyof T]: { readonly type: K } & Readonly<ReturnType<T[K]['body']['read']>>;
}[keyof T];

/** Encodes the fields of an object. */
export function bodyOf({ body }: Table, fields: Readonly<Record<string, unknown>>): Uint8Array {
  const bytes = new Uint8Array(body.size);
  body.write(viewOf(bytes), 0, fields as Record<string, number>);
  return bytes;
}

/** Decodes the object that fills `bytes` from `offset` on. Returns undefined if it is malformed. */
export function readAs<T extends Tables>(
  tables: T,
  kind: number,
  bytes: Uint8Array,
  offset: number,
): ObjectOf<T> | undefined {
  const [type, table] = find(tables, kind) ?? [];
  if (table === undefined || bytes.length !== offset + table.body.size) return undefined;
  try {
    return { type, ...table.body.read(viewOf(bytes), offset) } as ObjectOf<T>;
  } catch (error) {
    if (isFerrisError(error, 'FERRIS_CORRUPTION')) return undefined;
    throw error;
  }
}

function find(tables: Tables, kind: number): [string, Table] | undefined {
  return Object.entries(tables).find(([, table]) => table.kind === kind);
}
