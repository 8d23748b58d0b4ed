// Decodes the workload's writes. Every value ends with the tag of the transaction that wrote it, as
// in `95 #100.7`, so a transaction can be recognized in any log, memtable or table.

import { KIND_PUT, readBatch, text } from '../../../kit/engine.ts';
import { accountName } from '../../../kit/text/names.ts';
import type { TransactionName } from '../../../systems/database/state.ts';

export interface Write {
  readonly key: string;
  /** The value without its tag, shortened for display. */
  readonly value: string;
  readonly transaction: TransactionName | undefined;
}

/** A storage server prefixes user keys with this byte, to separate them from its metadata. */
export const USER_PREFIX = 1;

const VALUE_LENGTH_MAX = 8;
const TAG = / #(\d+)\.(\d+)$/;

export function writeOf(key: string, tagged: string): Write {
  const [, client, id] = TAG.exec(tagged) ?? [];
  const transaction = id === undefined ? undefined : { client: Number(client), id: Number(id) };
  const whole = tagged.replace(TAG, '');
  const value = whole.length > VALUE_LENGTH_MAX ? `${whole.slice(0, VALUE_LENGTH_MAX)}…` : whole;
  return { key, value, transaction };
}

/** Returns the puts of a batch. If `isStored`, a storage server's own metadata is skipped. */
export function putsIn(batch: Uint8Array, isStored = false): Write[] {
  const writes: Write[] = [];
  readBatch(batch, (kind, key, value) => {
    if (kind !== KIND_PUT || (isStored && key[0] !== USER_PREFIX)) return;
    writes.push(writeOf(text(isStored ? key.subarray(1) : key), text(value)));
  });
  return writes;
}

export function isSameTransaction(
  a: TransactionName | undefined,
  b: TransactionName | undefined,
): boolean {
  return a !== undefined && a.client === b?.client && a.id === b.id;
}

export function isWrittenBy(
  writes: readonly Write[],
  transaction: TransactionName | undefined,
): boolean {
  return writes.some((write) => isSameTransaction(write.transaction, transaction));
}

/** Returns the name that the cluster map uses for a key. */
export function keyName(key: string): string {
  return /^account\/\d+$/.test(key) ? accountName(key) : key;
}

export function writeText({ key, value }: Write): string {
  return `${keyName(key)} = ${value}`;
}
