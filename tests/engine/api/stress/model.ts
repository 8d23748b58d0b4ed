// The expected contents of a database. Keys and values are strings with one character for each byte,
// so they compare as the bytes do.
//
// A caller knows only the period in which a value expires, and the period in which a read took
// place. If the two overlap, the read may return either value.

import { encodeMerge } from '../../../../engine/api/counters.ts';
import { fold, type OperatorName, operatorId } from '../../../../engine/lsm/operators.ts';
import { appendBytes, nameOf } from '../../../../engine/sim/store-model.ts';

export type Range = Partial<Record<'gte' | 'gt' | 'lte' | 'lt' | 'prefix', string>>;

export interface Period {
  fromMs: number;
  toMs: number;
}

export interface Put {
  readonly type: 'put';
  readonly key: string;
  readonly value: string;
  readonly ttlMs?: number;
  expiry?: Period;
}

export type Write =
  | Put
  | { type: 'delete'; key: string }
  | { type: 'deleteRange'; range: Range }
  | {
      type: 'merge';
      key: string;
      operator: OperatorName;
      operand: string;
      unsigned?: boolean | undefined;
    };

type Value = string | undefined;

/** The facts that a call saw about some keys: their values, or a value that they do not have. */
export type Seen = (readonly [key: string, value: Value | { not: Value }])[];

export interface Read extends Period {
  readonly type: 'read';
  readonly seen: Seen;
}

export interface Cell {
  readonly value: string;
  readonly expiry?: Period | undefined;
  /** The result of the merges alone, once the value under them has expired. */
  readonly expired?: Value;
  /** True if any read is accepted until the key is overwritten. */
  readonly isUnknown?: boolean;
}

export type Contents = Map<string, Cell>;

export const textOf = nameOf;

export function bytesOf(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at++) bytes[at] = text.charCodeAt(at);
  return bytes;
}

export function contains({ gte, gt, lte, lt, prefix = '' }: Range, key: string): boolean {
  if ((gte !== undefined && key < gte) || (gt !== undefined && key <= gt)) return false;
  if ((lte !== undefined && key > lte) || (lt !== undefined && key >= lt)) return false;
  return key.startsWith(prefix);
}

export function applyWrite(contents: Contents, write: Write): void {
  if (write.type === 'put') contents.set(write.key, { value: write.value, expiry: write.expiry });
  else if (write.type === 'delete') contents.delete(write.key);
  else if (write.type === 'deleteRange') {
    for (const key of contents.keys()) if (contains(write.range, key)) contents.delete(key);
  } else {
    const [operator, operand] = encodeMerge(
      { ...write, operand: bytesOf(write.operand) },
      appendBytes,
    );
    const merges = [Uint8Array.of(operatorId(operator), ...operand)];
    const merged = (base: Value) =>
      textOf(
        fold(bytesOf(write.key), base === undefined ? base : bytesOf(base), merges, appendBytes),
      );
    const cell = contents.get(write.key);
    const expired = cell?.expiry && merged(cell.expired);
    contents.set(write.key, { ...cell, value: merged(cell?.value), expired });
  }
}

/** Describes the first key for which the contents do not explain a read, if there is one. */
export function mismatchOf(contents: Contents, { seen, fromMs, toMs }: Read): string | undefined {
  for (const [key, value] of seen) {
    const cell = contents.get(key);
    const fits = (stored: Value) =>
      typeof value === 'object' ? stored !== value.not : stored === value;
    const mayBeAlive = cell?.expiry === undefined || fromMs < cell.expiry.toMs;
    const mayBeExpired = cell?.expiry !== undefined && toMs >= cell.expiry.fromMs;
    if (
      cell?.isUnknown ||
      (mayBeAlive && fits(cell?.value)) ||
      (mayBeExpired && fits(cell.expired))
    )
      continue;
    return `${show(key)} was ${show(value)} instead of ${show(mayBeAlive ? cell?.value : cell.expired)}`;
  }
  return undefined;
}

/** Formats data for a message, without the padding of its values. */
export function show(data: unknown): string {
  return (JSON.stringify(data) ?? 'absent').replace(/\.{2,}/g, '');
}
