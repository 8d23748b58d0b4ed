// Decodes manifest edits, superblocks and versions from file contents, using the engine's formats.

import {
  applyEdit,
  crc32,
  EMPTY_VERSION,
  FileHeader,
  type PlacedEdit,
  readEdits,
  text,
  type Version,
} from '../../../kit/engine.ts';
import type { LevelsState, LevelTable } from '../../../kit/worlds/projections/levels.ts';
import { NO_LEVELS } from '../../../kit/worlds/projections/levels.ts';

/** Returns the number in a file name: 4 for `000004.sst`. */
export function numberOf(name: string): number {
  return Number(/\d+/.exec(name)?.[0] ?? 0);
}

/** Returns the edits in a manifest, or none for any other file. */
export function editsIn(name: string, bytes: Uint8Array): readonly PlacedEdit[] {
  return name.endsWith('.man') ? readEdits(name, bytes) : [];
}

export interface SuperblockFields {
  readonly generation: number;
  readonly manifest: number;
}

/** Decodes a superblock. Returns undefined if it is truncated or its checksum is wrong. */
export function superblockIn(bytes: Uint8Array): SuperblockFields | undefined {
  if (bytes.length < FileHeader.size) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  if (view.getUint32(FileHeader.at.crc, true) !== crc32(bytes, 0, FileHeader.at.crc))
    return undefined;
  const { fileNumber, linkA } = FileHeader.read(view, 0);
  return { generation: fileNumber, manifest: linkA };
}

/** Returns the version after the first `count` edits. */
export function versionAfter(edits: readonly PlacedEdit[], count: number): Version {
  return edits
    .slice(0, count)
    .reduce((version, { edit }) => applyEdit(version, edit), EMPTY_VERSION);
}

/**
 * Converts a version to a tree for drawing.
 * @param waiting tables whose edit is pending. If the edit is already in the file, the table is
 *   drawn as part of the version even though the store has not reported the edit yet.
 */
export function treeOf({ tables }: Version, waiting: readonly LevelTable[] = []): LevelsState {
  const all = tables.map(({ number, level, sizeBytes: size, entries, ...keys }) => {
    const [smallestKey, largestKey] = [text(keys.smallestKey), text(keys.largestKey)];
    return { number, level, size, entries, smallestKey, largestKey };
  });
  const levels = NO_LEVELS.levels.map((_, level) => all.filter((table) => table.level === level));
  const unnamed = waiting.filter(({ number }) => !all.some((table) => table.number === number));
  return { ...NO_LEVELS, levels, waiting: unnamed };
}
