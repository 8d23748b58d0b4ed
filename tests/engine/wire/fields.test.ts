// A message declaration determines the message's bytes, its labels and which input is rejected.

import { expect, test } from 'vitest';
import { ByteWriter } from '../../../engine/wire/byte-cursor.ts';
import { BODY_AT, beginEnvelope, sealEnvelope } from '../../../engine/wire/envelope.ts';
import {
  body,
  bytes,
  flag,
  label,
  list,
  type MessagesOf,
  oneOf,
  optional,
  struct,
  u8,
  u16,
} from '../../../engine/wire/fields.ts';
import { MessageCodec } from '../../../engine/wire/message-codec.ts';

const row = struct({ nodes: list(u16(), u8()), key: optional(bytes) });
const BODIES = {
  table: body(
    1,
    { order: oneOf(['up', 'down']), rows: list(row, u8('number of rows')), isLast: flag() },
    label('rows', 'value', 'the rows'),
  ),
};
type Table = MessagesOf<typeof BODIES>;

const codec = new MessageCodec<Table>(BODIES);
const TABLE: Table = {
  type: 'table',
  order: 'down',
  rows: [
    { nodes: [258], key: undefined },
    { nodes: [], key: Uint8Array.of(9) },
  ],
  isLast: true,
};
const ENCODED = [2, 2, ...[1, 2, 1, 0], ...[0, 1, 1, 0, 0, 0, 9], 1];

/** Wraps a body in an envelope with a valid checksum. */
function sealed(encoded: number[]): Uint8Array {
  const writer = new ByteWriter();
  beginEnvelope(writer, BODIES.table.kind, 1, 2);
  writer.raw(Uint8Array.from(encoded));
  return sealEnvelope(writer);
}

test('fields are encoded in the order of their declaration', () => {
  expect([...codec.encode(1, 2, TABLE).subarray(BODY_AT)]).toEqual(ENCODED);
  expect(codec.peek(sealed(ENCODED))).toStrictEqual(TABLE);
});

test('the fixed part ends with the count of the first list', () => {
  expect(codec.describe(sealed(ENCODED)).children?.[1]?.children).toMatchObject([
    { name: 'order', value: 2, doc: '1 up, 2 down' },
    { name: 'count', value: 2, doc: 'number of rows' },
    { name: 'rows', size: ENCODED.length - 2 },
  ]);
});

test('a malformed body is rejected even if its checksum is valid', () => {
  const truncated = ENCODED.map((_, size) => ENCODED.slice(0, size));
  for (const encoded of [...truncated, [...ENCODED, 0], ENCODED.with(0, 0), ENCODED.with(0, 3)])
    expect(codec.peek(sealed(encoded)), `${encoded}`).toBeUndefined();
});

test('two message types cannot share a kind', () => {
  expect(() => new MessageCodec({ a: body(1, {}), b: body(1, {}) })).toThrow('its own kind');
});
