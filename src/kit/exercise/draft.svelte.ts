// The text in an exercise's editor, which is saved with the reader's progress as they type.
//
// 1. Until the reader edits it in this tab, the text follows the stored draft, or the starter text
//    if there is no draft. After an edit, only the reader changes it.
// 2. An edit is saved within SAVE_DELAY_MS, and immediately when the page is hidden or closed.
// 3. Saving never destroys a draft that another tab wrote. That draft moves to `others`.
// 4. If an edit cannot be saved, `problem` says why, and the browser asks before leaving the page.

import { onMount } from 'svelte';
import { on } from 'svelte/events';
import { DRAFT_CHARACTERS_MAX } from './progress.ts';
import type { SaveStatus } from './progress-keeper.ts';
import { progress } from './progress-store.svelte.ts';

const SAVE_DELAY_MS = 500;

export type DraftProblem = Exclude<SaveStatus, 'kept'> | 'too long';

export class Draft {
  readonly #id: string;
  readonly #start: () => string;
  #isLoaded = $state(false);
  /** The text, once the reader has edited it in this tab. */
  #edited: string | undefined = $state();
  /** The draft that this tab may overwrite: the last one it saved, or else the one it loaded. */
  #own: string | undefined = $state();
  /** Set while an edit is waiting to be saved. */
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** Must be called while a component initializes. `start` returns the starter text. */
  constructor(id: string, start: () => string) {
    this.#id = id;
    this.#start = start;
    onMount(() => this.#load());
    // This listener can keep a page out of the back/forward cache, so it exists only when needed.
    $effect(() => this.problem && on(window, 'beforeunload', (event) => this.#onunload(event)));
  }

  get text(): string {
    return this.#edited ?? this.#stored?.draft ?? this.#start();
  }

  set text(text: string) {
    if (text === this.text) return;
    this.#edited = text;
    this.#timer ??= setTimeout(() => this.save(), SAVE_DELAY_MS);
  }

  /** Drafts that conflict with the text, newest first. */
  get others(): readonly string[] {
    const { draft, displaced = [] } = this.#stored ?? {};
    const newer = draft === undefined || draft === this.#own ? [] : [draft];
    return [...newer, ...displaced].filter((other) => other !== this.text);
  }

  get problem(): DraftProblem | undefined {
    if (this.#edited === undefined) return undefined;
    if (this.#edited.length > DRAFT_CHARACTERS_MAX) return 'too long';
    return progress.kept === 'kept' ? undefined : progress.kept;
  }

  /** Saves a pending edit, or retries a failed save. */
  save(): void {
    if (this.#timer !== undefined || this.problem) this.#write();
  }

  /** Exchanges the text with one of `others`. */
  switchTo(other: string): void {
    this.#write();
    this.#edited = other;
    this.#own = undefined;
    this.#write();
  }

  /** Deletes one of `others`. */
  discard(other: string): void {
    this.#write();
    progress.discardDraft(this.#id, other);
  }

  get #stored() {
    return this.#isLoaded ? progress.of(this.#id) : undefined;
  }

  #write(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const { text } = this;
    progress.draft(this.#id, text, this.#own);
    if (progress.of(this.#id).draft === text) this.#own = text;
  }

  /** Returns a function that stops watching the page. */
  #load(): () => void {
    progress.load();
    this.#isLoaded = true;
    // Text typed before hydration is an edit of the starter text, not of the stored draft.
    if (this.#edited === undefined) this.#own = this.#stored?.draft;
    const stops = ['visibilitychange', 'pagehide'].map((type) =>
      on(window, type, () => this.save()),
    );
    return () => {
      this.save();
      for (const stop of stops) stop();
    };
  }

  #onunload(event: Event): void {
    this.save();
    if (this.problem) event.preventDefault();
  }
}
