// Test cases for the varint exercise. They decode the output of `encodeVarint(value)` with the
// engine's `readVarint`.

import { Random, readVarint, varintSize } from '../../../kit/engine.ts';
import type { Answer, Case, Harness } from '../../../tools/runner/harness.ts';
import { listOf, shown } from '../../../tools/runner/shown.ts';

/** Encodes and decodes `value`. Returns a description of the failure, if there is one. */
function wrong(value: number, answer: Answer): string | undefined {
  const result = answer(value);
  const given = listOf(result);
  if (given === undefined)
    return `encodeVarint(${value}) returns ${shown(result)}, not an array of bytes.`;
  const bytes = Uint8Array.from(given as number[]);
  const gave = `encodeVarint(${value}) returns ${hexText(bytes)}`;
  const odd = given.findIndex((byte, index) => byte !== bytes[index]);
  if (odd >= 0) return `encodeVarint(${value}) returns ${shown(given[odd])}, which is not a byte.`;
  let read: number;
  try {
    read = readVarint(bytes, 0);
  } catch (error) {
    return `${gave}. The engine rejects it: ${(error as Error).message}`;
  }
  if (read !== value) return `${gave}, which the engine reads as ${read}.`;
  if (bytes.length !== varintSize(value)) return `${gave}: some of these bytes are never read.`;
  return undefined;
}

/** Formats bytes as the page does: `ac 02`. */
function hexText(bytes: Uint8Array): string {
  return bytes.length === 0 ? 'no bytes' : bytes.toHex().replace(/..(?=.)/g, '$& ');
}

function all(title: string, values: readonly number[]): Case {
  const run = (answer: Answer) => {
    for (const value of values) {
      const message = wrong(value, answer);
      if (message !== undefined) return message;
    }
    return undefined;
  };
  return { title, run };
}

const EDGES = [7, 14, 21, 28].flatMap((bits) => [2 ** bits - 1, 2 ** bits, 2 ** bits + 1]);

function someNumbers(count: number): number[] {
  const random = new Random(7);
  return Array.from({ length: count }, () => random.below(2 ** (1 + random.below(31))));
}

export const harness: Harness = {
  functionName: 'encodeVarint',
  cases: [
    all('0 to 127 take one byte', [0, 1, 127]),
    all('300 takes two bytes', [300]),
    all('values at each length boundary', EDGES),
    all('large values, up to 4294967295', [2 ** 31, 2 ** 32 - 1]),
    all('1,000 values of all sizes', someNumbers(1000)),
  ],
};
