// The interface through which the browser console uses a live cluster.

import type { World } from '../engine.ts';
import type { AnyAction } from './action.ts';

export interface LiveAccess {
  /** The running simulator, which must only be read. */
  readonly simulator: World;
  /** Validates untrusted data as an action that a share link can hold. */
  parse(given: unknown): AnyAction | undefined;
  label(action: AnyAction): string;
  /** Returns the URL of the run at a time. */
  link(atTicks: number): string;
}
