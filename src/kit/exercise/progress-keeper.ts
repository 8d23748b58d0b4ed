// Persists the reader's progress as a single string in browser storage.
//
// 1. Storage may be missing, blocked, full or hold foreign data, but no method throws. If progress
//    cannot be saved, it is kept in memory for the life of the page.
// 2. Each change is applied to the currently stored value, so changes from two tabs accumulate.
// 3. Data stored by a later version of the site is never overwritten.

import { PROGRESS_KEY } from '../page/progress-key.ts';
import {
  NO_PROGRESS,
  type Progress,
  parseProgress,
  progressText,
  rebased,
  TEXT_CHARACTERS_MAX,
} from './progress.ts';

/** The subset of `localStorage` used here. */
export interface TextStorage {
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
  removeItem(key: string): void;
}

/** `here only` means that progress is lost when the page is closed. */
export type SaveStatus = 'kept' | 'here only' | 'newer site';

export class ProgressStorage {
  /** May throw: if storage is blocked, merely accessing `localStorage` throws. */
  readonly #open: () => TextStorage;
  /** The in-memory progress, which is ahead of storage while `#unsaved` is set. */
  #known: Progress = NO_PROGRESS;
  /** The stored progress that `#known` derives from. */
  #base: Progress = NO_PROGRESS;
  #unsaved = false;
  #kept: SaveStatus = 'kept';

  constructor(open: () => TextStorage) {
    this.#open = open;
  }

  /** Whether storage holds all of the progress. */
  get kept(): SaveStatus {
    return this.#unsaved && this.#kept === 'kept' ? 'here only' : this.#kept;
  }

  read(): Progress {
    const text = this.#attempt((storage) => storage.getItem(PROGRESS_KEY));
    if (text === undefined) return this.#known;
    const parsed = parseProgress(text ?? '');
    if (parsed.kind === 'newer') {
      this.#kept = 'newer site';
      return this.#known;
    }
    const stored = parsed.kind === 'progress' ? parsed.progress : NO_PROGRESS;
    this.#known = this.#unsaved ? rebased(this.#base, this.#known, stored) : stored;
    this.#base = stored;
    return this.#known;
  }

  /** Applies `change` to the currently stored progress, and returns the result. */
  change(change: (progress: Progress) => Progress): Progress {
    const before = this.read();
    const after = change(before);
    if (after === before) return before;
    this.#known = after;
    this.#save((storage) => {
      const text = progressText(after);
      if (text.length > TEXT_CHARACTERS_MAX) throw new RangeError('too large to read back');
      storage.setItem(PROGRESS_KEY, text);
    });
    return after;
  }

  /** Erases all progress permanently, unless a later version of the site stored it. */
  forget(): Progress {
    this.read();
    this.#known = NO_PROGRESS;
    this.#save((storage) => storage.removeItem(PROGRESS_KEY));
    return this.#known;
  }

  #save(save: (storage: TextStorage) => void): void {
    if (this.#kept === 'newer site') return;
    this.#attempt(save);
    this.#unsaved = this.#kept !== 'kept';
    if (!this.#unsaved) this.#base = this.#known;
  }

  #attempt<T>(use: (storage: TextStorage) => T): T | undefined {
    try {
      const value = use(this.#open());
      this.#kept = 'kept';
      return value;
    } catch {
      this.#kept = 'here only';
      return undefined;
    }
  }
}
