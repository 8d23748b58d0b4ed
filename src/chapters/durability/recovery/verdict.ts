// The verdict on a power cut as a sentence, and the data for the chart of all crash points.

import type { Verdict } from '../../../kit/exercise/check.ts';
import { correct, incorrect } from '../../../kit/exercise/verdicts.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { DURABLE } from '../../../kit/play/concepts.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Outcome } from './outcome.ts';
import { type CrashState, durableCount, livingWrites, promisedCount } from './projection.ts';

/** Describes which writes survived and whether they include every write acknowledged as durable. */
export function verdictOf(outcome: Outcome, { disk }: CrashState): Verdict {
  const { survived, promised, kept, error } = outcome;
  if (survived === undefined)
    return incorrect(sentence`The store refuses to open. ${code(error ?? '')}`);
  if (kept) return correct([...prefixOf(outcome, survived), ...promiseOf(outcome)]);
  const message: Caption = [
    `Guarantee broken: the writes up to ${promised} were acknowledged as `,
    DURABLE,
    `, but ${survived === 0 ? 'none' : `only ${survived}`} of them survived.`,
    disk.lies ? ' The disk lied.' : '',
  ];
  return incorrect(message);
}

function prefixOf({ asked }: Outcome, survived: number): Caption {
  if (asked === 0) return ['Nothing has been written yet, so recovery opens an empty store.'];
  if (survived === asked)
    return [asked === 1 ? 'The only write survived.' : `All ${asked} writes survived.`];
  if (survived === 0)
    return [asked === 1 ? 'The only write was lost.' : `All ${asked} writes were lost.`];
  return [`The first ${survived} of ${asked} writes survived.`];
}

function promiseOf({ asked, promised }: Outcome): Caption {
  if (asked === 0) return [];
  if (promised === 0) return sentence` No write had been acknowledged as ${DURABLE}.`;
  const upTo = promised === 1 ? 'write 1' : `writes 1 to ${promised}`;
  return sentence` That includes everything acknowledged as ${DURABLE}: ${upTo}.`;
}

/** Write counts at every position of a run. */
export interface Steps {
  readonly asked: readonly number[];
  readonly promised: readonly number[];
  /** The positions at which writes became durable, with the one-based numbers of those writes. */
  readonly durable: readonly { readonly at: number; readonly writes: readonly number[] }[];
}

export function stepsOf(states: readonly CrashState[]): Steps {
  const durable: { at: number; writes: number[] }[] = [];
  let reached = 0;
  for (const [at, state] of states.entries()) {
    const count = durableCount(state);
    if (count <= reached) continue;
    durable.push({ at, writes: numbersFrom(reached + 1, count) });
    reached = count;
  }
  return {
    asked: states.map((state) => livingWrites(state).length),
    promised: states.map(promisedCount),
    durable,
  };
}

function numbersFrom(first: number, last: number): number[] {
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}
