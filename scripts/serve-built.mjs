// Serves a built site for measurements. Like GitHub Pages, it gzips everything except fonts and
// images. Tests that stop or modify their server use tests/e2e/site-server.ts.

import { createReadStream, existsSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { createGzip } from 'node:zlib';

const TYPES = {
  '.css': 'text/css',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.svg': 'image/svg+xml',
};

/** @returns the URL of the home page, and `stop` */
export async function serveBuilt(folder, base) {
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url, 'http://localhost');
    const page = pathname.endsWith('/') ? 'index.html' : '';
    const file = join(folder, pathname.slice(base.length), page);
    if (!pathname.startsWith(base) || !existsSync(file)) {
      response.writeHead(404).end();
      return;
    }
    const type = TYPES[extname(file)];
    response.setHeader('content-type', type ?? 'application/octet-stream');
    if (type === undefined) {
      createReadStream(file).pipe(response);
      return;
    }
    response.setHeader('content-encoding', 'gzip');
    createReadStream(file).pipe(createGzip()).pipe(response);
  });
  await new Promise((resolve) => server.listen(0, 'localhost', resolve));
  return {
    home: `http://localhost:${server.address().port}${base}`,
    stop: () => server.close(),
  };
}
