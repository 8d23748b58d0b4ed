// Replaces the node IDs in a violation message with the letters that figures use.

import { letterOf } from '../text/nodes.ts';

/** Turns `server 1 and 3 became leader` into `servers A and C became leader`. */
export function withLetters(message: string): string {
  const two = message.replace(/\bserver (?=\d+ and \d)/g, 'servers ');
  return two.replace(/\b(servers?|and|for) (\d+)\b/g, (_, before: string, number: string) => {
    return `${before} ${number === '0' ? 'no server' : letterOf(Number(number))}`;
  });
}
