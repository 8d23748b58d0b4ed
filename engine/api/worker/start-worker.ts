// Locates and starts the worker that runs a store on OPFS.
//
// Bundlers detect a worker by the literal text `new Worker(new URL('…', import.meta.url)`. They
// emit its script next to the application's and rewrite the URL. A manual deployment must copy both
// files.
//
// Browsers do not start cross-origin workers, so in that case a small same-origin worker imports
// the script. A page's Content Security Policy can forbid this with `worker-src` or `script-src`.

import { FerrisError } from '../../base/errors.ts';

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
export function startWorker(): Worker {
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

export function notStarted(reason: string, cause?: unknown): FerrisError {
  const message = `the database's worker could not be started from ${workerAddress()} (${reason}); serve the file there and allow it in the page's CSP`;
  return new FerrisError('FERRIS_UNSUPPORTED', message, {}, cause);
}

/** The blob URL of the same-origin loader, which all of a page's workers share. */
let loaderUrl: string | undefined;

function startCrossOrigin(address: string): Worker {
  const code = `import ${JSON.stringify(address)};`;
  loaderUrl ??= URL.createObjectURL(new Blob([code], { type: 'text/javascript' }));
  return new Worker(loaderUrl, { type: 'module', name: 'ferrisdb' });
}
