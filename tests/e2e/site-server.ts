// A per-test server for a built site. It can be stopped, restarted on the same port and given
// another build, to simulate going offline and deploying an update.

import { existsSync, readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';

const TYPES: Record<string, string> = {
  '.css': 'text/css',
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.webmanifest': 'application/manifest+json',
  '.woff2': 'font/woff2',
};

export class SiteServer {
  /** The folder with the built site. */
  root: string;
  /** Files that the server doesn't find, though they are there. */
  hides: (path: string) => boolean = () => false;
  private readonly base: string;
  private server: Server | undefined;
  private port = 0;

  constructor(root: string, base: string) {
    this.root = root;
    this.base = base;
  }

  /** The address of the home page. */
  get home(): string {
    return `http://localhost:${this.port}${this.base}`;
  }

  async start(): Promise<void> {
    const server = createServer(({ url }, response) => {
      const path = decodeURIComponent(new URL(url ?? '/', this.home).pathname);
      const file = this.fileAt(path);
      const type = TYPES[extname(file ?? '.html')] ?? 'application/octet-stream';
      response.writeHead(file ? 200 : 404, { 'Content-Type': type, 'Cache-Control': 'no-cache' });
      response.end(file ? readFileSync(file) : 'Not found');
    });
    await new Promise<void>((resolve) => server.listen(this.port, 'localhost', resolve));
    this.port = (server.address() as AddressInfo).port;
    this.server = server;
  }

  async stop(): Promise<void> {
    const { server } = this;
    this.server = undefined;
    if (!server) return;
    const closed = new Promise((resolve) => server.close(resolve));
    server.closeAllConnections();
    await closed;
  }

  private fileAt(path: string): string | undefined {
    if (!path.startsWith(this.base)) return undefined;
    const below = path.slice(this.base.length);
    const file = join(this.root, below.replace(/(^|\/)$/, '$1index.html'));
    return !this.hides(below) && extname(file) && existsSync(file) ? file : undefined;
  }
}
