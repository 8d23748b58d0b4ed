// The page's connection to the worker of the "Try your store" panel.
//
// 1. The worker starts with the first command, so the panel costs nothing until it is used.
// 2. A command that exceeds the time limit terminates the worker, and the next starts a new one.

import type { Command, Response, WorkerMessage } from './protocol.ts';

const BOOT_MS_MAX = 60_000;
const COMMAND_MS_MAX = 10_000;

const NOT_LOADED = 'Part of this page could not be loaded. Check your connection and try again.';
const TIMED_OUT =
  `Your code timed out after ${COMMAND_MS_MAX / 1000} seconds. ` +
  'The next call starts with an empty disk.';

export class Connection {
  #worker: Worker | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** Never rejects. Call it again only after the previous call has finished. */
  async send(command: Command): Promise<Response> {
    try {
      const worker = this.#worker ?? (await this.#start());
      worker.postMessage(command);
      return (await this.#receive(worker, COMMAND_MS_MAX, TIMED_OUT)) as Response;
    } catch (error) {
      this.close();
      return { lines: [{ kind: 'error', text: (error as Error).message }], files: [] };
    }
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#worker?.terminate();
    this.#worker = undefined;
  }

  async #start(): Promise<Worker> {
    const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
    this.#worker = worker;
    await new Promise((resolve, reject) => {
      worker.onerror = () => reject(new Error(NOT_LOADED));
      this.#receive(worker, BOOT_MS_MAX, NOT_LOADED).then(resolve, reject);
    });
    // Later errors come from the reader's timers, and must not reach the page.
    worker.onerror = (event) => event.preventDefault();
    return worker;
  }

  #receive(worker: Worker, limitMs: number, late: string): Promise<WorkerMessage> {
    return new Promise((resolve, reject) => {
      this.#timer = setTimeout(() => reject(new Error(late)), limitMs);
      worker.onmessage = ({ data }: MessageEvent<WorkerMessage>) => {
        clearTimeout(this.#timer);
        resolve(data);
      };
    });
  }
}
