// Makes the development server load new pages before it responds. Astro reloads its content
// configuration whenever a page changes, and `refreshContent` silently does nothing during that
// time. The loader therefore confirms each refresh, and an unconfirmed refresh is repeated.

import type { RefreshContentOptions } from 'astro';
import type { Loader } from 'astro/loaders';

const RETRY_DELAY_MS = 100;
const ATTEMPTS_MAX = 300;

/** Returns a loader that tells `refreshUntilConfirmed` when it has run. */
export function withConfirmation(loader: Loader): Loader {
  return {
    ...loader,
    async load(context) {
      await loader.load(context);
      if (context.refreshContextData) context.refreshContextData['isConfirmed'] = true;
    },
  };
}

/** Resolves when the pages are loaded. Rejects if Astro keeps ignoring the request. */
export async function refreshUntilConfirmed(
  refreshContent: (options: RefreshContentOptions) => Promise<void>,
): Promise<void> {
  const context = { isConfirmed: false };
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    await refreshContent({ context });
    if (context.isConfirmed) return;
    await new Promise((resolve) => setTimeout(resolve, RETRY_DELAY_MS));
  }
  throw new Error('Astro did not load the new pages; check content.config.ts for errors');
}
