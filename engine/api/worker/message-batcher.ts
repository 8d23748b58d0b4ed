// Batches the messages of one event-loop tick into a single `postMessage` call, because most of
// that call's cost is fixed.

import { soon } from '../scheduling.ts';

/** A smaller buffer is copied, which is cheaper than transferring it. */
const TRANSFER_BYTES_MIN = 1024;

type Post<M> = (messages: readonly M[], transfer: Transferable[]) => void;

/** Collects messages and posts them together in a microtask. */
export class MessageBatcher<M> {
  readonly #post: Post<M>;
  readonly #onError: (message: M, error: unknown) => void;
  #messages: M[] = [];
  #transfer: Transferable[] = [];

  /** @param onError called for a message that cannot be cloned; the others are still sent */
  constructor(post: Post<M>, onError: (message: M, error: unknown) => void) {
    this.#post = post;
    this.#onError = onError;
  }

  /** Queues a message. The caller must not modify its contents afterward. */
  add(message: M, transfer: readonly Transferable[]): void {
    if (this.#messages.length === 0) soon(() => this.#send());
    this.#messages.push(message);
    for (const item of transfer) {
      const isSmall = item instanceof ArrayBuffer && item.byteLength < TRANSFER_BYTES_MIN;
      if (!isSmall) this.#transfer.push(item);
    }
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

  /** Copies instead of transferring, because this rare path cannot tell which buffers to move. */
  #sendAlone(message: M): void {
    try {
      this.#post([message], []);
    } catch (error) {
      this.#onError(message, error);
    }
  }
}
