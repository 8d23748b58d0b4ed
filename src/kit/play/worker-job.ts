// A cancelable background job that runs in its own worker. Sweeps and searches use it. For
// requests with responses, or a worker that keeps state, use `WorkerClient`.

/** Runs at most one worker at a time, and ignores late events from a worker that was stopped. */
export class WorkerJob<Request, Message> {
  readonly #createWorker: () => Worker;
  readonly #onMessage: (message: Message) => void;
  readonly #onError: () => void;
  #worker: Worker | undefined;

  /** @param onError called after the worker fails to load or throws, and has been stopped */
  constructor(
    createWorker: () => Worker,
    onMessage: (message: Message) => void,
    onError: () => void,
  ) {
    this.#createWorker = createWorker;
    this.#onMessage = onMessage;
    this.#onError = onError;
  }

  /** Stops the current worker, if any, and sends the request to a new one. */
  start(request: Request): void {
    this.stop();
    const worker = this.#createWorker();
    this.#worker = worker;
    worker.onmessage = ({ data }: MessageEvent<Message>) => {
      if (worker === this.#worker) this.#onMessage(data);
    };
    worker.onerror = (event) => {
      event.preventDefault();
      if (worker !== this.#worker) return;
      this.stop();
      this.#onError();
    };
    worker.postMessage(request);
  }

  /** Terminates the current worker, if any. */
  stop(): void {
    this.#worker?.terminate();
    this.#worker = undefined;
  }
}
