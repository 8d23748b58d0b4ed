// The argument check shared by `tuple.unpack` and `Subspace`.

import { FerrisError } from '../base/errors.ts';

/** @throws FERRIS_INVALID_ARGUMENT unless `key` is bytes: decoding a tuple as text can lose data */
export function assertBinaryKey(key: Uint8Array): void {
  if (ArrayBuffer.isView(key)) return;
  const message = `a tuple key must be a Uint8Array, not ${typeof key}; read it with { encoding: 'bytes' }`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
