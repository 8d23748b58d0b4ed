// Predicates that validate untrusted data, such as the actions in a share link.

import { FILE_NAME_BYTES_MAX } from '../env/files.ts';
import { MILLION, NETWORK_DEFAULT } from './link.ts';

/** Over thirty years of ticks, and small enough that a few such values can be added safely. */
const COUNT_MAX = 1e15;
/** Far more nodes than a figure can show. */
const NODE_MAX = 999;
const LIST_MAX = 1000;

type Predicate = (value: unknown) => boolean;

export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function isInteger(value: unknown): value is number {
  return Number.isSafeInteger(value) && Math.abs(value as number) <= COUNT_MAX;
}

export function isCount(value: unknown): value is number {
  return isInteger(value) && value >= 0;
}

export function isPositive(value: unknown): value is number {
  return isInteger(value) && value > 0;
}

export function isNode(value: unknown): value is number {
  return isPositive(value) && value <= NODE_MAX;
}

export function isName(value: unknown): value is string {
  return typeof value === 'string' && value.length <= FILE_NAME_BYTES_MAX;
}

export function isOneOf(value: unknown, names: readonly string[]): boolean {
  return typeof value === 'string' && names.includes(value);
}

export function isGroups(value: unknown): boolean {
  return isListOf(value, (group) => isListOf(group, isNode));
}

/** True for valid network options without any unknown fields. */
export function isNetworkOptions(value: unknown): boolean {
  if (!isObject(value)) return false;
  return Object.entries(value).every(([name, option]) => {
    if (!Object.hasOwn(NETWORK_DEFAULT, name)) return false;
    if (name === 'latency') return isLatencyTable(option);
    return isCount(option) && (!name.endsWith('Ppm') || option <= MILLION);
  });
}

/** Extends a predicate to also accept undefined. */
export function optional(predicate: Predicate): Predicate {
  return (value) => value === undefined || predicate(value);
}

function isLatencyTable(value: unknown): boolean {
  const isRow = (row: unknown) =>
    isListOf(row, isCount) && row.length === 3 && (row[1] as number) <= (row[2] as number);
  return isListOf(value, isRow) && value.some((row) => ((row as number[])[0] as number) > 0);
}

function isListOf(value: unknown, predicate: Predicate): value is unknown[] {
  return Array.isArray(value) && value.length <= LIST_MAX && value.every(predicate);
}
