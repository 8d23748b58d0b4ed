// The superblocks: two small files, the newer of which points to the current manifest.
//
//     superblock-0   generation 3 -> manifest 12        superblock-1   generation 4 -> manifest 19
//                                                                      ^ higher and valid: current
//
// Switching to a new manifest replaces the older superblock and leaves the other untouched, so a
// valid one exists at all times. An atomic rename, as used for LevelDB's CURRENT file, would also
// work, but OPFS and IndexedDB have none. SQLite and Btrfs also keep redundant copies of a header.
//
// 1. The new manifest is written and synced, and the directory is synced.
// 2. The slot with the lower generation is deleted, recreated and synced.
// 3. Only when all of that is durable can the old manifest be deleted or another switch begin.
//
// With asynchronous syncs (env/files.ts, rule 2), a power failure can keep a superblock but lose
// its manifest. By (3), nothing depended on that superblock yet, so the other one is used.
//
// A superblock starts with a file header. The header's file number is the generation, its first
// link is the manifest's file number, and its second link is the identity (identity.ts). If the
// database has branches, they follow, and then their CRC32.

import { concatBytes } from '../../base/bytes.ts';
import { crc32 } from '../../base/crc32.ts';
import { isFerrisError } from '../../base/errors.ts';
import { layout, u64, viewOf } from '../../base/layout.ts';
import type { File, Files } from '../../env/files.ts';
import { decodeHeader, encodeHeader, type FileFormat, HEADER_BYTES } from '../../env/header.ts';
import { syncFile, syncNames } from '../../env/sync.ts';
import type { Trace } from '../../trace/events.ts';
import { superblockName } from '../file-names.ts';
import type { Branch, Lineage } from './identity.ts';

export const SUPERBLOCK_FORMAT: FileFormat = {
  magic: 'FDB_SUP\0',
  version: 1,
  noun: 'a superblock',
  links: ['number of the current manifest', 'identity of the database, or zero'],
};

const StoredBranch = layout('branch', {
  id: u64('random ID of the branch'),
  afterSequence: u64('last sequence number before the branch', 'sequence'),
});

/** A decoded superblock. */
export interface Superblock extends Lineage {
  readonly slot: number;
  /** Incremented on each switch. The valid superblock with the higher generation is current. */
  readonly generation: number;
  readonly manifestNumber: number;
}

/** The contents of both slots. */
export interface Superblocks {
  /** The valid superblocks, highest generation first. */
  readonly valid: readonly Superblock[];
  /** Slots whose file exists but is not a valid superblock. */
  readonly damagedSlots: readonly number[];
}

/** Reads both slots. */
export function readSuperblocks(files: Files, trace?: Trace): Superblocks {
  const valid: Superblock[] = [];
  const damagedSlots: number[] = [];
  for (const slot of [0, 1]) {
    if (!files.exists(superblockName(slot))) continue;
    const found = readSlot(files, slot);
    const generation = found?.generation ?? 0;
    const manifest = found?.manifestNumber ?? 0;
    trace?.({ type: 'superblock.read', slot, valid: found !== undefined, generation, manifest });
    if (found === undefined) damagedSlots.push(slot);
    else valid.push(found);
  }
  valid.sort((a, b) => b.generation - a.generation);
  return { valid, damagedSlots };
}

/**
 * Writes the next superblock into the slot that is not current. Returns it and its open file.
 * @throws FERRIS_NO_SPACE (the other superblock stays current, and the call can be retried),
 *   FERRIS_IO (either superblock may be current)
 */
export function writeSuperblock(
  files: Files,
  before: Superblock | undefined,
  { manifestNumber, identity, branches }: Omit<Superblock, 'slot' | 'generation'>,
  createdMs: number,
  trace?: Trace,
): { superblock: Superblock; file: File } {
  const slot = before === undefined ? 0 : 1 - before.slot;
  const generation = (before?.generation ?? 0) + 1;
  const name = superblockName(slot);
  if (files.exists(name)) files.delete(name);
  const file = files.create(name);
  const header = { fileNumber: generation, createdMs, linkA: manifestNumber, linkB: identity };
  try {
    file.append(concatBytes(encodeHeader(SUPERBLOCK_FORMAT, header), encodeBranches(branches)));
    syncFile(file);
    syncNames(files);
  } catch (error) {
    file.close();
    throw error;
  }
  trace?.({ type: 'superblock.write', slot, generation, manifest: manifestNumber });
  return { superblock: { slot, generation, manifestNumber, identity, branches }, file };
}

/** Returns a superblock's bytes with another identity. @throws as `decodeHeader` does */
export function withIdentity(bytes: Uint8Array, name: string, identity: number): Uint8Array {
  const header = decodeHeader(SUPERBLOCK_FORMAT, bytes, name);
  return encodeHeader(SUPERBLOCK_FORMAT, { ...header, linkB: identity });
}

function encodeBranches(branches: readonly Branch[]): Uint8Array {
  const size = branches.length * StoredBranch.size;
  if (size === 0) return new Uint8Array();
  const bytes = new Uint8Array(size + 4);
  const view = viewOf(bytes);
  for (const [i, branch] of branches.entries())
    StoredBranch.write(view, i * StoredBranch.size, branch);
  view.setUint32(size, crc32(bytes, 0, size), true);
  return bytes;
}

/** Returns undefined if the bytes are torn or corrupt. */
export function decodeBranches(bytes: Uint8Array): Branch[] | undefined {
  if (bytes.length === 0) return [];
  const [view, size] = [viewOf(bytes), bytes.length - 4];
  if (size <= 0 || size % StoredBranch.size !== 0) return undefined;
  if (view.getUint32(size, true) !== crc32(bytes, 0, size)) return undefined;
  const length = size / StoredBranch.size;
  return Array.from({ length }, (_, i) => StoredBranch.read(view, i * StoredBranch.size));
}

function readSlot(files: Files, slot: number): Superblock | undefined {
  const name = superblockName(slot);
  const file = files.open(name);
  try {
    const bytes = new Uint8Array(Math.max(HEADER_BYTES, file.size));
    const length = file.read(0, bytes);
    const header = decodeHeader(SUPERBLOCK_FORMAT, bytes.subarray(0, length), name);
    const { fileNumber: generation, linkA: manifestNumber, linkB: identity } = header;
    const branches = decodeBranches(bytes.subarray(HEADER_BYTES, length));
    return branches && { slot, generation, manifestNumber, identity, branches };
  } catch (error) {
    if (isFerrisError(error, 'FERRIS_CORRUPTION')) return undefined;
    throw error;
  } finally {
    file.close();
  }
}
