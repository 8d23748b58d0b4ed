// Describes a file of the reader's store for the "Try your store" panel.

import type { FileState } from './protocol.ts';

export interface Piece {
  readonly text: string;
  readonly isHex: boolean;
}

/** Splits bytes into runs of printable ASCII and runs of other bytes, which are in hexadecimal. */
export function piecesOf(bytes: Uint8Array): Piece[] {
  const runs = String.fromCharCode(...bytes).matchAll(/([ -~]+)|[^ -~]+/g);
  const hex = (character: string) => character.charCodeAt(0).toString(16).padStart(2, '0');
  return Array.from(runs, ([run, printable]) => ({
    text: printable ?? Array.from(run, hex).join(' '),
    isHex: printable === undefined,
  }));
}

/** Returns the size and the durability, as in "42 bytes, 10 not synced". */
export function statusOf({ sizeBytes, unsyncedBytes, isNameDurable }: FileState): string {
  const parts = [`${sizeBytes.toLocaleString('en-US')} ${sizeBytes === 1 ? 'byte' : 'bytes'}`];
  if (unsyncedBytes > 0) parts.push(`${unsyncedBytes.toLocaleString('en-US')} not synced`);
  if (!isNameDurable) parts.push('directory not synced');
  return (parts.length === 1 ? [...parts, 'synced'] : parts).join(', ');
}
