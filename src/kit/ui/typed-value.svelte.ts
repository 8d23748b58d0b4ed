// The value of a figure's field: a suggestion until the reader types, and then their text until they
// start over.

import type { AnyPlayer } from '../play/player.svelte.ts';

export class TypedValue<T> {
  readonly #player: AnyPlayer;
  readonly #suggest: () => T;
  #typed: { readonly value: T } | undefined = $derived.by(() => void this.#player.attempt);
  /** True from the reader's typing until their next press. */
  isEdited: boolean = $derived.by(() => {
    void this.#player.run;
    return false;
  });

  constructor(player: AnyPlayer, suggest: () => T) {
    this.#player = player;
    this.#suggest = suggest;
  }

  get value(): T {
    return this.#typed ? this.#typed.value : this.#suggest();
  }
  set value(value: T) {
    [this.#typed, this.isEdited] = [{ value }, true];
  }
}
