// Damage to one file of a stopped server, as an operator, a backup tool or a file system check might
// cause it. The simulator and the tests of real directories both use it.

import { equalBytes } from '../../base/bytes.ts';

export const DAMAGES = ['delete', 'empty', 'truncate', 'flip', 'older'] as const;
export type Damage = (typeof DAMAGES)[number];

/** The files of a directory, by name. */
export type Contents = ReadonlyMap<string, Uint8Array>;

export interface FileDamage {
  readonly file: string;
  readonly damage: Damage;
  /** The bit at which the file is truncated or flipped, modulo its size without trailing zeros. */
  readonly place: number;
}

/**
 * Returns the damaged directory, or undefined if the damage would change nothing. An older copy of a
 * numbered file may have another number, and then takes its place under that name.
 * @param older the same directory at an earlier time
 */
export function withDamage(
  current: Contents,
  older: Contents,
  { file, damage, place }: FileDamage,
): Contents | undefined {
  const bytes = current.get(file);
  if (bytes === undefined) return undefined;
  const result = new Map(current);
  result.delete(file);
  if (damage === 'delete') return result;
  if (damage === 'older') {
    const isPredecessor = (name: string) => !current.has(name) && kindOf(name) === kindOf(file);
    const name = older.has(file) ? file : [...older.keys()].findLast(isPredecessor);
    const copy = older.get(name ?? file);
    if (name === undefined || copy === undefined) return undefined;
    return name === file && equalBytes(copy, bytes) ? undefined : result.set(name, copy);
  }
  const usedBytes = bytes.findLastIndex((byte) => byte !== 0) + 1;
  if (usedBytes === 0) return undefined;
  const offset = Math.floor(place / 8) % usedBytes;
  if (damage !== 'flip')
    return result.set(file, bytes.subarray(0, damage === 'empty' ? 0 : offset));
  return result.set(file, bytes.with(offset, (bytes[offset] as number) ^ (1 << (place % 8))));
}

function kindOf(name: string): string {
  return name.replace(/\d+/g, '');
}
