// The encoding of the reader's values. The engine adds little-endian integers, so an integer is
// stored in eight such bytes, and any other value as UTF-8.

import { concatBytes, equalBytes, foldMerges, OPERATORS, text, utf8 } from '../../kit/engine.ts';

const INTEGER_BYTES = 8;
const INTEGER = /^(0|-?[1-9]\d*)$/;

export function isInteger(value: string): boolean {
  return INTEGER.test(value) && decode(integerBytes(value)) === value;
}

export function encode(value: string): Uint8Array {
  return isInteger(value) ? integerBytes(value) : utf8(value);
}

/** Eight bytes are an integer, unless `encode` produces them from text, which never has a NUL. */
export function decode(bytes: Uint8Array): string {
  const value = text(bytes);
  const isText = !bytes.includes(0) && equalBytes(utf8(value), bytes) && !INTEGER.test(value);
  if (bytes.length !== INTEGER_BYTES || isText) return value;
  return String(new DataView(bytes.buffer, bytes.byteOffset).getBigInt64(0, true));
}

/** Adds as a storage server does. */
export function sum(base: string | undefined, addend: string): string {
  const merge = concatBytes(Uint8Array.of(OPERATORS.add), encode(addend));
  return decode(foldMerges(utf8(''), encode(base ?? '0'), [merge], undefined));
}

function integerBytes(value: string): Uint8Array {
  const view = new DataView(new ArrayBuffer(INTEGER_BYTES));
  view.setBigInt64(0, BigInt(value), true);
  return new Uint8Array(view.buffer);
}
