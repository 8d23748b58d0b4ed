// Converts keys and values between command-line arguments, bytes and JSON.
//
//     UTF-8 text     "order/1"
//     other bytes    { "hex": "00ff" }

import type { KeyRange } from '../engine/api/operations.ts';
import { compareBytes, utf8 } from '../engine/base/bytes.ts';
import { FerrisError } from '../engine/base/errors.ts';
import { quoted, textOf } from './terminal.ts';

export interface DataOptions {
  readonly hex?: boolean;
  readonly json?: boolean;
}

export interface RangeOptions {
  readonly prefix?: string;
  readonly from?: string;
  readonly to?: string;
  readonly hex?: boolean;
}

/** Converts an argument to bytes. @throws FERRIS_INVALID_ARGUMENT */
export function typed(text: string, isHex: boolean | undefined): Uint8Array {
  return isHex ? fromHex(text) : utf8(text);
}

/** @throws FERRIS_INVALID_ARGUMENT */
export function fromHex(digits: string): Uint8Array {
  try {
    return Uint8Array.fromHex(digits);
  } catch {
    const message = `${quoted(digits)} is not hexadecimal; write two digits for each byte, such as 00ff`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
}

/** Converts the range options to a key range. @throws FERRIS_INVALID_ARGUMENT */
export function rangeOf({ prefix, from, to, hex: isHex }: RangeOptions): KeyRange<Uint8Array> {
  const bound = (text: string | undefined) => (text === undefined ? undefined : typed(text, isHex));
  const [gte, lt] = [bound(from), bound(to)];
  if (!gte || !lt || compareBytes(gte, lt) <= 0) return { prefix: bound(prefix), gte, lt };
  const message = '--from is after --to; pass the lower key as --from, also with --reverse';
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

export type JsonData = string | { readonly hex: string };

/** Returns a string for valid UTF-8, and hexadecimal otherwise. */
export function jsonOf(bytes: Uint8Array, isHex?: boolean): JsonData {
  if (isHex) return bytes.toHex();
  return textOf(bytes) ?? { hex: bytes.toHex() };
}
