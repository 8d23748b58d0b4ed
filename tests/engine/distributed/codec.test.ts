// The codec for the distributed database's messages and records: all survive a round trip, every
// byte is labeled, and corruption is detected.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Span } from '../../../engine/base/layout.ts';
import { DATABASE_CODEC } from '../../../engine/distributed/codec.ts';
import { nameDatabaseMessage } from '../../../engine/distributed/name-message.ts';
import {
  decodeRecord,
  describeRecord,
  encodeRecord,
  stampRecord,
} from '../../../engine/distributed/records.ts';
import { message, node, number, record } from './arbitraries.ts';

function expectTiled(span: Span, offset: number, size: number): void {
  expect([span.offset, span.size], span.name).toEqual([offset, size]);
  let at = offset;
  for (const child of span.children ?? []) {
    expectTiled(child, at, child.size);
    at += child.size;
  }
  if (span.children !== undefined) expect(at, `the end of ${span.name}`).toBe(offset + size);
}

test('messages survive a round trip, and every byte is labeled', { tags: 'extended' }, async () => {
  await fc.assert(
    fc.property(message, node, node, (sent, from, to) => {
      const wire = DATABASE_CODEC.encode(from, to, sent);
      expect(DATABASE_CODEC.decode(wire, from, to)).toEqual(sent);
      expectTiled(DATABASE_CODEC.describe(wire), 0, wire.length);
      expect(nameDatabaseMessage(wire).name).toBe(sent.type);
    }),
    { numRuns: 1000, seed: 1 },
  );
});

test('a message with any bit flip or truncation is rejected', { tags: 'extended' }, async () => {
  await fc.assert(
    fc.property(message, fc.nat(), (sent, place) => {
      const wire = DATABASE_CODEC.encode(1, 2, sent);
      const damaged = wire.slice();
      const bit = place % (wire.length * 8);
      damaged[bit >> 3]! ^= 1 << (bit & 7);
      expect(DATABASE_CODEC.decode(damaged, 1, 2)).toBeUndefined();
      expect(DATABASE_CODEC.decode(wire.subarray(0, place % wire.length), 1, 2)).toBeUndefined();
      expectTiled(DATABASE_CODEC.describe(damaged), 0, wire.length);
    }),
    { numRuns: 1000, seed: 2 },
  );
});

test('log records survive a round trip with the timestamp that the leader added', {
  tags: 'extended',
}, async () => {
  await fc.assert(
    fc.property(record, number, (given, timeMs) => {
      const encoded = encodeRecord(given);
      const stamped = stampRecord(encoded, timeMs);
      expect(decodeRecord(encoded)).toEqual({ record: given, timeMs: 0 });
      expect(decodeRecord(stamped)).toEqual({ record: given, timeMs });
      const spans = describeRecord(stamped, 7);
      let at = 7;
      for (const span of spans) {
        expectTiled(span, at, span.size);
        at += span.size;
      }
      expect(at).toBe(7 + stamped.length);
    }),
    { numRuns: 1000, seed: 3 },
  );
});

test('invalid records fail only with FERRIS_CORRUPTION', async () => {
  await fc.assert(
    fc.property(record, fc.nat(), fc.nat(255), (given, place, value) => {
      const damaged = encodeRecord(given);
      damaged[place % damaged.length] = value;
      for (const wrong of [damaged, damaged.subarray(0, place % damaged.length)])
        try {
          decodeRecord(wrong);
        } catch (error) {
          expect(error).toMatchObject({ code: 'FERRIS_CORRUPTION' });
        }
    }),
    { numRuns: 1000, seed: 4 },
  );
});

test('a proposal that is shorter than a record header is labeled as corrupt', () => {
  const wire = DATABASE_CODEC.encode(1, 2, {
    type: 'propose',
    request: 1,
    record: Uint8Array.of(7),
  });
  const span = DATABASE_CODEC.describe(wire);
  expectTiled(span, 0, wire.length);
  expect(span.children?.at(-1)?.children?.at(-1)?.kind).toBe('corrupt');
});
