// A worker, and the calls under way in it.
//
// Each request's promise settles with its answer. If the worker dies, or what either side says
// can't be read by the other, all of them are rejected.

import { FerrisError } from '../../base/errors.ts';
import type { EngineEvent } from '../../trace/events.ts';
import { TurnPost } from './message-batcher.ts';
import { type Answer, type CallName, type Calls, fromWire, type Request } from './protocol.ts';
import { notStarted, startWorker } from './start-worker.ts';

interface Pending {
  readonly resolve: (body: never) => void;
  readonly reject: (error: unknown) => void;
}

export class WorkerLink {
  readonly #worker: Worker;
  readonly #trace: ((event: EngineEvent) => void) | undefined;
  readonly #pending = new Map<number, Pending>();
  readonly #post = new TurnPost<Request>(
    (requests, transfer) => this.#worker.postMessage(requests, transfer),
    ({ id }, error) => this.#refuse(id, error as Error),
  );
  #nextId = 1;
  #hasAnswered = false;
  #ended = false;

  /** Starts a worker. @throws FERRIS_UNSUPPORTED where the page may not */
  constructor(trace?: ((event: EngineEvent) => void) | undefined) {
    this.#worker = startWorker();
    this.#trace = trace;
    this.#worker.onmessage = ({ data }: MessageEvent<readonly Answer[]>) => {
      for (const answer of data) this.#receive(answer);
    };
    this.#worker.onerror = ({ message }) => this.#fail(message);
    this.#worker.onmessageerror = () => this.#fail('an answer of it could not be read');
  }

  /** True when the worker is gone. */
  get ended(): boolean {
    return this.#ended;
  }

  /** @throws (rejects) FERRIS_CLOSED when the worker is gone, FERRIS_UNSUPPORTED when it can't be started, and whatever the call throws in it */
  call<N extends CallName>(
    call: N,
    body: Calls[N]['request'],
    transfer: Transferable[] = [],
  ): Promise<Calls[N]['answer']> {
    if (this.#ended) return Promise.reject(closed());
    const id = this.#nextId++;
    return new Promise((resolve, reject) => {
      this.#pending.set(id, { resolve, reject });
      this.#post.add({ id, call, body } as Request, transfer);
    });
  }

  /** Ends the worker at once, and rejects what is under way. */
  end(): void {
    this.#ended = true;
    this.#worker.terminate();
    this.#rejectAll(closed());
  }

  #refuse(id: number, error: Error): void {
    const pending = this.#pending.get(id);
    this.#pending.delete(id);
    const what = `the worker can't be told that (${error.message}); give plain values`;
    pending?.reject(new FerrisError('FERRIS_INVALID_ARGUMENT', what, {}, error));
  }

  #receive(answer: Answer): void {
    this.#hasAnswered = true;
    if ('events' in answer) {
      for (const event of answer.events) this.#trace?.(event);
      return;
    }
    const pending = this.#pending.get(answer.id);
    this.#pending.delete(answer.id);
    if (answer.ok) pending?.resolve(answer.body as never);
    else pending?.reject(fromWire(answer.error));
  }

  #fail(message: string | undefined): void {
    // A file that can't be loaded is an error without a message.
    const reason = message || 'it could not be loaded';
    const stopped = `the database's worker stopped (${reason}); open it again`;
    const error = this.#hasAnswered
      ? new FerrisError('FERRIS_CLOSED', stopped)
      : notStarted(reason);
    this.#rejectAll(error);
    this.end();
  }

  #rejectAll(error: FerrisError): void {
    for (const { reject } of this.#pending.values()) reject(error);
    this.#pending.clear();
  }
}

function closed(): FerrisError {
  return new FerrisError('FERRIS_CLOSED', 'this database is closed; open it again to go on');
}
