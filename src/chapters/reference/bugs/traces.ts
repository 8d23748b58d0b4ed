// Byte-level illustrations of past bugs, computed with the engine at build time.

import { crc32, FaultyFiles, Random } from '../../../kit/engine.ts';

/** The original, buggy computation of a prefix's upper bound. */
function firstPrefixEnd(prefix: Uint8Array): Uint8Array {
  const end = prefix.slice(0, prefix.length);
  end[end.length - 1] = end.at(-1)! + 1;
  return end;
}

/** Returns the array type, the prefix, its upper bound, and the prefix after the call. */
function prefixTrace(kind: string, prefix: Uint8Array): readonly [string, string, string, string] {
  const given = prefix.toHex();
  const end = firstPrefixEnd(prefix).toHex();
  return [kind, given, end, prefix.toHex()];
}

export const PREFIXES = [
  prefixTrace('Uint8Array', Uint8Array.from(Buffer.from('k01'))),
  prefixTrace('Buffer', Buffer.from('k01')),
];

/** Returns the checksum of a position, which is a log number and an offset. */
function seal(log: number, offset: number): string {
  const place = new DataView(new ArrayBuffer(8));
  place.setUint32(0, log, true);
  place.setUint32(4, offset, true);
  return crc32(new Uint8Array(place.buffer)).toString(16).padStart(8, '0');
}

const OFFSET = 64;
const RAFT_SEALS = 0x5200_0000;

export const SEALS: readonly (readonly [string, string, string])[] = [
  ['the store’s log 3', seal(3, OFFSET), seal(3, OFFSET)],
  ['the Raft log 3', seal(3, OFFSET), seal(RAFT_SEALS + 3, OFFSET)],
];

const TABLE_BYTES = 4_096;
const EDIT_BYTES = 64;

export interface Survivors {
  readonly cuts: number;
  /** The number of power cuts after which the edit survived but its table did not. */
  readonly outlived: number;
}

/** Writes a table and the edit that refers to it, requests both syncs in order, and cuts power. */
export function editsThatOutlive(cuts: number): Survivors {
  let outlived = 0;
  for (let seed = 1; seed <= cuts; seed++) {
    const files = new FaultyFiles({ random: new Random(seed), durability: 'manual' });
    const table = files.create('table');
    const manifest = files.create('manifest');
    files.syncDirectory();
    files.completeSync();
    table.append(new Uint8Array(TABLE_BYTES).fill(1));
    table.sync();
    manifest.append(new Uint8Array(EDIT_BYTES).fill(2));
    manifest.sync();
    files.powerCut();
    const after = files.restart();
    if (isWhole(after, 'manifest', EDIT_BYTES) && !isWhole(after, 'table', TABLE_BYTES)) outlived++;
  }
  return { cuts, outlived };
}

function isWhole(files: FaultyFiles, name: string, size: number): boolean {
  if (!files.exists(name)) return false;
  const bytes = new Uint8Array(size);
  return files.open(name).read(0, bytes) === size && bytes.every((byte) => byte !== 0);
}
