// What was done to a world, for a link to the same run. A link holds little, so no more is kept: a
// page may stay open for days.

import type { WorldAction } from '../sim/actions.ts';
import { LINK_ACTIONS_MAX } from './share-link.ts';

export class KeptActions {
  /** At most one more than a link can hold: then it is refused. */
  readonly all: WorldAction[] = [];

  add(action: WorldAction): void {
    const last = this.all.at(-1);
    const isFull = this.all.length > LINK_ACTIONS_MAX;
    if (action.do === 'run' && last?.do === 'run' && last.events === undefined)
      this.all[this.all.length - 1] = { do: 'run', ticks: last.ticks + action.ticks };
    else if (!isFull) this.all.push(action);
  }
}
