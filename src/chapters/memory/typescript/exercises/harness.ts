// Test cases for the `readVarint` exercise. The engine encodes each value for the reader to decode.

import { Random, varintSize, writeVarint } from '../../../../kit/engine.ts';
import type { Answer, Case, Harness } from '../../../../tools/runner/harness.ts';
import { shown } from '../../../../tools/runner/shown.ts';

function bytesOf(value: number): Uint8Array {
  const bytes = new Uint8Array(varintSize(value));
  writeVarint(bytes, 0, value);
  return bytes;
}

function all(title: string, values: readonly number[]): Case {
  const run = (answer: Answer) => {
    for (const value of values) {
      const read = answer(bytesOf(value));
      if (!Object.is(read, value))
        return `The engine wrote ${value}, but readVarint returns ${shown(read)}.`;
    }
    return undefined;
  };
  return { title, run };
}

const random = new Random(3);

export const harness: Harness = {
  functionName: 'readVarint',
  cases: [
    all('5 and 300', [5, 300]),
    all('2147483647, the largest 31-bit value', [2 ** 31 - 1]),
    all('2147483648', [2 ** 31]),
    all('4294967295, the largest 32-bit value', [2 ** 32 - 1]),
    all(
      'the values around every power of two',
      Array.from({ length: 32 }, (_, bit) => [2 ** bit - 1, 2 ** bit, 2 ** bit + 1]).flat(),
    ),
    all(
      'a thousand numbers of any size',
      Array.from({ length: 1000 }, (_, i) => random.below(2 ** (i % 32)) * 2 + random.below(2)),
    ),
  ],
};
