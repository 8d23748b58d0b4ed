// Vite configuration. The `prerender` plugin renders the app in Node, as a framework such as
// SvelteKit would. An app without server rendering needs only the Svelte plugin.

import { svelte } from '@sveltejs/vite-plugin-svelte';
import { createServer, defineConfig, type Plugin } from 'vite';

/** Inserts the server-rendered app into index.html. A build starts a temporary server to do so. */
const prerender: Plugin = {
  name: 'prerender',
  async transformIndexHtml(html, { server }) {
    const vite =
      server ??
      (await createServer({
        server: { middlewareMode: true, ws: false },
        // The development server must not reuse dependencies that were bundled for production.
        cacheDir: 'node_modules/.vite-prerender',
      }));
    try {
      const { renderApp } = await vite.ssrLoadModule('/src/server.ts');
      return html.replace('<!--app-->', renderApp);
    } finally {
      if (vite !== server) await vite.close();
    }
  },
};

export default defineConfig({ plugins: [svelte(), prerender] });
