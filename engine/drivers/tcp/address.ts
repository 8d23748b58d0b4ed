// Server addresses:
//
//     4501              a port on 127.0.0.1
//     db1.lan:4501      a host name or an IPv4 address
//     [::1]:4501        an IPv6 address

import { isIP } from 'node:net';
import { FerrisError } from '../../base/errors.ts';

export interface Address {
  readonly host: string;
  /** 0 lets the operating system choose a port. */
  readonly port: number;
}

const LOOPBACK = '127.0.0.1';

/** Returns undefined if the text is not an address. */
export function parseAddress(text: string): Address | undefined {
  const [, bracketed, name, digits] =
    /^(?:(?:\[(.*)\]|([^:]*)):)?(\d{1,5})$/.exec(text.trim()) ?? [];
  const port = Number(digits);
  const host = bracketed ?? name ?? LOOPBACK;
  const isHost = bracketed === undefined ? /^[\w.-]+$/.test(host) : isIP(bracketed) === 6;
  if (!(port <= 65_535 && isHost)) return undefined;
  return { host: host === 'localhost' ? LOOPBACK : host, port };
}

/** @throws FERRIS_INVALID_ARGUMENT */
export function addressOf(text: string): Address {
  const address = parseAddress(text);
  if (address !== undefined) return address;
  const message = `invalid address "${text}"; use HOST:PORT, or a port such as 4501 for this machine`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** Formats an address canonically, so that addresses can be compared as strings. */
export function formatAddress({ host, port }: Address): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}

/** True for a loopback address. A host name such as 127.db.lan can resolve to any address. */
export function isLocal({ host }: Address): boolean {
  return host === '::1' || /^127(\.\d+){1,3}$/.test(host);
}

/** True for an address that listens on every interface. Other machines cannot dial it. */
export function isWildcard({ host }: Address): boolean {
  return /^[0.:]+$/.test(host);
}
