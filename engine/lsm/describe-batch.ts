// Annotates the bytes of a write batch for hex views, dumps and format tables. See batch.ts for the
// format, and docs/decisions/0007 for the contents of values.

import { show } from '../base/bytes.ts';
import { type Span, type SpanKind, shifted, viewOf } from '../base/layout.ts';
import { varintSize } from '../base/varint.ts';
import { BatchHeader, readBatch } from './batch.ts';
import {
  type EntryKind,
  KIND_DELETE,
  KIND_DELETE_RANGE,
  KIND_EXPIRING,
  KIND_MERGE,
  KIND_PUT,
} from './entry.ts';
import { EXPIRY_BYTES, expiresMsOf } from './expiry.ts';
import { operatorName } from './operators.ts';

/** The name of each entry kind in figures and documentation. */
const VERBS: Record<EntryKind, string> = {
  [KIND_DELETE]: 'delete',
  [KIND_PUT]: 'put',
  [KIND_MERGE]: 'merge',
  [KIND_EXPIRING]: 'expiring put',
  [KIND_DELETE_RANGE]: 'range delete',
};

const KINDS_DOC = '0 delete, 1 put, 2 merge, 3 expiring put, 4 range delete';

/** Returns the spans of a batch. @throws FERRIS_CORRUPTION if it is malformed */
export function describeBatch(bytes: Uint8Array, offset = 0): Span[] {
  const spans: Span[] = [];
  readBatch(bytes, (kind, key, value, sequence) => {
    const last = spans.at(-1) ?? { offset, size: BatchHeader.size };
    spans.push(describeEntry(kind, key, value, sequence, last.offset + last.size));
  });
  return [...BatchHeader.spans(viewOf(bytes), 0).map((span) => shifted(span, offset)), ...spans];
}

function describeEntry(
  kind: EntryKind,
  key: Uint8Array,
  value: Uint8Array,
  sequence: number,
  offset: number,
): Span {
  const parts = new Parts(offset);
  const verb = VERBS[kind];
  parts.add('kind', 'type', 1, verb, KINDS_DOC);
  parts.addLength('key', key.length);
  parts.addBytes('key', key);
  if (kind !== KIND_DELETE) parts.addLength('value', value.length);
  addValue(parts, kind, value);
  const doc = `${verb}, with sequence number ${sequence}`;
  return { name: 'entry', kind: 'header', offset, size: parts.size, doc, children: parts.spans };
}

function addValue(parts: Parts, kind: EntryKind, value: Uint8Array): void {
  if (kind === KIND_PUT) parts.addBytes('value', value);
  if (kind === KIND_DELETE_RANGE)
    parts.add('end', 'key', value.length, show(value), 'end of the range (exclusive)');
  if (kind === KIND_EXPIRING) {
    const doc = 'expiry time, in milliseconds on the store clock';
    parts.add('expires', 'header', EXPIRY_BYTES, expiresMsOf(value), doc);
    parts.addBytes('value', value.subarray(EXPIRY_BYTES));
  }
  if (kind === KIND_MERGE) {
    parts.add(
      'operator',
      'type',
      1,
      operatorName(value[0] as number),
      'the merge operator to apply',
    );
    const operand = value.subarray(1);
    if (operand.length > 0)
      parts.add('operand', 'value', operand.length, show(operand), 'argument of the operator');
  }
}

/** Builds a list of contiguous spans. */
class Parts {
  readonly spans: Span[] = [];
  readonly #offset: number;
  size = 0;

  constructor(offset: number) {
    this.#offset = offset;
  }

  add(name: string, kind: SpanKind, size: number, value: string | number, doc: string): void {
    this.spans.push({ name, kind, offset: this.#offset + this.size, size, value, doc });
    this.size += size;
  }

  addLength(name: 'key' | 'value', length: number): void {
    const doc = `length of the ${name}, as a varint`;
    this.add(`${name} length`, 'length', varintSize(length), length, doc);
  }

  addBytes(name: 'key' | 'value', bytes: Uint8Array): void {
    if (bytes.length > 0) this.add(name, name, bytes.length, show(bytes), `the ${name} itself`);
  }
}
