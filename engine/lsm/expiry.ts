// The encoding of expiring values: an expiry time followed by the value.
//
//    0           8
//    +-----------+-----------
//    | expiresMs | the value
//    +-----------+-----------
//
// Times come from the store's clock, which counts milliseconds since 1970 outside simulations. A
// reader samples the clock once when it starts, so no value expires partway through a read.

import { EMPTY_BYTES } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { layout, u64 } from '../base/layout.ts';

/** Precedes the value of an expiring put. */
export const ExpiryHeader = /* @__PURE__ */ layout('expiry', {
  expiresMs: u64('expiry time, in milliseconds on the store clock', 'header'),
});

/** `ExpiryHeader.size`, as a constant for hot loops. */
export const EXPIRY_BYTES = 8;

/** @throws FERRIS_INVALID_ARGUMENT unless `expiresMs` is a non-negative integer */
export function checkExpiresMs(expiresMs: number): number {
  if (Number.isSafeInteger(expiresMs) && expiresMs >= 0) return expiresMs;
  const message = `expiresMs must be a non-negative integer number of milliseconds, not ${String(expiresMs)}`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** Writes the expiry time at `offset`. The value follows after `EXPIRY_BYTES`. */
export function writeExpiry(into: Uint8Array, offset: number, expiresMs: number): void {
  let rest = expiresMs;
  for (let i = 0; i < EXPIRY_BYTES; i++) {
    into[offset + i] = rest % 0x100;
    rest = Math.floor(rest / 0x100);
  }
}

/** Returns the expiry time of a stored value. @throws FERRIS_CORRUPTION if it is malformed */
export function expiresMsOf(stored: Uint8Array): number {
  if (stored.length < EXPIRY_BYTES) throw corrupt('is too short to hold an expiry time');
  let expiresMs = 0;
  for (let i = EXPIRY_BYTES - 1; i >= 0; i--) expiresMs = expiresMs * 0x100 + (stored[i] as number);
  if (expiresMs > Number.MAX_SAFE_INTEGER) throw corrupt('has an expiry time over 2^53 - 1');
  return expiresMs;
}

/** Returns true if a stored value has expired at `nowMs`. Throws like `expiresMsOf`. */
export function isExpired(stored: Uint8Array, nowMs: number): boolean {
  return expiresMsOf(stored) <= nowMs;
}

/** Returns a view of the value that follows the expiry time. */
export function expiringValue(stored: Uint8Array): Uint8Array {
  return stored.length === EXPIRY_BYTES ? EMPTY_BYTES : stored.subarray(EXPIRY_BYTES);
}

function corrupt(what: string): FerrisError {
  return new FerrisError('FERRIS_CORRUPTION', `an expiring value ${what}; the data is corrupt`);
}
