// node scripts/site-server.ts PORT
//
// Serves a built site for tests and measurements, with the headers, redirects and error page of
// GitHub Pages. A test can stop the server, restart it on the same port and give it another build,
// to simulate going offline and deploying an update.

import { hash } from 'node:crypto';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { base, outDir } from './build/address.mjs';

const TYPES: Record<string, string> = {
  '.css': 'text/css',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.png': 'image/png',
  '.webp': 'image/webp',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain',
  '.wasm': 'application/wasm',
  '.webmanifest': 'application/manifest+json',
  '.woff2': 'font/woff2',
};

interface SiteServerOptions {
  /** By default, any free port. */
  readonly port?: number;
  /** Compresses text, as Pages does. Only measurements of loading time need this. */
  readonly gzip?: boolean;
}

export class SiteServer {
  /** The folder with the built site. */
  root: string;
  /** Files that the server doesn't find, though they are there. */
  hides: (path: string) => boolean = () => false;
  /** The path of every request so far. */
  readonly requested = new Set<string>();
  private readonly base: string;
  private server: Server | undefined;
  private port: number;
  private readonly gzip: boolean;

  constructor(root: string, base: string, { port = 0, gzip = false }: SiteServerOptions = {}) {
    this.root = root;
    this.base = base;
    this.port = port;
    this.gzip = gzip;
  }

  /** The address of the home page. */
  get home(): string {
    return `http://localhost:${this.port}${this.base}`;
  }

  async start(): Promise<void> {
    const server = createServer((request, response) => this.respond(request, response));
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

  private respond({ url = '/', headers }: IncomingMessage, response: ServerResponse): void {
    const { pathname, search } = new URL(url, this.home);
    this.requested.add(pathname);
    const found = this.fileAt(pathname);
    if (!pathname.endsWith('/') && this.fileAt(`${pathname}/`)) {
      response.writeHead(301, { Location: `${pathname}/${search}` }).end();
      return;
    }
    const file = found ?? join(this.root, '404.html');
    const content = readFileSync(file);
    const type = TYPES[extname(file)] ?? 'application/octet-stream';
    const etag = `"${hash('sha1', content)}"`;
    const isCompressed = this.gzip && /^text|svg/.test(type);
    const isUnchanged = headers['if-none-match'] === etag;
    response.writeHead(!found ? 404 : isUnchanged ? 304 : 200, {
      'Access-Control-Allow-Origin': '*',
      'Content-Type': type,
      ...(found && { 'Cache-Control': 'max-age=600', ETag: etag }),
      ...(isCompressed && { 'Content-Encoding': 'gzip' }),
    });
    response.end(isCompressed ? gzipSync(content) : content);
  }

  /** Built files have plain names, so the path is not decoded and cannot leave the root. */
  private fileAt(path: string): string | undefined {
    if (!path.startsWith(this.base)) return undefined;
    const below = path.slice(this.base.length);
    const file = join(this.root, below.replace(/(^|\/)$/, '$1index.html'));
    return !this.hides(below) && existsSync(file) && statSync(file).isFile() ? file : undefined;
  }
}

if (import.meta.main) await new SiteServer(outDir, base, { port: Number(process.argv[2]) }).start();
