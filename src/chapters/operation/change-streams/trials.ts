// Trials of a consumer that sends an email for each new price, and the exercise's check, which
// crashes that consumer after each of its steps in turn.

import type { Verdict } from '../../../kit/exercise/check.ts';
import { correct, incorrect } from '../../../kit/exercise/verdicts.ts';
import { plural } from '../../../kit/ui/format.ts';
import { type Design, type Price, priceText, type SyncView, SyncWorld } from './world.ts';

export type Commits = readonly (readonly Price[])[];

/** One commit changes two products, and one price occurs twice. */
export const SALE: Commits = [
  [['tea', '8']],
  [
    ['mug', '12'],
    ['tea', '9'],
  ],
  [['tea', '8']],
];

/** Each price and each position is one step. */
const STEP_COUNT = SALE.flat().length + SALE.length;

/** Runs the consumer, which crashes and restarts after `crashStep` steps unless that is 0. */
export function runTrial(world: SyncWorld, design: Design, crashStep: number): void {
  let steps = 0;
  for (const commit of world.consume(design)) {
    if (++steps !== crashStep) continue;
    world.emit('crash', commit, 'consumer');
    world.emit('restart', commit);
    for (const _ of world.consume(design));
    return;
  }
}

/** Describes the first difference between the emails and the log, if there is one. */
export function faultIn({ inbox, log }: SyncView): string | undefined {
  const changes = log.flat().map(priceText);
  const emails = inbox.map(priceText);
  for (const price of changes) {
    const [due = 0, sent = 0] = [changes, emails].map(
      (all) => all.filter((one) => one === price).length,
    );
    if (sent === 0) return `Ann never gets the email about ${price}.`;
    if (sent !== due) return `Ann has ${plural(sent, 'email')} about ${price}, instead of ${due}.`;
  }
  return undefined;
}

/** Returns the first trial that fails. The trial without a crash comes first. */
export function firstFailure(design: Design): { crashStep: number; fault: string } | undefined {
  for (let crashStep = 0; crashStep <= STEP_COUNT; crashStep++) {
    const world = new SyncWorld({ seed: 1, trace: () => {} });
    world.prepare(SALE);
    runTrial(world, design, crashStep);
    const fault = faultIn(world.view);
    if (fault) return { crashStep, fault };
  }
  return undefined;
}

export function checkDesign(design: Design): Verdict {
  const failure = firstFailure(design);
  if (!failure)
    return correct(`Ann gets one email for each change, at all ${STEP_COUNT} crash points.`);
  return incorrect(`${failure.fault} ${causeOf(design, failure.crashStep)}`);
}

function causeOf({ saves, key }: Design, crashStep: number): string {
  if (crashStep === 0) return 'Two different changes have the same key, even without a crash.';
  if (saves === 'before') return 'The crash skips a commit whose position was already saved.';
  return key === 'none'
    ? 'Without a key, the mail service cannot recognize the repeated request.'
    : 'After the crash, the same change gets a different key.';
}
