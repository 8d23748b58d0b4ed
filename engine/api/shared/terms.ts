// The terms on which a store is shared, and the check that a later opener can accept them.

import { FerrisError } from '../../base/errors.ts';
import { warnOnce } from '../arguments.ts';
import type { BackendOptions, OpenedBackend } from '../open-options.ts';

/**
 * Tabs and module instances from different releases can meet. Increment this after a change to the
 * worker protocol, to the messages in this directory or to `Backend`, unless the change is an
 * addition that the other side can ignore.
 */
const SHARING_VERSION = 1;

/** A description of a store that another opener started. */
export interface Terms {
  /** Every release must keep this field. */
  readonly version: number;
  readonly hasMerge: boolean;
  /** The store options that are plain values, in a form that can be compared. */
  readonly settings: string;
  /** The reason why the store fell back to another storage backend, if it did. */
  readonly notice: string | undefined;
  /** A notice about something other than a fallback. */
  readonly otherNotice?: string | undefined;
}

/** @param opened the store, if this opener has started it */
export function termsOf(options: BackendOptions, opened?: OpenedBackend): Terms {
  const { files: _files, fallback: _fallback, sync: _sync, clock: _clock, ...store } = options;
  // JSON omits functions and undefined values.
  const settings = JSON.stringify(store, Object.keys(store).sort());
  const hasFallenBack = opened?.backend.facts.kind !== options.files.kind;
  return {
    version: SHARING_VERSION,
    hasMerge: options.merge !== undefined,
    settings,
    notice: hasFallenBack ? opened?.notice : undefined,
    otherNotice: hasFallenBack ? undefined : opened?.notice,
  };
}

/** Returns the text for `Database.notice`. */
export function noticeOf(terms: Terms): string | undefined {
  return terms.notice ?? terms.otherNotice;
}

/**
 * Checks that an opener with these options can use the store, and warns if some have no effect.
 * @throws FERRIS_UNSUPPORTED, FERRIS_INVALID_ARGUMENT
 */
export function acceptTerms(terms: Terms, options: BackendOptions): void {
  const wanted = termsOf(options);
  const subject = `the shared database "${options.files.name}"`;
  if (terms.version !== wanted.version) {
    const message = `${subject} is run by an incompatible version of FerrisDB; reload all tabs of this site, or restart the process`;
    throw new FerrisError('FERRIS_UNSUPPORTED', message);
  }
  if (terms.hasMerge !== wanted.hasMerge) {
    const message = `${subject} is open ${terms.hasMerge ? 'with' : 'without'} a merge function; pass the same merge option to every open`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  if (terms.notice !== undefined && options.fallback === false) {
    const message = `${subject} has fallen back to another storage backend, which fallback: false forbids. ${terms.notice}`;
    throw new FerrisError('FERRIS_UNSUPPORTED', message);
  }
  if (terms.settings !== wanted.settings)
    warnOnce(
      `${subject} keeps the options ${terms.settings} of the opener that runs it and ignores ${wanted.settings}; pass the same options to every open, or call setOptions`,
    );
}
