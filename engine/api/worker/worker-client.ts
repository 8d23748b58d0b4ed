// The calling side of the worker protocol, which tracks pending requests. It starts a worker, or
// uses a connection to the tab that owns a shared database.
//
// 1. Each request's promise settles with its response. If the worker dies or a message cannot be
//    deserialized, all pending requests are rejected.
// 2. Bundlers detect a worker by the literal text `new Worker(new URL('…', import.meta.url)`. They
//    emit its script next to the application's and rewrite the URL. A manual deployment must copy
//    both files.
// 3. The browser ends a worker together with its page, and discards the messages that it has not
//    read. A page that is leaving runs no further tasks and cannot await a response, so it blocks
//    briefly while the worker logs its last writes.

import { FerrisError } from '../../base/errors.ts';
import type { EngineEvent } from '../../trace/events.ts';
import {
  type CallName,
  type Calls,
  fromWire,
  MessageBatcher,
  type Request,
  type WorkerResponse,
} from './protocol.ts';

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

/** A stand-in for `Worker` that captures the URL after the bundler has rewritten it. */
class UrlProbe {
  readonly address: string;

  constructor(address: URL, _options: WorkerOptions) {
    this.address = address.href;
  }
}

/** Returns the URL of the worker's script. */
function workerAddress(Worker: typeof UrlProbe = UrlProbe): string {
  return new Worker(new URL('../worker.ts', import.meta.url), { type: 'module' }).address;
}

/**
 * Starts the worker. A failure to load its script is reported later, as an error event.
 * @throws FERRIS_UNSUPPORTED if the page is not allowed to start it
 */
function startWorker(): Worker {
  const address = workerAddress();
  try {
    // Some bundlers, such as those of Next.js, replace the URL with a path.
    const { href, origin } = new URL(address, globalThis.location?.href);
    if (origin !== globalThis.origin) return startCrossOrigin(href);
    return new Worker(new URL('../worker.ts', import.meta.url), {
      type: 'module',
      name: 'ferrisdb',
    });
  } catch (error) {
    throw notStarted((error as Error).message, error);
  }
}

function notStarted(reason: string, cause?: unknown): FerrisError {
  const message = `the database's worker could not be started from ${workerAddress()} (${reason}); serve the file there and allow it in the page's CSP`;
  return new FerrisError('FERRIS_UNSUPPORTED', message, {}, cause);
}

/** The blob URL of the same-origin loader, which all of a page's workers share. */
let loaderUrl: string | undefined;

/**
 * Browsers do not start cross-origin workers, so a small same-origin worker imports the script. A
 * page's Content Security Policy can forbid this with `worker-src` or `script-src`.
 */
function startCrossOrigin(address: string): Worker {
  const code = `import ${JSON.stringify(address)};`;
  loaderUrl ??= URL.createObjectURL(new Blob([code], { type: 'text/javascript' }));
  return new Worker(loaderUrl, { type: 'module', name: 'ferrisdb' });
}

/** A worker normally logs a write within a millisecond. The sync may finish after the page. */
const NAVIGATING_MS = 50;
/** A tab that closes is already hidden, so the user does not wait. Its worker is ended sooner. */
const CLOSING_MS = 200;

/**
 * Blocks in `pagehide` if a write is pending. Returns a function to call after each message to the
 * worker, which does the same from then on.
 */
function protectLastWrites(isWriting: () => boolean, signal: AbortSignal): () => void {
  let blockMs = 0;
  const block = (): void => {
    if (blockMs === 0 || !isWriting()) return;
    for (const endMs = performance.now() + blockMs; performance.now() < endMs; );
  };
  const follow = ({ type }: Event): void => {
    if (type === 'pageshow') blockMs = 0;
    else blockMs = document.visibilityState === 'hidden' ? CLOSING_MS : NAVIGATING_MS;
    block();
  };
  for (const type of ['pagehide', 'pageshow'])
    globalThis.addEventListener?.(type, follow, { signal, capture: true });
  return block;
}
