// Plain TCP without a secret, and TLS with a pre-shared key (RFC 4279, 5489) if there is one.
//
// A pre-shared key authenticates both sides and encrypts the connection without certificates.

import { createHash } from 'node:crypto';
import { once } from 'node:events';
import * as net from 'node:net';
import * as tls from 'node:tls';
import { FerrisError } from '../../base/errors.ts';
import { type Address, formatAddress } from './address.ts';

const CIPHERS = { ciphers: 'ECDHE-PSK-CHACHA20-POLY1305', maxVersion: 'TLSv1.2' } as const;
const IDENTITY = 'ferrisdb';
/** A shorter secret could be guessed offline from one recorded handshake. */
const SECRET_CHARACTERS_MIN = 20;
const HANDSHAKE_TIMEOUT_MS = 5_000;
const KEEP_ALIVE_MS = 5_000;

/** @throws FERRIS_INVALID_ARGUMENT */
export function keyOf(secret: string): Buffer {
  const trimmed = secret.trim();
  if (trimmed.length >= SECRET_CHARACTERS_MIN) return createHash('sha256').update(trimmed).digest();
  const message = `the secret must have ${SECRET_CHARACTERS_MIN} characters or more; generate one with "openssl rand -hex 32"`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

export function dial({ host, port }: Address, key: Buffer | undefined): net.Socket {
  if (key === undefined) return configure(net.connect({ host, port }));
  return configure(
    tls.connect({
      ...CIPHERS,
      host,
      port,
      pskCallback: () => ({ psk: key, identity: IDENTITY }),
      checkServerIdentity: () => undefined, // the key authenticates the server
    }),
  );
}

/**
 * Creates a server whose `close` does not wait for TLS handshakes.
 * @param reject called with the peer's host when a TLS handshake fails
 */
export function serverOf(
  key: Buffer | undefined,
  accept: (socket: net.Socket) => void,
  reject: (host: string) => void,
): net.Server {
  if (key === undefined) return net.createServer((socket) => accept(configure(socket)));
  const pskCallback = (_socket: tls.TLSSocket, identity: string): Buffer | null =>
    identity === IDENTITY ? key : null;
  // Node exposes no link from a TLS socket to its TCP socket, but both have the same peer address.
  const handshakes = new Map<string, { readonly socket: net.Socket; end(): void }>();
  const server = tls.createServer({ ...CIPHERS, pskCallback }, (socket) => {
    handshakes.get(peerOf(socket))?.end();
    accept(configure(socket));
  });
  server.on('connection', (socket: net.Socket) => {
    const peer = peerOf(socket);
    // A deadline, because Node's `handshakeTimeout` restarts whenever a byte arrives.
    const timer = setTimeout(() => socket.destroy(), HANDSHAKE_TIMEOUT_MS);
    const end = (): void => {
      clearTimeout(timer);
      if (handshakes.get(peer)?.socket === socket) handshakes.delete(peer);
    };
    handshakes.set(peer, { socket, end });
    socket.once('close', end);
  });
  server.on('tlsClientError', (error, socket) => {
    if (isTlsError(error)) reject(socket.remoteAddress ?? 'a peer');
    socket.destroy();
  });
  const close = server.close.bind(server);
  server.close = (callback) => {
    for (const { socket } of handshakes.values()) socket.destroy();
    return close(callback);
  };
  return server;
}

/** @throws FERRIS_IO */
export async function listenAt(server: net.Server, address: Address): Promise<void> {
  try {
    await once(server.listen(address), 'listening');
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const reason =
      code === 'EADDRINUSE'
        ? 'another program listens there; if it is not this server, choose another port'
        : message;
    const text = `could not listen at ${formatAddress(address)}: ${reason}`;
    throw new FerrisError('FERRIS_IO', text, {}, error);
  }
}

function peerOf(socket: net.Socket): string {
  return `${socket.remoteAddress ?? 'unknown'}:${socket.remotePort ?? 0}`;
}

/** Replaces OpenSSL's message with its cause, and supplies a message if Node has none. */
export function explainSocketError(error: Error): Error {
  // A name with several addresses fails with one error for each.
  if (error instanceof AggregateError) return error.errors[0] ?? error;
  if (!isTlsError(error)) return error;
  const isPlainServer = /wrong version number|packet length too long/.test(error.message);
  return new Error(
    isPlainServer
      ? 'the server does not use a secret; connect without one'
      : 'the secret does not match; use the same secret as the server',
  );
}

function isTlsError({ code = '' }: NodeJS.ErrnoException): boolean {
  return code === 'EPROTO' || code.startsWith('ERR_SSL_');
}

/** True if the first bytes of a connection are a TLS ClientHello. A first frame has 0 in byte 5. */
export function isTlsHello(bytes: Uint8Array): boolean {
  return bytes[0] === 0x16 && bytes[1] === 0x03 && bytes[5] === 0x01;
}

function configure<S extends net.Socket>(socket: S): S {
  socket.setNoDelay(true);
  socket.setKeepAlive(true, KEEP_ALIVE_MS);
  return socket;
}
