// A test run as plain data: a sequence of process lifetimes ("lives") on the same disk.
//
//     open, put, put, POWER CUT in the last put's sync         one life and its ending
//     open, put                                                the next, on the surviving data
//
// Runs are data so that the judge can shrink a failing run by removing parts of it.

import { shown } from '../../tools/runner/shown.ts';

/** A call to the store, or to the snapshot or transaction named by `on`. */
export type Call =
  | { readonly do: 'put'; readonly key: string; readonly value: string; readonly on?: string }
  | { readonly do: 'get'; readonly key: string; readonly on?: string }
  | { readonly do: 'delete'; readonly key: string; readonly on?: string }
  /** Scans the keys in `[from, to)`, or all keys if there are no bounds. */
  | {
      readonly do: 'scan';
      readonly from?: string;
      readonly to?: string;
      readonly on?: string;
    }
  | { readonly do: 'flush' }
  | { readonly do: 'compact' }
  | { readonly do: 'snapshot' | 'begin'; readonly as: string }
  /** `commit` ends a transaction, and `close` releases a snapshot. */
  | { readonly do: 'commit' | 'close'; readonly on: string };

/**
 * The unsynced data that survives a power cut: none (`worst`), all (`best`), only the end of each
 * file (`end`), or a random selection from a numeric seed.
 */
export type SurvivalPolicy = 'worst' | 'best' | 'end' | number;

/** The end of a life: a process exit that leaves the disk intact, or a power cut. */
export type Ending =
  | { readonly do: 'exit' }
  /**
   * Cuts at the `atChange`-th disk operation of the life's last call, or of `open` if there are no
   * calls. If `atChange` is 0 or there are fewer operations, the cut follows the call.
   */
  | { readonly do: 'cut'; readonly atChange: number; readonly luck: SurvivalPolicy };

export interface Lifetime {
  readonly calls: readonly Call[];
  /** Absent for the last life. */
  readonly ending?: Ending;
}

export type Run = readonly Lifetime[];

/** Formats a call as source code: `put("ada", "5")`. */
export function callText(call: Call): string {
  const object = 'on' in call && call.on !== undefined ? `${call.on}.` : '';
  const given = argumentsOf(call).map(shown).join(', ');
  const name = 'as' in call ? `${call.as} = ${call.do}` : call.do;
  return `${object}${name}(${given})`;
}

export function argumentsOf(call: Call): readonly string[] {
  if (call.do === 'put') return [call.key, call.value];
  if (call.do === 'get' || call.do === 'delete') return [call.key];
  if (call.do !== 'scan' || call.from === undefined) return [];
  return call.to === undefined ? [call.from] : [call.from, call.to];
}

export const put = (key: string, value: string): Call => ({ do: 'put', key, value });
export const get = (key: string): Call => ({ do: 'get', key });
export const remove = (key: string): Call => ({ do: 'delete', key });
export const compact: Call = { do: 'compact' };
export const begin = (as: string): Call => ({ do: 'begin', as });
export const commit = (name: string): Call => ({ do: 'commit', on: name });
/** Directs a call to the named snapshot or transaction. */
export const on = (name: string, call: Call): Call => ({ ...call, on: name }) as Call;

export function times<T>(count: number, make: (index: number) => T): T[] {
  return Array.from({ length: count }, (_, index) => make(index));
}
