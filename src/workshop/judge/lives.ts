// A run of the reader's store, as plain data: one life of the program after the other, on one disk.
//
//     open, put, put, POWER CUT in the 5th change of the disk      a life, and how it ends
//     open, put                                                    the next one, on what survived
//
// Runs are data so that the judge can leave parts out of one that fails, and see if it still does.

import { shown } from '../../runner/shown.ts';

/** Something that is asked of the store. `on`: of a snapshot or a transaction with this name. */
export type Call =
  | { readonly do: 'put'; readonly key: string; readonly value: string; readonly on?: string }
  | { readonly do: 'get'; readonly key: string; readonly on?: string }
  | { readonly do: 'delete'; readonly key: string; readonly on?: string }
  /** All entries whose key is at or after `from` and before `to`; without them, all. */
  | {
      readonly do: 'scan';
      readonly from?: string;
      readonly to?: string;
      readonly on?: string;
    }
  | { readonly do: 'flush' }
  | { readonly do: 'compact' }
  | { readonly do: 'snapshot' | 'begin'; readonly as: string }
  /** Of a snapshot: nothing is asked of it any more. */
  | { readonly do: 'commit' | 'close'; readonly on: string };

/**
 * What a power cut leaves of what wasn't synced: nothing, all, of each file only the end, or what
 * chance says.
 */
export type Luck = 'worst' | 'best' | 'end' | number;

/** The process ends and the disk is as it was; or the power goes. */
export type Ending =
  | { readonly do: 'exit' }
  /** In the so many-th change of the disk in this life; after its last call if there are fewer. */
  | { readonly do: 'cut'; readonly atChange: number; readonly luck: Luck };

export interface Life {
  readonly calls: readonly Call[];
  /** The last life has none. */
  readonly ending?: Ending;
}

export type Run = readonly Life[];

/** As the reader would write it: `put("ada", "5")`. */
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
/** The same call, of a snapshot or a transaction. */
export const on = (name: string, call: Call): Call => ({ ...call, on: name }) as Call;
