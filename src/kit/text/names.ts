// The display names of the live cluster's accounts and machines.

import { isClient, letterOf } from './nodes.ts';

const NAMES = 'Ann Bob Cy Dee Eve Fay Gus Hal Ida Jo Kim Lee Max Ned Oz Pam'.split(' ');

/** Returns the owner of an account, given its number or its key. */
export function accountName(account: number | string): string {
  const number = typeof account === 'number' ? account : Number(account.replace('account/', ''));
  return NAMES[number] ?? `#${number}`;
}

/** Returns `A`, `S1` or `Client k`. */
export function machineName(node: number): string {
  return isClient(node) ? `Client ${letterOf(node)}` : letterOf(node);
}
