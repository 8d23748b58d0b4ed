// The view model of the manifest figure, decoded from the files with the engine's formats.
//
//     superblock --> manifest --> tables        a table that no arrow reaches is not in the database
//
// The roles of the tables are those that the store knows, so a power cut makes all of them unknown
// until the store has read its manifest again.

import { crc32, FaultyFiles, FileHeader, readEdits } from '../../../kit/engine.ts';
import { plural } from '../../../kit/text/format.ts';
import { bytesOf, type FileState } from '../../../systems/disk/projection.ts';
import { readRows } from '../../../systems/store/tables.ts';
import type { ManifestState } from './projection.ts';

const KEPT = ['live', 'new', 'pinned'] as const;
export type Role = (typeof KEPT)[number] | 'garbage' | 'deleted' | 'unknown';

/** Something that the store has written. It is drawn on the disk only if it is synced. */
export interface Item {
  /** Its `data-part` name, which is the same before and after the sync. */
  readonly part: string;
  /** The name that captions use for it. */
  readonly name: string;
  readonly isSynced: boolean;
}

export interface TableFile extends Item {
  readonly number: number;
  readonly role: Role;
  readonly keys: readonly string[];
}

export interface Edit extends Item {
  readonly added: readonly number[];
  readonly removed: readonly number[];
}

/** Returns the files whose names match, including those whose deletion is not durable yet. */
function filesNamed({ files }: ManifestState, pattern: RegExp): FileState[] {
  return files.files
    .filter(({ name, named }) => pattern.test(name) && named !== 'lost')
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Returns the number in a file name: 4 for `000004.sst`. */
const numberOf = (name: string): number => Number(/\d+/.exec(name)?.[0]);

/** A new file is synced once its directory is, which the store does after it has synced the bytes. */
function itemOf({ name, named }: FileState, kind: string): Item & { number: number } {
  const number = numberOf(name);
  const isSynced = named !== 'volatile';
  return { number, part: `${kind}-${number}`, name: `${kind} ${number}`, isSynced };
}

/** @param role the reason that the store keeps the file, if it has one */
function roleOf({ phase }: ManifestState, file: FileState, role: Role | undefined): Role {
  if (file.named === 'deleted') return 'deleted';
  return role ?? (phase === 'running' ? 'garbage' : 'unknown');
}

export function tablesOf(state: ManifestState): TableFile[] {
  const roles = { live: state.version, new: state.pendingTables, pinned: state.pinnedTables };
  return filesNamed(state, /\.sst$/).map((file) => {
    const item = itemOf(file, 'table');
    const role = KEPT.find((one) => roles[one].includes(item.number));
    return { ...item, role: roleOf(state, file, role), keys: keysIn(file) };
  });
}

/** The narration asks for the same tables at every event. */
const knownKeys = new WeakMap<FileState, string[]>();

/** The tables are so small that the store writes each with one append. */
function keysIn(file: FileState): string[] {
  if (file.size > 0 && !knownKeys.has(file)) {
    const files = new FaultyFiles();
    files.create(file.name).append(bytesOf(file));
    knownKeys.set(
      file,
      readRows(files, numberOf(file.name)).map(({ key }) => key),
    );
  }
  return knownKeys.get(file) ?? [];
}

export function superblocksOf(state: ManifestState): (Item & { manifest: number | undefined })[] {
  return filesNamed(state, /^superblock/).map((file) => {
    // A superblock is replaced by a file of the same name.
    return { ...itemOf(file, 'superblock'), part: file.id, manifest: referenceIn(bytesOf(file)) };
  });
}

function referenceIn(bytes: Uint8Array): number | undefined {
  if (bytes.length < FileHeader.size) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const isValid = view.getUint32(FileHeader.at.crc, true) === crc32(bytes, 0, FileHeader.at.crc);
  return isValid ? FileHeader.read(view, 0).linkA : undefined;
}

/** The live manifest is the newest one that a synced superblock references. */
export function manifestsOf(state: ManifestState): (Omit<TableFile, 'keys'> & { edits: Edit[] })[] {
  const synced = superblocksOf(state).filter(({ isSynced }) => isSynced);
  const live = Math.max(...synced.map(({ manifest = 0 }) => manifest));
  return filesNamed(state, /\.man$/).map((file) => {
    const item = itemOf(file, 'manifest');
    const isNew = state.pendingTables.some((table) => table < item.number);
    const role = item.number === live ? 'live' : isNew ? 'new' : undefined;
    return { ...item, role: roleOf(state, file, role), edits: editsIn(file) };
  });
}

/** Omits the edits that change no table, such as the first one of an empty database. */
function editsIn(file: FileState): Edit[] {
  return readEdits(file.name, bytesOf(file))
    .map(({ edit, offset, size }) => ({
      part: `edit-${numberOf(file.name)}-${offset}`,
      name: 'the edit',
      isSynced: offset + size <= file.durableBytes,
      added: edit.added.map(({ number }) => number),
      removed: edit.removed,
    }))
    .filter(({ added }) => added.length > 0);
}

/** Returns the edits of the live manifest. */
export function editsOf(state: ManifestState): Edit[] {
  return manifestsOf(state).find(({ role }) => role === 'live')?.edits ?? [];
}

/** Returns the table list that results from applying the edits in order. */
export function listAfter(edits: readonly Edit[]): number[] {
  return edits.reduce<number[]>(
    (list, { added, removed }) => [...list.filter((one) => !removed.includes(one)), ...added],
    [],
  );
}

/** Returns the files and edits, and the deletions that wait for a sync of the directory. */
export function itemsOf(state: ManifestState): (Item | TableFile | Edit)[] {
  const [tables, manifests] = [tablesOf(state), manifestsOf(state)];
  const count = [...tables, ...manifests].filter(({ role }) => role === 'deleted').length;
  const deletion = { part: 'deletion', name: `the deletion of ${plural(count, 'file')}` };
  return [
    ...(count > 0 ? [{ ...deletion, isSynced: false }] : []),
    ...manifests.flatMap((manifest) => [manifest, ...manifest.edits]),
    ...superblocksOf(state),
    ...tables,
  ];
}

export function unsyncedOf(state: ManifestState): (Item | TableFile | Edit)[] {
  return itemsOf(state).filter(({ isSynced }) => !isSynced);
}
