// A log of the actions applied to a simulation, from which a share link is built. A page can stay
// open for days, so the log keeps no more than a link can hold.

import type { WorldAction } from '../sim/actions.ts';
import { LINK_ACTIONS_MAX } from './share-link.ts';

export class ActionLog {
  /** Holds at most one action more than a link can, so that `shareLink` detects the overflow. */
  readonly all: WorldAction[] = [];

  add(action: WorldAction): void {
    const last = this.all.at(-1);
    const isFull = this.all.length > LINK_ACTIONS_MAX;
    if (action.do === 'run' && last?.do === 'run' && last.events === undefined)
      this.all[this.all.length - 1] = { do: 'run', ticks: last.ticks + action.ticks };
    else if (!isFull) this.all.push(action);
  }
}
