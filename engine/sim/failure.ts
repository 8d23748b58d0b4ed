// Describes the error that stopped a program, as consistently as JavaScript engines allow.

import { isFerrisError } from '../base/errors.ts';

/**
 * Returns the fields of `node.fail`. The code is a FerrisError's code, or else the error's name.
 */
export function failureOf(error: unknown): { readonly message: string; readonly code: string } {
  if (isFerrisError(error)) return { message: error.message, code: error.code };
  if (error instanceof Error) return { message: error.message, code: error.name };
  return { message: String(error), code: 'Error' };
}
