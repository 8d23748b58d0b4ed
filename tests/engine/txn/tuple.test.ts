import { expect, test } from 'vitest';
import { compareBytes, utf8 } from '../../../engine/base/bytes.ts';
import { Random } from '../../../engine/base/random.ts';
import { Subspace } from '../../../engine/txn/subspace.ts';
import {
  Double,
  pack,
  packStamped,
  range,
  type TupleItem,
  Uuid,
  unpack,
  Versionstamp,
} from '../../../engine/txn/tuple.ts';

const bytes = (...parts: (string | number)[]) =>
  Uint8Array.from(
    parts.flatMap((part) => (typeof part === 'number' ? [part] : [...utf8(part)])),
  ).toHex();

test("the examples of FoundationDB's specification", () => {
  expect(pack([utf8('foo\0bar')]).toHex()).toBe(bytes(1, 'foo', 0, 0xff, 'bar', 0));
  expect(pack(['F\u00d4O\0bar']).toHex()).toBe(bytes(2, 'F', 0xc3, 0x94, 'O', 0, 0xff, 'bar', 0));
  expect(pack([[utf8('foo\0bar'), null, []]]).toHex()).toBe(
    bytes(5, 1, 'foo', 0, 0xff, 'bar', 0, 0, 0xff, 5, 0, 0),
  );
  expect(pack([-5551212]).toHex()).toBe(bytes(0x11, 0xab, 'K', 0x93));
  expect(pack([-1, 0, null, true, false]).toHex()).toBe('13fe14002726');
  expect(unpack(Uint8Array.of(0x20, 0x3d, 0xd7, 0xff, 0xff))).toEqual([-42]);
  expect(pack([2n ** 64n]).toHex()).toBe('1d09010000000000000000');
  expect(pack([-(2n ** 64n)]).toHex()).toBe('0bf6feffffffffffffffff');
});

const uuid = new Uuid('00112233-4455-6677-8899-aabbccddeeff');

function draw(random: Random, depth = 0): TupleItem {
  const kind = random.below(depth > 2 ? 8 : 9);
  if (kind === 0) return null;
  if (kind === 1) return random.chance(1, 2);
  if (kind === 2) return random.bytes(random.below(4)).map((byte) => byte % 3);
  if (kind === 3) return ['', '\0', 'a', 'a\0', 'b', '\u{1f980}'][random.below(6)] as string;
  if (kind === 4)
    return random.below(2 ** 20) * 2 ** random.below(20) * (random.chance(1, 2) ? 1 : -1);
  if (kind === 5) return (random.below(1000) - 500) / 8 + 1 / 16;
  if (kind === 6) return uuid;
  if (kind === 7) return (1n << BigInt(60 + random.below(80))) * (random.chance(1, 2) ? 1n : -1n);
  return Array.from({ length: random.below(3) }, () => draw(random, depth + 1));
}

test('tuples survive a round trip, and a tuple sorts directly before its extensions', {
  tags: 'extended',
}, () => {
  const random = new Random(7);
  for (let n = 0; n < 3000; n++) {
    const items = Array.from({ length: random.below(4) }, () => draw(random));
    const key = pack(items);
    expect(unpack(key)).toEqual(items);
    const longer = pack([...items, draw(random)]);
    const { gte, lt } = range(items);
    expect(compareBytes(key, gte)).toBeLessThan(0);
    expect(compareBytes(gte, longer)).toBeLessThanOrEqual(0);
    expect(compareBytes(longer, lt)).toBeLessThan(0);
  }
});

test('numbers sort as numbers, text as text', () => {
  const sorted = (items: readonly TupleItem[]) =>
    [...items].sort((a, b) => compareBytes(pack([a]), pack([b])));
  const whole = [
    -(2n ** 70n),
    -(2 ** 40),
    -256,
    -255,
    -1,
    0,
    1,
    9,
    10,
    255,
    256,
    2 ** 40,
    2n ** 70n,
  ];
  expect(sorted([...whole].reverse())).toEqual(whole);
  const doubles = [-Infinity, -2, -0.5, 0, 0.5, 2, 2.5, Infinity].map((one) => new Double(one));
  expect(sorted([...doubles].reverse())).toEqual(doubles);
  expect(sorted(['b', 'a\0', 'a', 'a\x01', ''])).toEqual(['', 'a', 'a\0', 'a\x01', 'b']);
});

test('an incomplete versionstamp reserves space for the stamp, followed by its user version', () => {
  const stamped = packStamped(['log', new Versionstamp(undefined, 258)]);
  expect(stamped.before.toHex()).toBe(bytes(2, 'log', 0, 0x33));
  expect(stamped.after.toHex()).toBe('0102');
  expect(() => pack([new Versionstamp()])).toThrow('packStamped');
  const known = new Versionstamp(new Uint8Array(10).fill(7), 1);
  expect(unpack(pack([known]))).toEqual([known]);
});

test('keys of a subspace begin with its prefix', () => {
  const orders = new Subspace(['shop']).subspace(['orders']);
  const key = orders.pack([2026, 7]);
  expect(unpack(key)).toEqual(['shop', 'orders', 2026, 7]);
  expect(orders.unpack(key)).toEqual([2026, 7]);
  expect(orders.contains(pack(['shop']))).toBe(false);
  expect(() => orders.unpack(pack(['shop']))).toThrow('not in this subspace');
  expect(orders.range([2026])).toEqual(range(['shop', 'orders', 2026]));
});

test('unsupported values and malformed keys are rejected with a reason', () => {
  expect(() => pack([undefined as never])).toThrow('cannot contain undefined');
  expect(() => pack('user' as never)).toThrow('must be an array');
  expect(() => unpack(Uint8Array.of(2, 0x61))).toThrow('unexpected end at byte 2');
  expect(() => unpack(Uint8Array.of(0x99))).toThrow('unknown type code 153');
});

test('a tuple that is nested too deeply is rejected with a code', () => {
  const cycle: TupleItem[] = [];
  cycle.push(cycle);
  expect(() => pack(cycle)).toThrow('FERRIS_INVALID_ARGUMENT');
  expect(() => unpack(new Uint8Array(100_000).fill(5))).toThrow('FERRIS_INVALID_ARGUMENT');
});
