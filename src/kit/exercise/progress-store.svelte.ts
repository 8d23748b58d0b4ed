// The reactive progress store, shared by a page's exercises and synchronized with other tabs. It is
// empty until `load` is called, so the first client render matches the server-rendered HTML.

import { PROGRESS_EVENT, PROGRESS_KEY } from '../page/progress-key.ts';
import {
  merged,
  NO_PROGRESS,
  type Progress,
  progressOf,
  withAnswer,
  withAttempt,
  withDraft,
  withHints,
  withoutDisplaced,
} from './progress.ts';
import { ProgressStorage, type SaveStatus } from './progress-keeper.ts';

class ProgressStore {
  readonly #storage = new ProgressStorage(() => localStorage);
  #progress: Progress = $state.raw(NO_PROGRESS);
  #kept: SaveStatus = $state('kept');
  #loaded = false;

  get all(): Progress {
    return this.#progress;
  }
  get kept(): SaveStatus {
    return this.#kept;
  }
  of(id: string) {
    return progressOf(this.#progress, id);
  }

  /** Loads the stored progress. Call this after the component has mounted. */
  load(): void {
    if (this.#loaded) return;
    this.#loaded = true;
    this.#show(this.#storage.read());
    addEventListener('storage', ({ key }) => {
      if (key === PROGRESS_KEY) this.#show(this.#storage.read());
    });
    // A page in the back/forward cache receives no storage events.
    addEventListener('pageshow', () => this.#show(this.#storage.read()));
  }

  attempt(id: string, right: boolean): void {
    this.#change((progress) => withAttempt(progress, id, right, today()));
  }
  openHints(id: string, count: number): void {
    this.#change((progress) => withHints(progress, id, count));
  }
  answer(id: string, answer: string): void {
    this.#change((progress) => withAnswer(progress, id, answer));
  }
  /** Saves an edit of the draft `base`. Editors use `Draft`, which tracks the base. */
  draft(id: string, draft: string, base: string | undefined): void {
    this.#change((progress) => withDraft(progress, id, draft, base));
  }
  discardDraft(id: string, displaced: string): void {
    this.#change((progress) => withoutDisplaced(progress, id, displaced));
  }
  add(progress: Progress): void {
    this.#change((before) => merged(before, progress));
  }
  forget(): void {
    this.#show(this.#storage.forget());
  }

  #change(change: (progress: Progress) => Progress): void {
    this.#show(this.#storage.change(change));
  }

  #show(progress: Progress): void {
    this.#progress = progress;
    this.#kept = this.#storage.kept;
    document.dispatchEvent(new Event(PROGRESS_EVENT));
  }
}

/** Returns the local date as YYYY-MM-DD. */
function today(): string {
  const now = new Date();
  const two = (value: number) => String(value).padStart(2, '0');
  return `${now.getFullYear()}-${two(now.getMonth() + 1)}-${two(now.getDate())}`;
}

export const progress = new ProgressStore();
