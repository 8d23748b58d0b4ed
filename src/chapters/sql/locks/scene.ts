// The locks while a statement plays. First a request travels to its row, or released locks return to
// theirs, and then the granted locks travel to their holders. The search for a cycle is a later step.

import { ramp } from '../../../kit/draw/ramp.ts';
import type { Lock } from '../../../kit/engine.ts';
import type { AnyPlayer } from '../../../kit/play/player.svelte.ts';
import type { LockView, StepEvent } from './run.ts';

export interface Scene extends LockView {
  /** The locks and requests that are in flight, and the drawn fraction of their arrows. */
  readonly moving?: readonly Lock[];
  readonly extent?: number;
  /** The fraction of the cycle that the search has followed, until it has found the deadlock. */
  readonly searched?: number | undefined;
}

export function sceneOf({ state, leg, entry, between, step }: AnyPlayer): Scene {
  if (leg && entry?.event.type === 'lock.step')
    return { ...during(entry.event, leg.before, leg.progress), deadlock: undefined };
  if (step?.code === 'wait') return { ...state, deadlock: undefined };
  return step?.code === 'deadlock' ? { ...state, searched: between?.progress } : state;
}

function during({ transaction, step, view }: StepEvent, before: LockView, progress: number): Scene {
  const granted = step.outcome === 'granted' ? [step.lock] : 'granted' in step ? step.granted : [];
  const turn = granted.length > 0 ? 0.45 : 0.8;
  if (progress >= turn) return { ...view, moving: granted, extent: ramp(progress, [turn, 0.9]) };
  const extent = progress / turn;
  if ('lock' in step)
    return { ...before, waiting: [...before.waiting, step.lock], moving: [step.lock], extent };
  const own = [...before.held, ...before.waiting].filter((one) => one.transaction === transaction);
  return { ...before, moving: own, extent: 1 - extent };
}
