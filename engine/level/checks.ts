// Checks of the options that abstract-level passes on without reading them.
//
// Level lets hooks and plugins define their own options, so an unknown option is not an error. The
// exceptions are those that would leave data unprotected, or delete too much, if nothing read them.

import type { AbstractOpenOptions } from 'abstract-level';
import type { Backend } from '../api/backend.ts';
import { FerrisError, isFerrisError } from '../base/errors.ts';

interface ExpiryOptions {
  readonly ttl?: unknown;
  readonly ttlMs?: unknown;
  readonly expires?: unknown;
  readonly expiresIn?: unknown;
  readonly expiresAt?: unknown;
}

/** Every write calls this function, so it looks up the usual names instead of matching a pattern. */
export function refuseExpiry(options: object): void {
  const { ttl, ttlMs, expires, expiresIn, expiresAt }: ExpiryOptions = options;
  if (!(ttl || ttlMs || expires || expiresIn || expiresAt)) return;
  const message =
    'FerrisLevel does not expire values, and no hook or plugin reads this option; remove it, or use open and put with ttlMs';
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

export function refuseProtections(options: object): void {
  refuse(options, /^read_?only$/i, 'pass nodeFiles(directory, { readOnly: true }) as the location');
  refuse(options, /crypt|cipher|^password$/i, 'pass a backend from wrapFiles as the location');
  refuse(options, /ttl$|^ttl|^expir/i, 'FerrisLevel does not expire values');
}

export function refuseUnknownBounds(options: object): void {
  refuse(options, /^(prefix|start|end|from|to)$/, 'give clear a range with gt, gte, lt or lte');
}

function refuse(options: object, pattern: RegExp, remedy: string): void {
  for (const [name, value] of Object.entries(options))
    if (pattern.test(name) && (value ?? false) !== false)
      throw new FerrisError('FERRIS_INVALID_ARGUMENT', `nothing reads "${name}"; ${remedy}`);
}

/** Applies `createIfMissing` and `errorIfExists` to a database that has just been opened. */
export async function checkExistence(
  { admin, facts }: Backend,
  options: AbstractOpenOptions,
): Promise<void> {
  const hasFile = () => admin.readFile('superblock-0').then(Boolean, () => false);
  if (facts.report.logs.length > 0 || (await hasFile())) {
    if (!options.errorIfExists) return;
    throw new FerrisError('FERRIS_EXISTS', `${facts.name} exists, and errorIfExists is true`);
  }
  if (options.createIfMissing === false) throw missing(facts.name);
  try {
    // Opening writes nothing, but an import begins by creating the manifest.
    await admin.cancelImport(await admin.beginImport());
  } catch (error) {
    if (!isFerrisError(error)) throw error; // the first write reports read-only or full storage
  }
}

export function missing(name: string): FerrisError {
  const message = `the database ${name} does not exist, and createIfMissing is false`;
  return new FerrisError('FERRIS_NOT_FOUND', message);
}
