// A moment of a run that the text refers to (src/kit/cue/), and the pose in which the build draws it.

import type { History, Run } from './history.ts';
import type { AnyAction, AnyEvent } from './scenario.ts';
import type { StepId } from './steps.ts';

export interface Moment<A extends AnyAction = AnyAction> {
  readonly history: History<A>;
  /** The steps that lead to the moment, if it is the result of any. */
  readonly steps: readonly StepId[];
  readonly cursor: number;
  /** The ID of the figure's tab. Default: the first. */
  readonly tab?: string | undefined;
  /** Reports whether a prediction that the reader has not answered asks what happens next. */
  readonly isPremise?: () => boolean;
  /** Reports whether the reader can also see and answer that prediction. */
  readonly isAsked?: () => boolean;
}

export interface Pose extends Moment {
  readonly run: Run<AnyAction, AnyEvent>;
}

let current: Pose | undefined;

/**
 * Calls `render`, during which every player of the pose's scenario opens at the pose. A figure
 * creates its own player, and on the server Svelte computes a derived value only once, so the build
 * can neither pass a player to a figure nor move one.
 */
export function withPose<T>(pose: Pose, render: () => T): T {
  current = pose;
  try {
    return render();
  } finally {
    current = undefined;
  }
}

export function poseOf(scenarioId: string): Pose | undefined {
  return current?.history.scenario === scenarioId ? current : undefined;
}
