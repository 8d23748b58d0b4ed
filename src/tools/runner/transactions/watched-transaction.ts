// Records what the reader's function does with a transaction, so that a verdict can describe it.

import { type Transaction, text } from '../../../kit/engine.ts';

export type Tx = Transaction<'utf8'>;

/** The calls of one attempt. */
export interface Calls {
  /** Descriptions of the calls that need a snapshot, such as `reads bob`. */
  readonly reads: Set<string>;
  /** The keys passed to `put`. */
  readonly puts: Set<string>;
}

export const noCalls = (): Calls => ({ reads: new Set(), puts: new Set() });

const KEY_READS: readonly string[] = ['get', 'getNumber', 'has'];

const keyText = (key: unknown): string => (key instanceof Uint8Array ? text(key) : String(key));

/** Wraps a transaction, or its `snapshot` reader, so that its calls are added to `calls`. */
export function watched<T extends object>(tx: T, calls: Calls): T {
  return new Proxy(tx, {
    get(target, name) {
      const member: unknown = Reflect.get(target, name);
      if (name === 'snapshot') return watched(member as object, calls);
      if (typeof member !== 'function') return member;
      return (...given: unknown[]) => {
        const result: unknown = member.apply(target, given);
        record(calls, String(name), given[0]);
        return result;
      };
    },
  });
}

function record({ reads, puts }: Calls, method: string, argument: unknown): void {
  if (method === 'put') puts.add(keyText(argument));
  else if (KEY_READS.includes(method)) reads.add(`reads ${keyText(argument)}`);
  else if (method === 'getMany') reads.add('reads several keys');
  else if (method === 'scan') reads.add('scans a range');
  else if (method === 'addReadConflict') reads.add('adds a read conflict');
}
