// Sync and delete helpers with the error handling that the engine needs.
//
// An append that fails on a full disk changes nothing and can be retried. A sync that fails for the
// same reason leaves the disk in an unknown state, so these helpers report it as FERRIS_IO.

import { utf8 } from '../base/bytes.ts';
import { FerrisError, isFerrisError } from '../base/errors.ts';
import type { File, Files } from './files.ts';

/** Requests a sync of a file; see `File.sync`. @throws FERRIS_IO, FERRIS_CLOSED */
export function syncFile(file: File, growing?: boolean): void {
  syncOrFail(file.name, () => file.sync(growing));
}

/** Requests that creations and deletions become durable. @throws FERRIS_IO, FERRIS_CLOSED */
export function syncNames(files: Files): void {
  syncOrFail('the directory', () => files.syncDirectory());
}

/**
 * Deletes an unreferenced file on a best-effort basis. If the file remains, it is deleted the next
 * time the database is opened.
 */
export function discard(files: Files, name: string): void {
  try {
    if (files.exists(name)) files.delete(name);
  } catch (error) {
    if (!isFerrisError(error)) throw error;
  }
}

/**
 * Creates a file whose existence records a fact, on a best-effort basis. `text` only explains the
 * fact to an operator, so a full disk or later damage to the file does not erase it.
 */
export function createMarker(files: Files, name: string, text: string): void {
  let file: File | undefined;
  try {
    file = files.create(name);
    syncNames(files);
    file.append(utf8(`${text}\n`));
  } catch (error) {
    if (!isFerrisError(error)) throw error;
  }
  file?.close();
}

function syncOrFail(what: string, sync: () => void): void {
  try {
    sync();
  } catch (error) {
    if (!isFerrisError(error, 'FERRIS_NO_SPACE')) throw error;
    const message = `${what} could not be synced, so the state of the disk is unknown (${error.message})`;
    throw new FerrisError('FERRIS_IO', message, error.place, error);
  }
}
