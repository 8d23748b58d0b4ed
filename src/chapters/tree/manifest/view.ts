// The view model of the manifest figure: superblocks, manifests with their edits, and files with
// the reason that each is needed.

import type { PlacedEdit, VersionEdit } from '../../../kit/engine.ts';
import type { Concept } from '../../../kit/play/caption.ts';
import { bytesOf, type FileState } from '../../../kit/worlds/projections/files.ts';
import { editsIn, numberOf, superblockIn, versionAfter } from './files.ts';
import type { ManifestState } from './projection.ts';

export interface SlotView {
  readonly slot: number;
  readonly concept: Concept;
  readonly text: string;
  readonly counts: boolean;
}

export interface EditView {
  /** The edit's zero-based position in its manifest. */
  readonly index: number;
  readonly label: string;
  readonly title: string;
  readonly concept: Concept;
}

export interface ManifestView {
  readonly name: string;
  readonly number: number;
  readonly counts: boolean;
  readonly edits: readonly PlacedEdit[];
  readonly shown: readonly EditView[];
}

export interface FileView {
  readonly name: string;
  readonly concept: Concept;
  readonly need: string;
  readonly isNeeded: boolean;
}

export interface View {
  readonly slots: readonly SlotView[];
  readonly manifests: readonly ManifestView[];
  readonly files: readonly FileView[];
  /** The manifest that is in use, or would be if the store were opened now. */
  readonly current: ManifestView | undefined;
}

export function viewOf(state: ManifestState): View {
  const slots = [0, 1].map((slot) => slotOf(state, slot));
  const manifests = state.files.files
    .filter(({ name, named }) => name.endsWith('.man') && named !== 'lost' && named !== 'deleted')
    .map((file) => manifestOf(state, file));
  const current = manifests.find(({ counts }) => counts);
  const files = state.files.files
    .filter(({ named }) => named !== 'lost')
    .map((file) => fileOf(state, file, current, slots))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
  return { slots, manifests, files, current };
}

function slotOf(state: ManifestState, slot: number): SlotView {
  const file = state.files.files.find(
    ({ name, named }) => name === `superblock-${slot}` && named !== 'lost' && named !== 'deleted',
  );
  if (file === undefined) return { slot, concept: 'lost', text: 'no such file', counts: false };
  const fields = superblockIn(bytesOf(file));
  const counts = state.manifest > 0 && state.named[slot] === state.manifest;
  const text = fields ? `generation ${fields.generation}: manifest ${fields.manifest}` : 'invalid';
  return { slot, concept: conceptOf(file), text, counts };
}

function manifestOf(state: ManifestState, file: FileState): ManifestView {
  const edits = editsIn(file.name, bytesOf(file));
  const number = numberOf(file.name);
  const shown = edits.map(({ edit, offset, size }, index): EditView => {
    const durable = offset + size <= file.durableBytes && file.named === 'durable';
    return {
      index,
      label: editText(edit, index),
      title: `bytes ${offset} to ${offset + size - 1}`,
      concept: durable ? 'durable' : 'volatile',
    };
  });
  return { name: file.name, number, counts: number === state.manifest, edits, shown };
}

/** Summarizes an edit: `add 9, remove 4 6 8`. A manifest's first edit lists the entire version. */
export function editText({ added, removed, logNumber }: VersionEdit, index: number): string {
  const numbers = numbersText(added.map(({ number }) => number));
  if (index === 0) return added.length > 0 ? `start with ${numbers}` : 'start empty';
  const parts = [
    added.length > 0 && `add ${numbers}`,
    removed.length > 0 && `remove ${numbersText(removed)}`,
  ];
  return parts.filter(Boolean).join(', ') || `keep logs from ${logNumber}`;
}

function numbersText(numbers: readonly number[]): string {
  return numbers.length > 4
    ? `${numbers.length} tables`
    : numbers.toSorted((a, b) => a - b).join(' ');
}

function conceptOf({ named, size, durableBytes, name }: FileState): Concept {
  if (named === 'deleted') return 'lost';
  const isLog = name.endsWith('.wal'); // the figure tracks only the names of logs
  return named === 'durable' && (isLog || durableBytes >= size) ? 'durable' : 'volatile';
}

function fileOf(
  state: ManifestState,
  file: FileState,
  current: ManifestView | undefined,
  slots: readonly SlotView[],
): FileView {
  const need = needOf(state, file.name, current, slots);
  const deleted = file.named === 'deleted';
  return {
    name: file.name,
    concept: conceptOf(file),
    need: deleted ? 'deleted, not synced' : (need ?? 'garbage'),
    isNeeded: deleted || need !== undefined,
  };
}

/** Returns the reason that a file is needed, or undefined if it is garbage. */
function needOf(
  state: ManifestState,
  name: string,
  current: ManifestView | undefined,
  slots: readonly SlotView[],
): string | undefined {
  const number = numberOf(name);
  if (name.startsWith('superblock')) return slots[number]?.counts ? 'current' : 'previous';
  if (name.endsWith('.man')) {
    if (number === state.manifest) return 'current';
    return number === state.making ? 'not current yet' : undefined;
  }
  const version = current && versionAfter(current.edits, current.edits.length);
  if (name.endsWith('.wal')) return number >= (version?.logNumber ?? 0) ? 'a log' : undefined;
  if (version?.tables.some((table) => table.number === number)) return 'in the version';
  if (state.unborn.includes(number)) return 'awaiting its edit';
  return state.scanned.includes(number) ? 'pinned by a scan' : undefined;
}
