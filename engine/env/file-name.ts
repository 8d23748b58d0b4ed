// Validation of file and database names, which can be any short, non-empty, well-formed string
// without NUL.

import { utf8 } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { FILE_NAME_BYTES_MAX } from './files.ts';

/**
 * Rejects a name that some backend could not store. `noun` describes the name in the message.
 * @throws FERRIS_INVALID_ARGUMENT if it is empty or contains NUL or a lone surrogate;
 *   FERRIS_TOO_LARGE if it exceeds FILE_NAME_BYTES_MAX
 */
export function checkFileName(name: string, noun = 'a file name'): void {
  if (typeof name !== 'string' || name === '') throw invalid(`${noun} must be a non-empty string`);
  if (name.includes('\0')) throw invalid(`${noun} must not contain NUL`);
  // UTF-8 cannot represent a lone surrogate, so two such names could encode to the same bytes.
  if (!name.isWellFormed()) throw invalid(`${noun} must not contain a lone surrogate`);
  const size = utf8(name).length;
  if (size <= FILE_NAME_BYTES_MAX) return;
  const message = `${noun} must be at most ${FILE_NAME_BYTES_MAX} bytes of UTF-8, not ${size}; choose a shorter one`;
  throw new FerrisError('FERRIS_TOO_LARGE', message);
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
