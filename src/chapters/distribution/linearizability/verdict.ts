// Formats the checker's verdict and its proof as a caption.

import { msText } from '../../../kit/draw/nodes.ts';
import type { Operation, Verdict } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';

export function verdictCaption(verdict: Verdict, operations: readonly Operation[]): Caption {
  if (verdict.verdict === 'not linearizable')
    return [
      { concept: 'corrupt', text: 'Not linearizable' },
      `: ${inMs(verdict.contradiction.reason)}`,
    ];
  if (verdict.verdict === 'unknown')
    return ['The checker gave up because there are too many orders to try.'];
  const points = verdict.witnesses.flatMap((witness) => witness.points);
  const clients = points.map(({ id }) => operations.find((one) => one.id === id)?.client);
  if (clients.length === 0) return ['No client has sent a request yet.'];
  return [
    { concept: 'committed', text: 'Linearizable' },
    `: the operations could have taken effect at the marked points, in the order ${clients.join(', ')}.`,
  ];
}

/** Converts the ticks in the checker's message to milliseconds. */
export function inMs(reason: string): string {
  return reason
    .replace(
      /ticks (\d+) to (\d+)/g,
      (_, from, to) => `${msText(Number(from))} to ${msText(Number(to))}`,
    )
    .replace(/from tick (\d+)/g, (_, from) => `from ${msText(Number(from))}`);
}
