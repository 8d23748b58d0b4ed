// In which order the steps of several programs are done: a letter for each step.
//
//     ann   1   2     3                 abaabb     each program keeps its own order
//     bob     1     2   3
//
// So every arrangement of the letters is an order that can happen, and nothing else is.

import type { Story } from './stories.ts';

/** A step at its place in the order. */
export interface PlacedStep {
  /** Number of the client, from 0. */
  readonly client: number;
  /** Number of the step in its program, from 0; the last is the end of the transaction. */
  readonly step: number;
}

export const letterOf = (client: number): string => String.fromCharCode(97 + client);

/** Who does what at each place of the order. */
export function placed(order: string): PlacedStep[] {
  const done = new Map<string, number>();
  return [...order].map((letter) => {
    const step = done.get(letter) ?? 0;
    done.set(letter, step + 1);
    return { client: letter.charCodeAt(0) - 97, step };
  });
}

/** The order with one step moved; steps of its own program that stand in the way go with it. */
export function moved(order: string, from: number, to: number): string {
  const letters = [...order];
  const target = Math.min(Math.max(to, 0), letters.length - 1);
  letters.splice(target, 0, ...letters.splice(from, 1));
  return letters.join('');
}

/** One program after the other. */
export function serialOrder({ clients }: Story): string {
  return clients.map((client, i) => letterOf(i).repeat(client.program().length + 1)).join('');
}

export function isOrderOf(story: Story, order: unknown): order is string {
  return typeof order === 'string' && [...order].sort().join('') === serialOrder(story);
}
