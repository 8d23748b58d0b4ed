// Parses files according to a layout that the reader writes, with one structure per line:
//
//     .log    frame*
//     frame   checksum:4 length:4 entries:entry*length
//     entry   keyBytes:4 valueBytes:4 key:text*keyBytes value:text*valueBytes
//
// `.log` applies to files with that suffix, and `*` alone to all other files. `length:4` is a
// four-byte big-endian integer, as `DataView` writes it, and `4le` is little-endian.
// `entries:entry*length` repeats `entry` for `length` bytes, and `frame*` repeats to the end.
//
// 1. Bytes that do not match the layout are marked. No input causes an exception or an infinite
//    loop.
// 2. A length with all bits set counts as 0, because stores commonly use it to mark a deletion.

import type { Span, SpanKind } from '../../kit/engine.ts';

interface Field {
  readonly name: string;
  /** Width of an integer field in bytes, or 0 for other fields. */
  readonly bytes: number;
  readonly littleEndian: boolean;
  /** `text`, `bytes`, or the name of a structure. */
  readonly type: string;
  /** The name of the length field, a literal byte count, or '' for all remaining bytes. */
  readonly length: string;
}

export type Layout = ReadonlyMap<string, readonly Field[]>;

export type ReadLayout =
  { readonly layout: Layout } | { readonly line: number; readonly message: string };

const FIELD = /^(?:([\w-]+):)?(?:([1248])(le)?|([\w-]+)\*([\w-]*))$/;
const PLAIN: ReadonlySet<string> = new Set(['text', 'bytes']);
const SPANS_MAX = 20_000;
/** Maximum nesting depth, which stops left-recursive structures. */
const DEPTH_MAX = 12;

/** Parses a layout, or returns an error message. */
export function readLayout(text: string): ReadLayout {
  const layout = new Map<string, readonly Field[]>();
  const lines = text.split('\n').map((line) => line.replace(/#.*/, '').trim());
  for (const [index, line] of lines.entries()) {
    const [name = '', ...words] = line.split(/\s+/);
    if (name === '') continue;
    const fields = words.map(fieldOf);
    const wrong = fields.indexOf(undefined);
    const problem = (message: string) => ({ line: index + 1, message });
    if (words.length === 0) return problem(`${name} has no fields. List them after its name.`);
    if (wrong >= 0)
      return problem(
        `“${words[wrong]}” is not a valid field. Use a form such as length:4, key:text*length or frame*.`,
      );
    layout.set(name, fields as Field[]);
  }
  return unknownIn(layout, lines) ?? { layout };
}

function fieldOf(word: string): Field | undefined {
  const [whole, name, bytes, littleEndian, type = '', length = ''] = FIELD.exec(word) ?? [];
  if (whole === undefined || (bytes !== undefined && name === undefined)) return undefined;
  return {
    name: name ?? type,
    bytes: Number(bytes ?? 0),
    littleEndian: littleEndian !== undefined,
    type,
    length,
  };
}

/** Returns an error for the first reference to an undefined structure, if any. */
function unknownIn(layout: Layout, lines: readonly string[]): ReadLayout | undefined {
  for (const [owner, fields] of layout)
    for (const { type } of fields)
      if (type !== '' && !PLAIN.has(type) && !layout.has(type)) {
        const line = lines.findIndex((text) => text.split(/\s/)[0] === owner) + 1;
        return { line, message: `The structure ${type} is not defined.` };
      }
  return undefined;
}

/** Describes a whole file as a span tree, according to the layout. */
export function describeBy(layout: Layout, name: string, bytes: Uint8Array): Span {
  const rule = [...layout.keys()].find((key) => key.startsWith('.') && name.endsWith(key)) ?? '*';
  const fields = layout.get(layout.has(name) ? name : rule);
  const reader = new Reader(layout, bytes);
  const children = fields ? reader.fields(fields, 0, bytes.length) : [];
  const end = children.at(-1);
  const readBytes = end ? end.offset + end.size : 0;
  if (readBytes < bytes.length)
    children.push(span('not in the layout', 'corrupt', readBytes, bytes.length - readBytes));
  return { ...span(name, 'header', 0, bytes.length), children };
}

class Reader {
  readonly #layout: Layout;
  readonly #view: DataView;
  #spans = 0;
  #depth = 0;

  constructor(layout: Layout, bytes: Uint8Array) {
    this.#layout = layout;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  }

  /** Reads fields from `offset`, stopping at the first that extends past `end`. */
  fields(fields: readonly Field[], offset: number, end: number): Span[] {
    const found: Span[] = [];
    const numbers = new Map<string, number>();
    let at = offset;
    for (const field of fields) {
      const size = sizeOf(field, numbers, end - at);
      if (size === undefined || at + size > end || ++this.#spans > SPANS_MAX) break;
      const one = this.#field(field, at, size);
      if (field.bytes > 0) numbers.set(field.name, Number(one.value));
      if (field.name === field.type && one.children) found.push(...one.children);
      else found.push(one);
      at += one.size;
    }
    return found;
  }

  #field(field: Field, at: number, size: number): Span {
    const { name, type, bytes, littleEndian, length } = field;
    if (bytes > 0)
      return span(name, kindOf(name), at, bytes, this.#number(at, bytes, littleEndian));
    if (type === 'text') return span(name, kindOf(name), at, size, this.#text(at, size));
    if (type === 'bytes') return span(name, kindOf(name), at, size);
    const children = this.#repeated(type, at, at + size);
    const last = children.at(-1);
    const used = last ? last.offset + last.size - at : 0;
    // With an explicit length, unused bytes are marked corrupt. Without one, the next field
    // follows.
    if (length !== '' && used < size) children.push(span('?', 'corrupt', at + used, size - used));
    return { ...span(name, 'header', at, length === '' ? used : size), children };
  }

  /** Reads repeated structures, stopping at the first truncated one. */
  #repeated(type: string, from: number, end: number): Span[] {
    const fields = this.#layout.get(type) ?? [];
    const found: Span[] = [];
    if (this.#depth === DEPTH_MAX) return found;
    this.#depth++;
    for (let at = from; at < end;) {
      const children = this.fields(fields, at, end);
      const last = children.at(-1);
      const size = last ? last.offset + last.size - at : 0;
      if (size === 0 || children.length < fields.length) break;
      found.push({ ...span(`${type} ${found.length}`, 'header', at, size), children });
      at += size;
    }
    this.#depth--;
    return found;
  }

  #number(at: number, bytes: number, littleEndian: boolean): number {
    if (bytes === 1) return this.#view.getUint8(at);
    if (bytes === 2) return this.#view.getUint16(at, littleEndian);
    if (bytes === 4) return this.#view.getUint32(at, littleEndian);
    return Number(this.#view.getBigUint64(at, littleEndian));
  }

  #text(at: number, size: number): string {
    const { buffer, byteOffset } = this.#view;
    return new TextDecoder().decode(new Uint8Array(buffer, byteOffset + at, size));
  }
}

const ALL_BITS: ReadonlySet<number> = new Set([0xff, 0xffff, 0xffffffff]);

/** Returns a field's size, or undefined if no earlier field gives its length. */
function sizeOf(
  { bytes, length }: Field,
  numbers: ReadonlyMap<string, number>,
  leftBytes: number,
): number | undefined {
  if (bytes > 0) return bytes;
  if (length === '') return leftBytes;
  const size = /^\d+$/.test(length) ? Number(length) : numbers.get(length);
  return size !== undefined && ALL_BITS.has(size) ? 0 : size;
}

/** Guesses a field's kind from its name. The kind affects only the color. */
function kindOf(name: string): SpanKind {
  if (/sum|crc|hash/i.test(name)) return 'checksum';
  if (/length|size|bytes|count/i.test(name)) return 'length';
  if (/offset|index|at$/i.test(name)) return 'offset';
  return /key/i.test(name) ? 'key' : 'value';
}

function span(
  name: string,
  kind: SpanKind,
  offset: number,
  size: number,
  value?: string | number,
): Span {
  const doc = value === undefined ? 'defined by your layout' : `a ${typeof value}`;
  return { name, kind, offset, size, doc, ...(value !== undefined && { value }) };
}
