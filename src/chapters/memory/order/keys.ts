// The keys and the range of the order figure.

import { compareBytes, utf8 } from '../../../kit/engine.ts';

/** The keys, in insertion order. */
export const NAMES = 'hal cy kim ann gus lou dee jon bob flo ida eve'.split(' ');
/** Seeds the heights of the skip list's nodes. */
export const SEED = 5;
export const RANGE = { from: 'd', to: 'h' } as const;

/** The structure that holds the keys. */
export type Side = 'hash' | 'sorted';

export interface Range {
  readonly from: string;
  readonly to: string;
}

export function compareKeys(a: string, b: string): number {
  return compareBytes(utf8(a), utf8(b));
}

export function isInRange(key: string, { from, to }: Range): boolean {
  return compareKeys(key, from) >= 0 && compareKeys(key, to) < 0;
}
