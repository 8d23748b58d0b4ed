// Decodes the edits in a manifest file along with their offsets, for inspection tools and figures.

import { MemoryFiles } from '../../env/files-memory.ts';
import { parseFileName } from '../file-names.ts';
import { readLog } from '../wal/replay.ts';
import { decodeEdit, type VersionEdit } from './edit.ts';
import { MANIFEST_FORMAT } from './manifest.ts';

/** An edit and the position of its record, including the frame. */
export interface PlacedEdit {
  readonly offset: number;
  readonly size: number;
  readonly edit: VersionEdit;
}

/** Returns the edits in the manifest file `name`, up to the first invalid record. */
export function readEdits(name: string, bytes: Uint8Array): PlacedEdit[] {
  const files = new MemoryFiles();
  files.create(name).append(bytes);
  const fileNumber = parseFileName(name)?.number ?? 0;
  const edits: PlacedEdit[] = [];
  readLog(files, { format: MANIFEST_FORMAT, fileName: name, fileNumber }, (payload, place) => {
    edits.push({ offset: place.offset, size: place.size, edit: decodeEdit(payload) });
  });
  return edits;
}
