// Messages of one turn cross to the other thread as one: most of what a message costs is its own.

type Post<M> = (messages: readonly M[], transfer: Transferable[]) => void;

/** Collects messages until the turn is over. */
export class TurnPost<M> {
  readonly #post: Post<M>;
  readonly #refused: (message: M, error: unknown) => void;
  #messages: M[] = [];
  #transfer: Transferable[] = [];

  /** @param refused hears of a message that can't be cloned; the others cross without it */
  constructor(post: Post<M>, refused: (message: M, error: unknown) => void) {
    this.#post = post;
    this.#refused = refused;
  }

  /** Nobody may change what is in the message any more. */
  add(message: M, transfer: readonly Transferable[]): void {
    if (this.#messages.length === 0) queueMicrotask(() => this.#send());
    this.#messages.push(message);
    this.#transfer.push(...transfer);
  }

  #send(): void {
    const messages = this.#messages;
    const transfer = this.#transfer;
    this.#messages = [];
    this.#transfer = [];
    try {
      this.#post(messages, transfer);
    } catch {
      for (const message of messages) this.#sendAlone(message);
    }
  }

  /** Copied, not transferred: which memory is whose isn't known any more, and this is rare. */
  #sendAlone(message: M): void {
    try {
      this.#post([message], []);
    } catch (error) {
      this.#refused(message, error);
    }
  }
}
