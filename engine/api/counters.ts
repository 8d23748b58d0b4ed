// Converts between the API's integers and the stored counters and merges (lsm/counter.ts).
//
//     call                                    stored operator    operand
//     min(key, -2)                            min64              fe ff ff ff ff ff ff ff
//     min(key, 2, { unsigned: true })         min                02 00 00 00 00 00 00 00
//     min(key, Uint8Array.of(2, 0))           min                02 00

import { copyOf, show, text } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { ignoring, type KnownOptions } from '../base/options.ts';
import { COUNTER_BYTES, isMisused, isText } from '../lsm/counter.ts';
import {
  OPERATORS,
  type OperatorName,
  operatorNameOf,
  type StoredOperator,
  type UserMerge,
} from '../lsm/operators.ts';
import { type BytesLike, misusedError, toBytes } from './encoding.ts';

/** A merge operand: an integer, or bytes. A string is taken as its bytes, and never as a number. */
export type Operand = BytesLike | number | bigint;

/** The option of `getNumber` and of the atomic operations. */
export interface NumberOptions {
  /**
   * Treats the value as an unsigned little-endian integer of any size, such as a bit mask or a hash,
   * instead of a signed 8-byte counter. Default false.
   */
  readonly unsigned?: boolean | undefined;
}

export const NUMBER_OPTIONS: KnownOptions<NumberOptions> = {
  unsigned: true,
  ...ignoring('encoding', 'valueEncoding', 'sync'),
};

/** A merge as the API accepts it, and as a change stream reports it. */
interface Merge<O = Operand> extends NumberOptions {
  readonly operator: OperatorName;
  readonly operand: O;
}

/** @param userMerge the database's merge function @throws FERRIS_INVALID_ARGUMENT */
export function encodeMerge(
  { operator, operand, unsigned }: Merge,
  userMerge: UserMerge | undefined,
): [StoredOperator, Uint8Array] {
  if (!Object.hasOwn(OPERATORS, operator) || operator.endsWith('64'))
    throw invalid(
      `a merge operator must be one of own, add, and, or, xor, min, max, not ${String(operator)}`,
    );
  // Without the function, the key would become unreadable.
  if (operator === 'own' && userMerge === undefined)
    throw invalid("the 'own' operator requires the merge option of open");
  if (typeof operand === 'string' && operator !== 'own')
    if (operator === 'add' || !Number.isNaN(Number(operand)))
      throw invalid(`the operand of ${operator} must be a number, not a string; convert it first`);
  const isInteger = typeof operand === 'number' || typeof operand === 'bigint';
  const bytes = isInteger ? integerBytes(operator, operand, unsigned) : toBytes('operand', operand);
  const isCounter = operator !== 'own' && !unsigned && bytes.length === COUNTER_BYTES;
  return [isCounter ? `${operator}64` : operator, bytes];
}

/** The inverse of `encodeMerge`, for the value of a merge entry. */
export function decodeMerge(stored: Uint8Array): Merge<Uint8Array> {
  const name = operatorNameOf(stored);
  const operator = name.replace('64', '') as OperatorName;
  const operand = copyOf(stored.subarray(1));
  const isUnsigned = name === operator && name !== 'own' && operand.length === COUNTER_BYTES;
  return { operator, operand, ...(isUnsigned && { unsigned: true }) };
}

function integerBytes(operator: string, operand: number | bigint, unsigned = false): Uint8Array {
  const what = `the operand of ${operator}`;
  if (typeof operand === 'number' && !Number.isSafeInteger(operand))
    throw invalid(`${what} must be an integer, not ${operand}; pass a large one as a bigint`);
  const integer = BigInt(operand);
  if (integer < -(1n << 63n) || integer >= 1n << 64n)
    throw invalid(`${what} must fit in 8 bytes, but is ${operand}; pass a larger one as bytes`);
  // The other operators produce the same bits whether or not the operand has a sign.
  const asCompared = unsigned ? BigInt.asUintN(64, integer) : BigInt.asIntN(64, integer);
  if ((operator === 'min' || operator === 'max') && asCompared !== integer)
    throw invalid(`${what} is ${operand}, so ${unsigned ? 'omit' : 'pass'} { unsigned: true }`);
  const bytes = new Uint8Array(COUNTER_BYTES);
  new DataView(bytes.buffer).setBigInt64(0, integer, true);
  return bytes;
}

/** Implements `getNumber`. @throws FERRIS_INVALID_ARGUMENT unless the value is a counter */
export function readCounter(value: Uint8Array, key: Uint8Array, unsigned = false): bigint {
  if (value.length === COUNTER_BYTES && !isText(value)) {
    const view = new DataView(value.buffer, value.byteOffset);
    return unsigned ? view.getBigUint64(0, true) : view.getBigInt64(0, true);
  }
  if (isMisused(value)) throw misusedError(value, key);
  const isDigits = /^"?-?\d[\d.e+-]*"?$/.test(text(value));
  if (value.length === 0 || (unsigned && !isDigits))
    return value.reduceRight((sum, byte) => (sum << 8n) | BigInt(byte), 0n);
  const remedy = isDigits ? '' : ', or with { unsigned: true } if it is a binary integer';
  throw invalid(`key ${show(key)} holds ${show(value)}, not a counter; read it with get${remedy}`);
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
