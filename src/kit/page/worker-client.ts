// The page's connection to a worker that calls `serveCalls`.
//
// 1. The worker starts with the first call, and a call after `stop` starts a new one.
// 2. Calls wait until the worker has loaded, so a slow download does not count against a time limit.
// 3. Stopping terminates the worker, so it also interrupts a call that never yields.

import type { CallRequest, WorkerCalls, WorkerMessage } from './worker-calls.ts';

const LOAD_MS_MAX = 60_000;
const NOT_LOADED = 'Part of this page could not be loaded. Check your connection and try again.';

/** The reason that a call has no response. */
export class WorkerError extends Error {
  /** `thrown`: the call threw. `failed`: the worker did not load, or threw outside a call. */
  readonly kind: 'thrown' | 'failed' | 'timeout' | 'stopped';

  constructor(kind: WorkerError['kind'], message: string) {
    super(message);
    this.kind = kind;
  }
}

interface PendingCall {
  readonly send: () => void;
  readonly resolve: (response: never) => void;
  readonly reject: (error: WorkerError) => void;
}

export class WorkerClient<Calls extends WorkerCalls<Calls>, Progress = never> {
  readonly #createWorker: () => Worker;
  readonly #onProgress: ((progress: Progress) => void) | undefined;
  readonly #pending = new Map<number, PendingCall>();
  #worker: Worker | undefined;
  /** Defined while the worker is loading. */
  #loadTimer: ReturnType<typeof setTimeout> | undefined;
  #nextId = 1;

  constructor(createWorker: () => Worker, onProgress?: (progress: Progress) => void) {
    this.#createWorker = createWorker;
    this.#onProgress = onProgress;
  }

  /**
   * @param limitMs the worker is stopped if it has not responded after this long
   * @throws (rejects) `WorkerError`
   */
  call<Name extends keyof Calls>(
    name: Name,
    request: Parameters<Calls[Name]>[0],
    limitMs?: number,
  ): Promise<Awaited<ReturnType<Calls[Name]>>> {
    const id = this.#nextId++;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const send = (): void => {
      this.#worker?.postMessage({ id, name, request } satisfies CallRequest);
      if (limitMs === undefined) return;
      const message = `The code did not respond for ${limitMs / 1_000} seconds, so it was stopped.`;
      timer = setTimeout(() => this.#terminate(new WorkerError('timeout', message)), limitMs);
    };
    return new Promise<never>((resolve, reject) => {
      this.#pending.set(id, { send, resolve, reject });
      if (this.#worker === undefined) this.#start();
      else if (this.#loadTimer === undefined) send();
    }).finally(() => {
      clearTimeout(timer);
      this.#pending.delete(id);
    });
  }

  /** Terminates the worker, if any, and rejects the pending calls with this message. */
  stop(message = 'Stopped.'): void {
    this.#terminate(new WorkerError('stopped', message));
  }

  #start(): void {
    const failToLoad = (): void => this.#terminate(new WorkerError('failed', NOT_LOADED));
    try {
      this.#worker = this.#createWorker();
    } catch (error) {
      this.#terminate(new WorkerError('failed', (error as Error).message));
      return;
    }
    this.#loadTimer = setTimeout(failToLoad, LOAD_MS_MAX);
    this.#worker.onmessage = ({ data }) => this.#receive(data);
    this.#worker.onerror = (event) => {
      event.preventDefault();
      if (this.#loadTimer !== undefined) failToLoad();
      else this.#rejectAll(new WorkerError('failed', event.message));
    };
  }

  /** The reader's code can post anything, so unknown messages are ignored. */
  #receive(message: WorkerMessage<Progress> | undefined): void {
    if (message?.kind === 'progress') this.#onProgress?.(message.progress);
    if (message?.kind === 'response')
      this.#pending.get(message.id)?.resolve(message.response as never);
    if (message?.kind === 'thrown')
      this.#pending.get(message.id)?.reject(new WorkerError('thrown', message.message));
    if (message?.kind !== 'ready' || this.#loadTimer === undefined) return;
    this.#endLoading();
    for (const { send } of this.#pending.values()) send();
  }

  #endLoading(): void {
    clearTimeout(this.#loadTimer);
    this.#loadTimer = undefined;
  }

  #terminate(error: WorkerError): void {
    this.#endLoading();
    // Events of a terminated worker may still be in flight.
    if (this.#worker) Object.assign(this.#worker, { onmessage: null, onerror: null }).terminate();
    this.#worker = undefined;
    this.#rejectAll(error);
  }

  #rejectAll(error: WorkerError): void {
    for (const { reject } of this.#pending.values()) reject(error);
    this.#pending.clear();
  }
}
