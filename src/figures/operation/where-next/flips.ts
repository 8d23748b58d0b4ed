// The check for the design exercise: the reader must name two decisions in which a product differs
// from FerrisDB, and the guarantee that each change breaks.

import type { Verdict } from '../../../exercise/check.ts';
import { type DecisionId, differing, FERRIS, type Product } from './products.ts';

/** The guarantee that each decision provides in FerrisDB, and that is lost if it changes. */
export const PROMISES: readonly { readonly id: DecisionId; readonly text: string }[] = [
  {
    id: 'cut',
    text: 'The data may outgrow one server, and ten neighboring keys are still on one.',
  },
  { id: 'copies', text: 'An answered write survives the loss of any one server.' },
  { id: 'files', text: 'Your program reads and writes without a network.' },
  { id: 'isolation', text: 'Two transactions that are right alone are right together.' },
  {
    id: 'tree',
    text: 'A small write costs the disk little more than its own bytes, and ranges are read in order.',
  },
  { id: 'language', text: 'Your own code decides how data are found.' },
  { id: 'log', text: 'A power failure loses no answered write.' },
];

export interface Flips {
  readonly product: Product;
  readonly flips: readonly DecisionId[];
  readonly broken: readonly DecisionId[];
}

const count = (ids: readonly DecisionId[]) => (ids.length === 1 ? 'one' : String(ids.length));

export function flipsRight({ product, flips, broken }: Flips): Verdict {
  if (flips.length !== 2)
    return { verdict: 'open', say: `Flip two decisions. You have flipped ${count(flips)}.` };
  if (broken.length !== 2)
    return {
      verdict: 'open',
      say: `Say which two promises break. You have marked ${count(broken)}.`,
    };
  const differs = differing(FERRIS.choices, product.choices);
  const same = flips.filter((id) => !differs.some((one) => one.id === id));
  if (same.length > 0)
    return {
      verdict: 'wrong',
      say: `${product.name} and FerrisDB have decided ${same.length === 2 ? 'both' : 'one'} of these in the same way.`,
    };
  const kept = broken.filter((id) => !flips.includes(id));
  if (kept.length > 0) {
    const promise = PROMISES.find(({ id }) => id === kept[0])?.text ?? '';
    return { verdict: 'wrong', say: `Neither decision touches this promise: “${promise}”` };
  }
  const left = differs.length - 2;
  const rest = left === 0 ? 'That is all.' : `${left} more, and you have it.`;
  return {
    verdict: 'right',
    say: `These two lead towards ${product.name}, and break these promises. ${rest}`,
  };
}
