// Merge operators, which update a value without reading it first.
//
//     merge value:   operator id u8 | operand
//
//     put n 10      add n 5      add n 1          a read folds:  10 -> 15 -> 16
//
// 1. The raw operators, from `add` to `max`, are FoundationDB's atomic operations. They work on
//    unsigned little-endian integers of the operand's width. A longer existing value is truncated, a
//    shorter one is padded with zeros, and `add` wraps on overflow. A missing value yields the
//    operand.
// 2. The counter operators, from `add64` to `max64`, do the same to signed 8-byte integers. They
//    never change the bytes of another kind of value, but mark it as misused (counter.ts).
// 3. Both kinds are associative. Adjacent merges with the same operator and width can
//    be combined without the base value (`combine`), which keeps merge chains in tables short.
// 4. Operator 0 is a user-defined function, passed when the store is opened. It must be pure,
//    because it runs again on every read of the chain.
//
// The terminology, and the idea of folding during reads and compactions, come from RocksDB.

import { copyOf, EMPTY_BYTES, isBytes, show } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { hasCounterSize, isText, markMisused } from './counter.ts';

/** The operators and their on-disk IDs. 'own' is the user-defined function. */
export const OPERATORS = {
  own: 0,
  add: 1,
  and: 2,
  or: 3,
  xor: 4,
  min: 5,
  max: 6,
  add64: 7,
  and64: 8,
  or64: 9,
  xor64: 10,
  min64: 11,
  max64: 12,
} as const;

export type StoredOperator = keyof typeof OPERATORS;

/** Names a merge operator. */
export type OperatorName = 'own' | 'add' | 'and' | 'or' | 'xor' | 'min' | 'max';

/**
 * A user-defined merge function. Returns the value of `key` after applying `operand` to `base`,
 * which is undefined if the key had no value. It must be deterministic and must not modify its
 * arguments.
 */
export type UserMerge = (
  key: Uint8Array,
  base: Uint8Array | undefined,
  operand: Uint8Array,
) => Uint8Array;

const { add: ADD, and: AND, or: OR, xor: XOR, min: MIN, max: MAX, own: OWN } = OPERATORS;

/** Returns the ID of an operator. @throws FERRIS_INVALID_ARGUMENT if the name is unknown */
export function operatorId(name: StoredOperator): number {
  if (Object.hasOwn(OPERATORS, name)) return OPERATORS[name];
  const names = Object.keys(OPERATORS).join(', ');
  const message = `a merge operator must be one of ${names}, not ${String(name)}`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** Returns false for the user-defined operator and for IDs from newer releases. */
export function isBuiltIn(id: number): boolean {
  return id >= ADD && id <= OPERATORS.max64;
}

/** Returns the raw operator that corresponds to a built-in one. */
export function rawOperatorOf(id: number): number {
  return id > MAX ? id - MAX : id;
}

/** Returns the name of an operator, for messages and figures. */
export function operatorName(id: number): string {
  return nameOf(id) ?? `operator ${id}`;
}

/** Returns the operator of a merge value. @throws FERRIS_UNSUPPORTED, FERRIS_CORRUPTION */
export function operatorNameOf(merge: Uint8Array): StoredOperator {
  const id = idOf(merge);
  const name = nameOf(id);
  if (name !== undefined) return name;
  throw unknownOperator(id);
}

function nameOf(id: number): StoredOperator | undefined {
  const names = Object.keys(OPERATORS) as StoredOperator[];
  return names.find((name) => OPERATORS[name] === id);
}

/**
 * Applies a chain of merges and returns the resulting value of `key`.
 *
 * @param base the value below the chain, or undefined if the key was absent or deleted
 * @param merges the values of the merge entries (operator ID and operand), oldest first
 * @throws FERRIS_INVALID_ARGUMENT if the user-defined function is needed and is missing, throws, or
 *   does not return bytes; FERRIS_UNSUPPORTED for an operator from a newer release;
 *   FERRIS_CORRUPTION for a merge value with no operator ID
 */
export function fold(
  key: Uint8Array,
  base: Uint8Array | undefined,
  merges: readonly Uint8Array[],
  userMerge: UserMerge | undefined,
): Uint8Array {
  let value = base;
  for (const merge of merges) {
    const operand = merge.subarray(1);
    const id = idOf(merge);
    if (id === OWN) value = applyUserMerge(userMerge, key, value, operand);
    else if (!isBuiltIn(id)) throw unknownOperator(id);
    else if (id > MAX && value && !isCounterFor(id, value, operand)) value = markMisused(value);
    else value = applyBuiltIn(id, value, operand);
  }
  return value ?? EMPTY_BYTES;
}

/**
 * Combines two adjacent merge values (RocksDB's partial merge). Returns undefined if that needs the
 * base value, because the operators or widths differ or the operator is user-defined.
 */
export function combine(older: Uint8Array, newer: Uint8Array): Uint8Array | undefined {
  if (!canCombine(older, newer)) return undefined;
  const id = idOf(older);
  const combined = new Uint8Array(newer.length);
  combined[0] = id;
  combined.set(applyBuiltIn(id, older.subarray(1), newer.subarray(1)), 1);
  return combined;
}

/** Reports whether two merge values have the same built-in operator and the same width. */
function canCombine(older: Uint8Array, newer: Uint8Array): boolean {
  const id = idOf(older);
  return id === idOf(newer) && older.length === newer.length && isBuiltIn(id);
}

function idOf(merge: Uint8Array): number {
  const id = merge[0];
  if (id !== undefined) return id;
  throw new FerrisError('FERRIS_CORRUPTION', 'a merge has no operator; the data is corrupt');
}

/** Bit masks, and sums of large operands such as hashes, can look like text by chance. */
function isCounterFor(id: number, base: Uint8Array, operand: Uint8Array): boolean {
  if (!hasCounterSize(base)) return false;
  if (!isText(base) || [AND, OR, XOR].some((raw) => raw === rawOperatorOf(id))) return true;
  const highBits = (byte(operand, 7) << 8) | byte(operand, 6);
  return highBits !== 0 && highBits !== 0xffff;
}

/** Returns the result in a new array of the operand's width. */
function applyBuiltIn(
  id: number,
  base: Uint8Array | undefined,
  operand: Uint8Array,
): Uint8Array<ArrayBuffer> {
  const value = new Uint8Array(operand.length);
  if (base === undefined) {
    value.set(operand); // with no base value, every operator yields the operand
    return value;
  }
  value.set(base.length > value.length ? base.subarray(0, value.length) : base);
  switch (rawOperatorOf(id)) {
    case ADD:
      addInto(value, operand);
      break;
    case AND:
      for (let i = 0; i < value.length; i++) value[i] = byte(value, i) & byte(operand, i);
      break;
    case OR:
      for (let i = 0; i < value.length; i++) value[i] = byte(value, i) | byte(operand, i);
      break;
    case XOR:
      for (let i = 0; i < value.length; i++) value[i] = byte(value, i) ^ byte(operand, i);
      break;
    case MIN:
      if (compareNumbers(operand, value, id > MAX) < 0) value.set(operand);
      break;
    case MAX:
      if (compareNumbers(operand, value, id > MAX) > 0) value.set(operand);
      break;
  }
  return value;
}

/** The carry out of the highest byte is dropped. */
function addInto(value: Uint8Array, operand: Uint8Array): void {
  let carry = 0;
  for (let i = 0; i < value.length; i++) {
    const sum = byte(value, i) + byte(operand, i) + carry;
    value[i] = sum;
    carry = sum >> 8;
  }
}

/** Compares two little-endian integers of the same width. */
function compareNumbers(a: Uint8Array, b: Uint8Array, isSigned: boolean): number {
  for (let i = a.length - 1; i >= 0; i--) {
    const signBit = isSigned && i === a.length - 1 ? 0x80 : 0;
    const difference = (byte(a, i) ^ signBit) - (byte(b, i) ^ signBit);
    if (difference !== 0) return difference;
  }
  return 0;
}

function byte(bytes: Uint8Array, at: number): number {
  return bytes[at] as number;
}

function applyUserMerge(
  userMerge: UserMerge | undefined,
  key: Uint8Array,
  base: Uint8Array | undefined,
  operand: Uint8Array,
): Uint8Array {
  if (userMerge === undefined) {
    throw userMergeError(key, 'is missing; pass the `merge` function that was used to write it');
  }
  let merged: unknown;
  try {
    merged = userMerge(key, base, operand);
  } catch (error) {
    throw userMergeError(
      key,
      `threw (${String(error)}); it must return a value for any input`,
      error,
    );
  }
  // Copy the result, which may alias the store's memory or a buffer that the function reuses.
  if (isBytes(merged)) return copyOf(merged);
  const kind = merged === null ? 'null' : typeof merged;
  throw userMergeError(key, `returned ${kind}; it must return a Uint8Array`);
}

function userMergeError(key: Uint8Array, what: string, cause?: unknown): FerrisError {
  const message = `the merge function for key ${show(key)} ${what}`;
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message, {}, cause);
}

function unknownOperator(id: number): FerrisError {
  const message = `merge operator ${id} is not supported; open the database with a later version of FerrisDB`;
  return new FerrisError('FERRIS_UNSUPPORTED', message);
}
