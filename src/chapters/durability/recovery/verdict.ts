// The verdict on a power cut, as a sentence.

import type { Verdict } from '../../../kit/exercise/check.ts';
import { correct, incorrect } from '../../../kit/exercise/verdicts.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { DURABLE } from '../../../kit/play/concepts.ts';
import { sentence } from '../../../kit/play/sentence.ts';
import type { Outcome } from './outcome.ts';
import type { CrashState } from './projection.ts';

/** Describes which writes survived and whether they include every write acknowledged as durable. */
export function verdictOf(outcome: Outcome, { disk }: CrashState): Verdict {
  const { survived, promised, kept } = outcome;
  if (survived === undefined)
    return incorrect('The store detects that durable data is missing and refuses to open.');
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
