// The page's side of the worker protocol, which starts a worker and tracks pending requests.
//
// Each request's promise settles with its response. If the worker dies or a message cannot be
// deserialized, all pending requests are rejected.

import { FerrisError } from '../../base/errors.ts';
import type { EngineEvent } from '../../trace/events.ts';
import { MessageBatcher } from './message-batcher.ts';
import {
  type CallName,
  type Calls,
  fromWire,
  type Request,
  type WorkerResponse,
} from './protocol.ts';
import { notStarted, startWorker } from './start-worker.ts';

interface Pending {
  readonly resolve: (body: never) => void;
  readonly reject: (error: unknown) => void;
}

export class WorkerClient {
  readonly #worker: Worker;
  readonly #trace: ((event: EngineEvent) => void) | undefined;
  readonly #pending = new Map<number, Pending>();
  readonly #batcher = new MessageBatcher<Request>(
    (requests, transfer) => this.#worker.postMessage(requests, transfer),
    ({ id }, error) => this.#rejectUnsendable(id, error as Error),
  );
  #nextId = 1;
  #hasResponded = false;
  #ended = false;

  /** Starts a worker. @throws FERRIS_UNSUPPORTED if the page is not allowed to */
  constructor(trace?: ((event: EngineEvent) => void) | undefined) {
    this.#worker = startWorker();
    this.#trace = trace;
    this.#worker.onmessage = ({ data }: MessageEvent<readonly WorkerResponse[]>) => {
      for (const response of data) this.#receive(response);
    };
    this.#worker.onerror = ({ message }) => this.#fail(message);
    this.#worker.onmessageerror = () => this.#fail('a response could not be read');
  }

  /** True once the worker has been terminated. */
  get ended(): boolean {
    return this.#ended;
  }

  /**
   * Sends a request and resolves with its response.
   * @throws (rejects) FERRIS_CLOSED if the worker has ended, FERRIS_UNSUPPORTED if it cannot be
   *   started, or the error that the call throws in the worker
   */
  call<N extends CallName>(
    call: N,
    body: Calls[N]['request'],
    transfer: Transferable[] = [],
  ): Promise<Calls[N]['response']> {
    if (this.#ended) return Promise.reject(closed());
    const id = this.#nextId++;
    return new Promise((resolve, reject) => {
      this.#pending.set(id, { resolve, reject });
      this.#batcher.add({ id, call, body } as Request, transfer);
    });
  }

  /** Terminates the worker immediately and rejects all pending requests. */
  end(): void {
    this.#ended = true;
    this.#worker.terminate();
    this.#rejectAll(closed());
  }

  #rejectUnsendable(id: number, error: Error): void {
    const pending = this.#pending.get(id);
    this.#pending.delete(id);
    const message = `cannot send the arguments to the worker (${error.message}); pass plain values`;
    pending?.reject(new FerrisError('FERRIS_INVALID_ARGUMENT', message, {}, error));
  }

  #receive(response: WorkerResponse): void {
    this.#hasResponded = true;
    if ('events' in response) {
      for (const event of response.events) this.#trace?.(event);
      return;
    }
    const pending = this.#pending.get(response.id);
    this.#pending.delete(response.id);
    if (response.ok) pending?.resolve(response.body as never);
    else pending?.reject(fromWire(response.error));
  }

  #fail(message: string | undefined): void {
    // If the script fails to load, the error event has no message.
    const reason = message || 'it could not be loaded';
    const stopped = `the database's worker stopped (${reason}); open it again`;
    const error = this.#hasResponded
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
  return new FerrisError('FERRIS_CLOSED', 'this database is closed; reopen it to continue');
}
