// Plain objects as bytes, by tables alone: all messages and records of two-phase commit have a
// fixed size, so a number for the type and a layout for its fields say everything.
//
//    const TABLES = { vote: { kind: 65, body: layout('vote', { transaction, yes }) } };
//    type Message = Said<typeof TABLES>;            { type: 'vote', transaction: 7, yes: 1 }

import { isFerrisError } from '../../base/errors.ts';
import { type Field, type Layout, type Span, viewOf } from '../../base/layout.ts';

/** The type of an object, its number in the bytes, and its fields. */
export interface Table {
  readonly kind: number;
  readonly body: Layout<Readonly<Record<string, Field<number>>>>;
}
export type Tables = Readonly<Record<string, Table>>;

/** Any object that these tables can write. */
export type Said<T extends Tables> = {
  [K in keyof T]: { readonly type: K } & Readonly<ReturnType<T[K]['body']['read']>>;
}[keyof T];

/** The bytes of the fields. */
export function bodyOf({ body }: Table, fields: Readonly<Record<string, unknown>>): Uint8Array {
  const bytes = new Uint8Array(body.size);
  body.write(viewOf(bytes), 0, fields as Record<string, number>);
  return bytes;
}

/** The object whose fields fill `bytes` from `offset` to the end; undefined: there is none. */
export function readAs<T extends Tables>(
  tables: T,
  kind: number,
  bytes: Uint8Array,
  offset: number,
): Said<T> | undefined {
  const [type, table] = find(tables, kind) ?? [];
  if (table === undefined || bytes.length !== offset + table.body.size) return undefined;
  try {
    return { type, ...table.body.read(viewOf(bytes), offset) } as Said<T>;
  } catch (error) {
    if (isFerrisError(error, 'FERRIS_CORRUPTION')) return undefined;
    throw error;
  }
}

/** The same bytes, named. */
export function describeAs(
  tables: Tables,
  kind: number,
  bytes: Uint8Array,
  offset: number,
): Span[] {
  const [type, table] = find(tables, kind) ?? [];
  const size = bytes.length - offset;
  if (size === 0) return [];
  if (type === undefined || table?.body.size !== size)
    return [{ name: 'body', kind: 'corrupt', offset, size, doc: 'of no known kind and size' }];
  const children = table.body.spans(viewOf(bytes), offset);
  return [{ name: type, kind: 'value', offset, size, doc: table.body.name, children }];
}

function find(tables: Tables, kind: number): [string, Table] | undefined {
  return Object.entries(tables).find(([, table]) => table.kind === kind);
}
