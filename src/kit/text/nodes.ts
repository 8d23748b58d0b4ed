// The names of simulated servers and clients, which all captions and drawings share.

import { listText } from './format.ts';

const CLIENTS_FROM = 100;
const STORAGE_FROM = 11;
/** Omits l and o, which look like 1 and 0. */
const CLIENT_LETTERS = 'kmnpqrstuvwxyzgh';

export function isClient(id: number): boolean {
  return id >= CLIENTS_FROM;
}

/** Returns A, B, C for servers, S1, S2 for storage servers, and k, m, n for clients. */
export function letterOf(id: number): string {
  if (isClient(id)) return CLIENT_LETTERS.charAt((id - CLIENTS_FROM) % CLIENT_LETTERS.length);
  return id < STORAGE_FROM ? String.fromCharCode(64 + id) : `S${id - STORAGE_FROM + 1}`;
}

/** Formats nodes as `A`, `A and B` or `A, B and C`. */
export function lettersText(ids: readonly number[]): string {
  return listText(ids.map(letterOf));
}

export function nameOf(id: number): string {
  return isClient(id) ? `client ${letterOf(id)}` : `server ${letterOf(id)}`;
}

/** Formats ticks as milliseconds: `3.2 ms`. */
export function msText(ticks: number): string {
  return `${(ticks / 1000).toFixed(1)} ms`;
}
