// Keys and values as they are typed, and as JSON has them.
//
//     text                  "order/1"
//     bytes that are none   { "hex": "00ff" }

import { hex, utf8 } from '../engine/base/bytes.ts';
import { FerrisError, type KeyRange } from '../package/node.ts';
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

/** What was typed as bytes. @throws FERRIS_INVALID_ARGUMENT */
export function typed(text: string, isHex: boolean | undefined): Uint8Array {
  return isHex ? fromHex(text) : utf8(text);
}

/** @throws FERRIS_INVALID_ARGUMENT */
export function fromHex(digits: string): Uint8Array {
  if (digits.length % 2 === 0 && !/[^0-9a-f]/i.test(digits))
    return new Uint8Array(Buffer.from(digits, 'hex'));
  const message = `${quoted(digits)} is not hexadecimal; write two digits for each byte, such as 00ff`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** Which keys are meant. @throws FERRIS_INVALID_ARGUMENT */
export function rangeOf({ prefix, from, to, hex: isHex }: RangeOptions): KeyRange {
  const bound = (text: string | undefined) => (text === undefined ? undefined : typed(text, isHex));
  return { prefix: bound(prefix), gte: bound(from), lt: bound(to) };
}

export type JsonData = string | { readonly hex: string };

/** For JSON: text where it is text. */
export function jsonOf(bytes: Uint8Array, isHex?: boolean): JsonData {
  if (isHex) return hex(bytes);
  return textOf(bytes) ?? { hex: hex(bytes) };
}
