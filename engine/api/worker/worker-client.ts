// The calling side of the worker protocol, which tracks pending requests. It starts a worker, or
// uses a connection to the tab that owns a shared database.
//
// Each request's promise settles with its response. If the worker dies or a message cannot be
// deserialized, all pending requests are rejected.

import { FerrisError } from '../../base/errors.ts';
import type { EngineEvent } from '../../trace/events.ts';
import { protectLastWrites } from './last-writes.ts';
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
  readonly call: CallName;
  readonly resolve: (body: never) => void;
  readonly reject: (error: unknown) => void;
}

/** The destination of the requests, such as a `Worker`. */
interface Server {
  postMessage(requests: readonly Request[], transfer: Transferable[]): void;
  terminate(): void;
}

/** A download that stalls causes no error event. */
const LOAD_TIMEOUT_MS = 30_000;

export class WorkerClient {
  /** Called if the worker dies, before the pending requests are rejected. */
  onFailure: (() => void) | undefined;
  readonly #server: Server;
  readonly #trace: ((event: EngineEvent) => void) | undefined;
  readonly #pending = new Map<number, Pending>();
  readonly #batcher = new MessageBatcher<Request>(
    (requests, transfer) => this.#server.postMessage(requests, transfer),
    ({ id }, error) => this.#rejectUnsendable(id, error as Error),
  );
  #nextId = 1;
  #hasResponded = false;
  #ended = false;
  #loadTimer: ReturnType<typeof setTimeout> | undefined;

  /**
   * @param server a server whose responses the caller passes to `receive`. Default: a new worker.
   * @throws FERRIS_UNSUPPORTED if the page is not allowed to start a worker
   */
  constructor(trace?: ((event: EngineEvent) => void) | undefined, server?: Server) {
    this.#server = server ?? this.#startWorker();
    this.#trace = trace;
    if (server === undefined) this.#limitLoadTime();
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
      this.#pending.set(id, { call, resolve, reject });
      this.#batcher.add({ id, call, body } as Request, transfer);
    });
  }

  /** Settles the requests that these responses answer. */
  receive(responses: readonly WorkerResponse[]): void {
    for (const response of responses) this.#receive(response);
  }

  /** Terminates the worker immediately and rejects all pending requests. */
  end(): void {
    this.#ended = true;
    clearTimeout(this.#loadTimer);
    this.#server.terminate();
    this.#rejectAll(closed());
  }

  #startWorker(): Server {
    const worker = startWorker();
    worker.onmessage = ({ data }) => this.receive(data);
    worker.onerror = ({ message }) => this.#fail(message);
    worker.onmessageerror = () => this.#fail('a response could not be read');
    const isWriting = (): boolean =>
      [...this.#pending.values()].some(({ call }) => call === 'write' || call === 'commit');
    const listeners = new AbortController();
    const afterPost = protectLastWrites(isWriting, listeners.signal);
    return {
      postMessage(requests, transfer) {
        worker.postMessage(requests, transfer);
        afterPost();
      },
      terminate() {
        listeners.abort();
        worker.terminate();
      },
    };
  }

  /** The first real call can take long, so this makes one that the worker rejects at once. */
  #limitLoadTime(): void {
    const reason = `it did not load within ${LOAD_TIMEOUT_MS / 1000} seconds`;
    this.#loadTimer = setTimeout(() => this.#fail(reason), LOAD_TIMEOUT_MS);
    this.call('latencies', undefined).catch(() => clearTimeout(this.#loadTimer));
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
    this.onFailure?.();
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
