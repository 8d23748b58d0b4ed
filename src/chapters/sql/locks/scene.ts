// The locks as they are drawn while a statement plays. It has up to three phases:
//
// 1. A request travels to its row, or the transaction's locks return to their rows.
// 2. Each lock that is granted travels to its holder.
// 3. If the request has closed a cycle, the search for deadlocks follows the cycle.

import { ramp } from '../../../kit/draw/ramp.ts';
import type { Lock } from '../../../kit/engine.ts';
import type { AnyPlayer } from '../../../kit/play/player.svelte.ts';
import type { LockView, StepEvent } from './run.ts';

export interface Scene extends LockView {
  /** The locks and requests that are in flight, and the drawn fraction of their arrows. */
  readonly moving?: readonly Lock[];
  readonly extent?: number;
  /** The fraction of the cycle that the search has followed, until it has found the deadlock. */
  readonly searched?: number;
}

export function sceneOf(player: AnyPlayer): Scene {
  const { state, leg, entry, between, step, isMoving, isStill } = player;
  const event = entry?.event as StepEvent | undefined;
  if (leg && event?.type === 'lock.step') return during(event, leg.before, leg.progress);
  if (step?.code === 'wait') return { ...state, deadlock: undefined };
  const progress = between?.progress ?? (isMoving && !isStill ? 0 : 1);
  if (step?.code !== 'deadlock' || progress === 1) return state;
  return { ...state, searched: ramp(progress, [0, 0.95]) };
}

function during({ transaction, step, view }: StepEvent, before: LockView, progress: number): Scene {
  const received = step.outcome === 'granted' ? [step.lock] : 'granted' in step ? step.granted : [];
  const turn = received.length > 0 ? 0.5 : 0.95;
  const extent = ramp(progress, [0, turn]);
  if (progress >= turn) {
    const moving = view.held.filter((lock) =>
      received.some((one) => one.transaction === lock.transaction && one.row === lock.row),
    );
    return { ...view, deadlock: undefined, moving, extent: ramp(progress, [turn, 0.95]) };
  }
  if ('lock' in step) {
    const request = { ...step.lock };
    return { ...before, waiting: [...before.waiting, request], moving: [request], extent };
  }
  const moving = [...before.held, ...before.waiting].filter(
    (lock) => lock.transaction === transaction,
  );
  return { ...before, deadlock: undefined, moving, extent: 1 - extent };
}
