// The monitoring port. It is read-only and unauthenticated, and it exposes no keys or values.
//
//     GET /health     200 {"healthy":true}, or 503 {"healthy":false,"reason":"..."}
//     GET /metrics    Prometheus text format

import { once } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { FerrisError } from '../../base/errors.ts';
import { type Address, formatAddress } from './address.ts';

/** Idle connections must not use up the file descriptors that the database needs. */
const CONNECTIONS_MAX = 64;
const IDLE_TIMEOUT_MS = 10_000;

export interface Monitored {
  /** Returns the reason that the server is unhealthy, or undefined if it is healthy. */
  problem(): string | undefined;
  metrics(): string;
}

export interface HttpListener {
  readonly address: string;
  /** Closes the port and every connection without waiting for requests in flight. */
  close(): void;
}

/** @throws FERRIS_IO */
export async function listenHttp(address: Address, source: Monitored): Promise<HttpListener> {
  // Imported on demand because every user of the package loads this file.
  const { createServer } = await import('node:http');
  const server = createServer((request, response) => respond(request, response, source));
  server.maxConnections = CONNECTIONS_MAX;
  server.timeout = IDLE_TIMEOUT_MS;
  try {
    await once(server.listen(address), 'listening');
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const reason = code === 'EADDRINUSE' ? 'the port is in use' : message;
    const text = `could not listen for HTTP on ${formatAddress(address)}: ${reason}; choose another address`;
    throw new FerrisError('FERRIS_IO', text, {}, error);
  }
  server.on('error', () => {}); // a failed accept affects only that connection
  return {
    address: formatAddress({ host: address.host, port: (server.address() as AddressInfo).port }),
    close: () => server.close().closeAllConnections(),
  };
}

function respond(request: IncomingMessage, response: ServerResponse, source: Monitored): void {
  const send = (status: number, type: string, body: string): void => {
    response.writeHead(status, { 'Content-Type': type, 'Cache-Control': 'no-store' }).end(body);
  };
  const path = request.url?.split('?')[0];
  if (request.method !== 'GET' && request.method !== 'HEAD') {
    response.writeHead(405, { Allow: 'GET, HEAD' }).end();
  } else if (path === '/metrics') {
    send(200, 'text/plain; version=0.0.4; charset=utf-8', source.metrics());
  } else if (path === '/health') {
    const reason = source.problem();
    const healthy = reason === undefined;
    send(healthy ? 200 : 503, 'application/json', `${JSON.stringify({ healthy, reason })}\n`);
  } else send(404, 'text/plain', 'Not found. Use /health or /metrics.\n');
}
