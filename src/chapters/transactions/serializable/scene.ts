// The geometry of the validation figure. Hours run down, and time runs right, as a percentage.
//
//             before   BEGIN_X         COMMIT_X    after
//      9:00              ┌──────────────┐
//     10:00              │              │ Ann
//     11:00      Bob     └────── Bob ───┘           Bob
//            she sees it    a conflict       she has committed

import { ramp } from '../../../kit/draw/ramp.ts';
import type { ValidationState } from './scenario.ts';
import { hoursAt, type Time, type ValidationAction } from './world.ts';

export const BEGIN_X = 18;
export const COMMIT_X = 65;
export const CARD_WIDTH = 15;
/** The read leaves room for a label in each hour. */
const READ_X = 35;
const MARGIN = 1.5;

export const timeAt = (x: number): Time =>
  x < BEGIN_X ? 'before' : x > COMMIT_X ? 'after' : 'during';

/** Returns the left edge of a booking's card. Concurrent bookings are spread out in their order. */
export function cardX({ others, times }: ValidationAction, nth: number): number {
  if (times?.[nth] === 'before') return MARGIN;
  if (times?.[nth] === 'after') return 100 - CARD_WIDTH - MARGIN;
  const share = others.length > 1 ? nth / (others.length - 1) : 0.5;
  return READ_X + 1 + share * (COMMIT_X - READ_X - CARD_WIDTH - 5);
}

/** Returns the present time, which is just past the latest event. */
function nowX(plan: ValidationAction, { stage, booked }: ValidationState): number {
  const latest = plan.others.indexOf(booked.at(-1) ?? 0);
  const bookedX = latest < 0 ? 0 : cardX(plan, latest) + CARD_WIDTH + MARGIN;
  if (stage === 'new') return hoursAt(plan, 'before').length > 0 ? bookedX : BEGIN_X;
  return Math.max(bookedX, stage === 'begun' ? BEGIN_X : stage === 'read' ? READ_X : COMMIT_X);
}

/** The picture at one moment. Each share runs from 0 to 1. */
export interface Scene {
  readonly x: number;
  /** The share of its hours that the read has covered. */
  readonly read: number;
  /** The share of its way to the calendar that Ann's booking has traveled, if she makes one. */
  readonly asked: number | undefined;
  /** The share of the transaction's time that validation has looked back over. */
  readonly checked: number;
  /** The hours whose booking by Bob the time has passed. */
  readonly booked: readonly number[];
}

export function sceneOf(
  plan: ValidationAction,
  before: ValidationState,
  after = before,
  progress = 1,
): Scene {
  const share = (isDone: (state: ValidationState) => boolean, span: readonly number[]): number =>
    isDone(before) ? 1 : isDone(after) ? ramp(progress, span) : 0;
  const hasAsked = ({ stage }: ValidationState) => stage === 'asked' || stage === 'checked';
  const [fromX, toX] = [nowX(plan, before), nowX(plan, after)];
  // In a step that reads or asks, time runs first, and leaves the rest of the step for that motion.
  const timeShare = before.stage === after.stage || after.result ? 0.9 : 0.25;
  const x = fromX + (toX - fromX) * ramp(progress, [0, timeShare]);
  const isPassed = (hour: number) => cardX(plan, plan.others.indexOf(hour)) + CARD_WIDTH / 2 <= x;
  return {
    x,
    read: share(({ spans }) => spans.length > 0, [0.25, 0.85]),
    asked: hasAsked(after) ? share(hasAsked, [0.3, 0.85]) : undefined,
    checked: share(({ stage }) => stage === 'checked', [0, 0.65]),
    booked: after.booked.filter(isPassed),
  };
}
