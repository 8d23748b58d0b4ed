// The calling side of the worker protocol, which tracks pending requests. It starts a worker, or
// uses a connection to the tab that owns a shared database.
//
// 1. Each request's promise settles with its response. If the worker dies or a message cannot be
//    deserialized, all pending requests are rejected.
// 2. Bundlers detect a worker by the literal text `new Worker(new URL('…', import.meta.url)`. They
//    emit its script next to the application's and rewrite the URL. A manual deployment must copy
//    both files.
// 3. No event reports a download that stalls or a worker that is blocked. While a call is pending,
//    the page therefore probes the worker, and ends it if it stays silent. A worker that is too
//    busy to read the probes sends heartbeats (worker-server.ts).

import { FerrisError } from '../../base/errors.ts';
import { BrowserTimeout, TIMEOUT_SECONDS, Watchdog } from '../../env/watchdog.ts';
import type { EngineEvent } from '../../trace/events.ts';
import { later } from '../scheduling.ts';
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
  postMessage(requests: readonly Request[], transfer: ArrayBufferLike[]): void;
  terminate(): void;
}

/** Watches count up from 1, and subscriptions count down from -1. */
const UNUSED_WATCH_ID = Number.MIN_SAFE_INTEGER;

export class WorkerClient {
  /** Called if the worker dies or stops responding. */
  onFailure: (() => void) | undefined;
  /** Called if the browser deletes the worker's database. */
  onRemoved: ((failure: Error) => void) | undefined;
  readonly #server: Server;
  readonly #trace: ((event: EngineEvent) => void) | undefined;
  readonly #pending = new Map<number, Pending>();
  readonly #batcher = new MessageBatcher<Request>(
    (requests, transfer) => this.#server.postMessage(requests, transfer),
    ({ id }, error) => this.#rejectUnsendable(id, error as Error),
  );
  #nextId = 1;
  #hasResponded = false;
  readonly #ending = new AbortController();
  #timeout: BrowserTimeout | undefined;
  #refusal: Error | undefined;
  /** Undefined for a connection to another tab, which tab-connection.ts monitors. */
  readonly #watchdog: Watchdog | undefined;

  /**
   * @param server a server whose responses the caller passes to `receive`. Default: a new worker.
   * @throws FERRIS_UNSUPPORTED if the page is not allowed to start a worker
   */
  constructor(trace?: ((event: EngineEvent) => void) | undefined, server?: Server) {
    this.#server = server ?? this.#startWorker();
    this.#trace = trace;
    if (server !== undefined) return;
    this.#watchdog = new Watchdog(
      () => this.#timeOut(),
      () => this.#probeIfWaiting(),
    );
    this.#probe();
  }

  /** True once the worker has been terminated, and while calls are refused. */
  get ended(): boolean {
    return this.signal.aborted || this.#refusal !== undefined;
  }

  /** Aborted when the worker is terminated. */
  get signal(): AbortSignal {
    return this.#ending.signal;
  }

  /**
   * Sends a request and resolves with its response.
   * @throws (rejects) FERRIS_CLOSED if the worker has ended, FERRIS_UNSUPPORTED if it cannot be
   *   started, or the error that the call throws in the worker
   */
  call<N extends CallName>(
    call: N,
    body: Calls[N]['request'],
    transfer: ArrayBufferLike[] = [],
  ): Promise<Calls[N]['response']> {
    if (this.ended) return Promise.reject(this.#refusal ?? this.#timeout ?? closed());
    this.#watchdog?.start();
    const id = this.#nextId++;
    return new Promise((resolve, reject) => {
      this.#pending.set(id, { call, resolve, reject });
      this.#batcher.add({ id, call, body } as Request, transfer);
    });
  }

  /** Settles the requests that these responses answer. */
  receive(responses: readonly WorkerResponse[]): void {
    this.#watchdog?.reset();
    for (const response of responses) this.#receive(response);
  }

  /** Rejects later calls, and pending ones except `close`, with `error`. Undefined ends this. */
  refuseWith(error: Error | undefined): void {
    this.#refusal = error;
    if (error === undefined) return;
    for (const { call, reject } of this.#pending.values()) if (call !== 'close') reject(error);
  }

  /** Terminates the worker immediately and rejects all pending requests. */
  end(): void {
    this.#ending.abort();
    this.#watchdog?.stop();
    this.#server.terminate();
    this.#rejectAll(this.#timeout ?? closed());
  }

  #startWorker(): Server {
    const worker = startWorker();
    worker.onmessage = ({ data }) => this.receive(data);
    worker.onerror = ({ message }) => this.#fail(message);
    worker.onmessageerror = () => this.#fail('a response could not be read');
    return worker;
  }

  /** Makes a call that the worker responds to at once, even if it has no open database. */
  #probe(): void {
    this.call('cancelWatch', UNUSED_WATCH_ID).catch(() => {});
  }

  /** Watches are expected to wait. */
  #probeIfWaiting(): void {
    const calls = [...this.#pending.values()];
    if (calls.some(({ call }) => !isWatch(call))) this.#probe();
    else this.#watchdog?.stop();
  }

  #timeOut(): void {
    if (!this.#hasResponded) {
      this.#fail(`it did not load within ${TIMEOUT_SECONDS} seconds`);
      return;
    }
    this.#timeout = new BrowserTimeout("the database's worker");
    // A shared database repeats the calls that are pending at `onFailure`. Only the watches may
    // remain, because another call could block each new worker in turn.
    for (const { call, reject } of this.#pending.values())
      if (!isWatch(call)) reject(this.#timeout);
    this.#ending.abort();
    later(() => {
      this.onFailure?.();
      this.end();
    });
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
    if ('removed' in response) {
      this.onRemoved?.(fromWire(response.removed));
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

function isWatch(call: CallName): boolean {
  return call === 'watch' || call === 'watchRange';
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
  try {
    return new Worker(new URL('../worker.ts', import.meta.url), { type: 'module' }).address;
  } catch (error) {
    const message =
      "the database's worker cannot be located; bundle the application as an ES module";
    throw new FerrisError('FERRIS_UNSUPPORTED', message, {}, error);
  }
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
