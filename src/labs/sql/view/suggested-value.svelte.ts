// The value of a field that offers a suggestion. A suggestion can arrive late, as the result of an
// earlier request, so it never replaces an edit that the reader has not submitted.

export class SuggestedValue<T> {
  readonly #suggest: () => T;
  /** The suggestion, or the submitted value until the next suggestion. */
  #offered: T = $derived.by(() => this.#suggest());
  #edit: { readonly value: T } | undefined = $state.raw();

  constructor(suggest: () => T) {
    this.#suggest = suggest;
  }

  get value(): T {
    const offered = this.#offered; // read during an edit too, so that it stays current
    return this.#edit ? this.#edit.value : offered;
  }
  set value(value: T) {
    this.#edit = { value };
  }

  /** Lets the next suggestion replace the value. */
  submit(): void {
    this.#offered = this.value;
    this.#edit = undefined;
  }
}
