// Schedules: an interleaving of several programs, written as one letter per step.
//
//     ann   1   2     3                 abaabb     each program keeps its own order
//     bob     1     2   3
//
// The permutations of the letters are therefore exactly the possible interleavings.

import type { Example } from './examples.ts';

/** A step at its position in the schedule. */
export interface PlacedStep {
  /** The zero-based index of the client. */
  readonly client: number;
  /** The zero-based index of the step in its program. The last step ends the transaction. */
  readonly step: number;
}

/** Returns the name by which a narration step highlights the card of a step. */
export const partOf = ({ client, step }: PlacedStep): string => `step-${client}-${step}`;

const letterOf = (client: number): string => String.fromCharCode(97 + client);

/** Returns the client and step at each position of a schedule. */
export function placed(order: string): PlacedStep[] {
  const done = new Map<string, number>();
  return [...order].map((letter) => {
    const step = done.get(letter) ?? 0;
    done.set(letter, step + 1);
    return { client: letter.charCodeAt(0) - 97, step };
  });
}

/** Moves one step. Any steps of the same program that are in the way move with it. */
export function moved(order: string, from: number, to: number): string {
  const letters = [...order];
  const target = Math.min(Math.max(to, 0), letters.length - 1);
  letters.splice(target, 0, ...letters.splice(from, 1));
  return letters.join('');
}

/** Returns the schedule that runs the programs one after another. */
export function serialOrder({ clients }: Example): string {
  return clients.map((client, i) => letterOf(i).repeat(client.program().length + 1)).join('');
}

export function isOrderOf(example: Example, order: unknown): order is string {
  return typeof order === 'string' && [...order].sort().join('') === serialOrder(example);
}
