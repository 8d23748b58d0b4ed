// The worker that runs a store on OPFS: where its file is, and how it is started.
//
// Bundlers know a worker by the very words `new Worker(new URL('…', import.meta.url)`. They put its
// file beside the program's and its new address in their place; a copy by hand takes both files.
//
// No browser starts a worker from another origin. There a small one of this origin is started,
// which imports the file. A page's policy may forbid that, with `worker-src` or `script-src`.

import { FerrisError } from '../../base/errors.ts';

/** Stands in a worker's place, to learn the address that it would be started from. */
class Asked {
  readonly address: string;

  constructor(address: URL, _options: WorkerOptions) {
    this.address = address.href;
  }
}

/** Of the worker's file. */
function workerAddress(Worker: typeof Asked = Asked): string {
  return new Worker(new URL('../worker.ts', import.meta.url), { type: 'module' }).address;
}

/** Whether it loads, it says later. @throws FERRIS_UNSUPPORTED where the page may not start it */
export function startWorker(): Worker {
  const address = workerAddress();
  try {
    if (new URL(address).origin !== globalThis.origin) return startFromElsewhere(address);
    return new Worker(new URL('../worker.ts', import.meta.url), {
      type: 'module',
      name: 'ferrisdb',
    });
  } catch (error) {
    throw notStarted((error as Error).message, error);
  }
}

export function notStarted(reason: string, cause?: unknown): FerrisError {
  const message = `the database's worker could not be started from ${workerAddress()} (${reason}); put its file there, and let the page's policy allow it`;
  return new FerrisError('FERRIS_UNSUPPORTED', message, {}, cause);
}

/** One is enough for all workers of a page. */
let importing: string | undefined;

function startFromElsewhere(address: string): Worker {
  const code = `import ${JSON.stringify(address)};`;
  importing ??= URL.createObjectURL(new Blob([code], { type: 'text/javascript' }));
  return new Worker(importing, { type: 'module', name: 'ferrisdb' });
}
