// Declarations of messages. One declaration provides the encoder, the decoder, the TypeScript type
// and the labels that figures show for the bytes.
//
//     const BODIES = {
//       vote: body(3, { term: u64('the term of the sender'), granted: flag('1: yes') }),
//       fetch: body(4, { keys: list(bytes) }, label('keys', 'key', 'the keys to fetch')),
//     };
//     type Message = MessagesOf<typeof BODIES>;      { type: 'vote', term: 7, granted: true }
//
// 1. Fields are encoded in the order of their declaration, without tags or padding. A decoder
//    rejects extra bytes, so a released message cannot gain a field: declare a new kind instead.
// 2. The fixed part of a body ends where its first variable-length data begins. Figures label each
//    number in the fixed part, and the last argument of `body` labels the rest.
// 3. An irregular encoding implements `Field` directly.

import { FerrisError } from '../base/errors.ts';
import type { Layout, Field as LayoutField, Span, SpanKind } from '../base/layout.ts';
import * as fixed from '../base/layout.ts';
import { type ByteReader, type ByteWriter, readMany } from './byte-cursor.ts';

/** The encoding of a value. */
export interface Field<T> {
  /** The numbers that start the encoding, such as a count, if figures should label them. */
  readonly head?: Head;
  write(writer: ByteWriter, value: T): void;
  /** @throws FERRIS_CORRUPTION */
  read(reader: ByteReader): T;
}

/** A field that is encoded as one number. It can also be part of a `layout`. */
export interface Scalar<T> extends Field<T>, LayoutField<number> {}

/** A field for each property of `T`. */
export type Fields<T> = { readonly [K in keyof T]: Field<T[K]> };

type Head = Readonly<Record<string, LayoutField<number>>>;

/** Labels the bytes from `offset` to the end. */
export type DescribeRest = (bytes: Uint8Array, offset: number) => Span[];

/** The encoding of one type of message, whose properties other than `type` are `T`. */
export interface Body<T = object> {
  /** The number that identifies the type. Numbers are never reused. */
  readonly kind: number;
  readonly fixed: Layout<Head>;
  readonly describeRest: DescribeRest | undefined;
  write(writer: ByteWriter, message: T): void;
  /** Decodes a message, including its `type`. @throws FERRIS_CORRUPTION */
  read(reader: ByteReader, type: string): T;
}

/** The union of the messages that a table of bodies declares. */
export type MessagesOf<B> = {
  [K in keyof B]: B[K] extends Body<infer T> ? { readonly type: K } & Readonly<T> : never;
}[keyof B];

/** The type of the values that a field encodes. */
export type ValueOf<F> = F extends Field<infer T> ? T : never;

/** Declares a message. A body with variable-length data needs `describeRest`. */
export function body<T extends object>(
  kind: number,
  fields: Fields<T>,
  describeRest?: DescribeRest,
): Body<T> {
  const properties = propertiesOf(fields);
  return {
    kind,
    fixed: fixedPartOf(fields),
    describeRest,
    write: (writer, message) => writeProperties(writer, properties, message),
    read: (reader, type) => readProperties(reader, properties, { type }) as T,
  };
}

/** Labels all of a body's variable-length data as one span. */
export function label(name: string, kind: SpanKind, doc: string): DescribeRest {
  return ({ length }, offset) => [{ name, kind, offset, size: length - offset, doc }];
}

export const u8 = (doc = '', kind?: SpanKind): Scalar<number> => ({
  ...fixed.u8(doc, kind),
  write: (writer, value) => writer.u8(value),
  read: (reader) => reader.u8(),
});

export const u16 = (doc = '', kind?: SpanKind): Scalar<number> => ({
  ...fixed.u16(doc, kind),
  write: (writer, value) => writer.u16(value),
  read: (reader) => reader.u16(),
});

export const u32 = (doc = '', kind?: SpanKind): Scalar<number> => ({
  ...fixed.u32(doc, kind),
  write: (writer, value) => writer.u32(value),
  read: (reader) => reader.u32(),
});

export const u64 = (doc = '', kind?: SpanKind): Scalar<number> => ({
  ...fixed.u64(doc, kind),
  write: (writer, value) => writer.u64(value),
  read: (reader) => reader.u64(),
});

/** A safe integer in groups of seven bits, lowest first. The high bit marks a following group. */
export const varint: Field<number> = {
  write(writer, value) {
    let rest = value;
    for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) writer.u8((rest % 0x80) | 0x80);
    writer.u8(rest);
  },
  read(reader) {
    let value = 0;
    for (let scale = 1; scale <= Number.MAX_SAFE_INTEGER; scale *= 0x80) {
      const byte = reader.u8();
      value += (byte & 0x7f) * scale;
      if (byte < 0x80 && value <= Number.MAX_SAFE_INTEGER) return value;
    }
    throw new FerrisError('FERRIS_CORRUPTION', 'malformed data: an integer exceeds 2^53 - 1');
  },
};

/** One byte, which is 1 for true. */
export const flag = (doc = ''): Scalar<boolean> => ({
  ...fixed.u8(doc, 'type'),
  write: (writer, value) => writer.u8(value ? 1 : 0),
  read: (reader) => reader.u8() === 1,
});

/** One byte, which is the value's position in `values`, starting at 1. */
export const oneOf = <const T extends string>(values: readonly T[]): Scalar<T> => ({
  ...fixed.u8(values.map((value, i) => `${i + 1} ${value}`).join(', '), 'type'),
  write: (writer, value) => writer.u8(values.indexOf(value) + 1),
  read: (reader) => valueAt(values, reader.u8() - 1),
});

/** @throws FERRIS_CORRUPTION if a decoded index is out of range */
export function valueAt<T extends string>(values: readonly T[], index: number): T {
  const value = values[index];
  if (value !== undefined) return value;
  throw new FerrisError(
    'FERRIS_CORRUPTION',
    `malformed data: expected one of: ${values.join(', ')}`,
  );
}

/** A u32 length and that many bytes. The decoded value is a view of the input. */
export const bytes: Field<Uint8Array> = {
  write(writer, value) {
    writer.u32(value.length);
    writer.raw(value);
  },
  read: (reader) => reader.raw(reader.u32()),
};

/** Like `bytes`, with a varint as the length. */
export const shortBytes: Field<Uint8Array> = {
  write(writer, value) {
    varint.write(writer, value.length);
    if (value.length > 0) writer.raw(value);
  },
  read: (reader) => reader.raw(varint.read(reader)),
};

/** All bytes up to the end of the message. The decoded value is a view of the input. */
export const remainingBytes: Field<Uint8Array> = {
  write: (writer, value) => writer.raw(value),
  read: (reader) => reader.rest(),
};

/** A byte that is 0 for undefined, and otherwise precedes the value. */
export const optional = <T>(field: Field<T>): Field<T | undefined> => ({
  write(writer, value) {
    writer.u8(value === undefined ? 0 : 1);
    if (value !== undefined) field.write(writer, value);
  },
  read: (reader) => (reader.u8() === 0 ? undefined : field.read(reader)),
});

/**
 * A flag that ends a message, and takes no space while it is false. Spread the result into the
 * fields of a body.
 */
export const trailingFlag = <K extends string>(name: K): Fields<{ [_ in K]?: boolean }> =>
  group<{ [_ in K]?: boolean }>(name, {
    write: (writer, message) => message[name] && writer.u8(1),
    read: (reader) => (reader.left > 0 && reader.u8() === 1 ? { [name]: true } : {}) as never,
  });

/** A count and that many items. */
export const list = <T>(
  item: Field<T>,
  count: Scalar<number> | Field<number> = u32(),
): Field<readonly T[]> => ({
  head: 'size' in count ? { count } : {},
  write(writer, values) {
    count.write(writer, values.length);
    for (const value of values) item.write(writer, value);
  },
  read: (reader) => readMany(reader, count.read(reader), item.read),
});

/** Items up to the end of the message, without a count. */
export const remainingList = <T>(item: Field<T>): Field<readonly T[]> => ({
  write(writer, values) {
    for (const value of values) item.write(writer, value);
  },
  read(reader) {
    const values: T[] = [];
    while (reader.left > 0) values.push(item.read(reader));
    return values;
  },
});

/** A key and its value, as in the entries of a `Map`. */
export const pair = <K, V>(key: Field<K>, value: Field<V>): Field<readonly [K, V]> => ({
  write(writer, entry) {
    key.write(writer, entry[0]);
    value.write(writer, entry[1]);
  },
  read: (reader) => [key.read(reader), value.read(reader)],
});

/** A nested object. */
export function struct<T extends object>(fields: Fields<T>): Field<Readonly<T>> {
  const properties = propertiesOf(fields);
  return {
    write: (writer, value) => writeProperties(writer, properties, value),
    read: (reader) => readProperties(reader, properties, {}) as T,
  };
}

/** A value that is converted to the type of `field` for encoding. */
export function converted<T, Encoded>(
  field: Field<Encoded>,
  encode: (value: T) => Encoded,
  decode: (encoded: Encoded) => T,
): Field<T> {
  return {
    write: (writer, value) => field.write(writer, encode(value)),
    read: (reader) => decode(field.read(reader)),
  };
}

/**
 * Several properties that are encoded together, such as the bits of one byte. Spread the result
 * into the fields of a body. It has a single entry, `name`, although its type lists the properties.
 */
export function group<T>(name: string, field: Field<T>): Fields<T> {
  return { [name]: { ...field, isGroup: true } } as unknown as Fields<T>;
}

type AnyFields = Readonly<Record<string, Field<unknown> | Scalar<unknown>>>;
type AnyObject = Record<string, unknown>;

interface Property extends Field<unknown> {
  readonly name: string;
  readonly isGroup: boolean;
}

/** Gives all fields the same object shape, which keeps the two loops below fast. */
function propertiesOf(fields: AnyFields): Property[] {
  return Object.entries(fields).map(([name, field]) => {
    return { name, isGroup: 'isGroup' in field, write: field.write, read: field.read };
  });
}

function writeProperties(writer: ByteWriter, properties: Property[], object: object): void {
  for (const { name, isGroup, write } of properties)
    write(writer, isGroup ? object : (object as AnyObject)[name]);
}

function readProperties(reader: ByteReader, properties: Property[], object: AnyObject): object {
  for (const { name, isGroup, read } of properties) {
    if (isGroup) Object.assign(object, read(reader));
    else object[name] = read(reader);
  }
  return object;
}

/** Returns the layout of the leading scalars and of the head of the next field. */
function fixedPartOf(fields: AnyFields): Layout<Head> {
  const scalars: Record<string, LayoutField<number>> = {};
  for (const [name, field] of Object.entries(fields)) {
    if (!('size' in field)) return fixed.layout('body', { ...scalars, ...field.head });
    scalars[name] = field;
  }
  return fixed.layout('body', scalars);
}
