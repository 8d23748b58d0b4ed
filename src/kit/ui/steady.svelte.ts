// Keeps a figure's suggestion from changing while a press plays, so that its controls stay calm.

export class Steady<T> {
  #held: { readonly value: T } | undefined;
  readonly #isHeld: () => boolean;
  readonly #read: () => T;

  /** The result of `read` or, while `isHeld` is true, its last result from before. */
  readonly value: T = $derived.by(() => {
    if (!this.#isHeld() || !this.#held) this.#held = { value: this.#read() };
    return this.#held.value;
  });

  constructor(isHeld: () => boolean, read: () => T) {
    this.#isHeld = isHeld;
    this.#read = read;
  }
}
