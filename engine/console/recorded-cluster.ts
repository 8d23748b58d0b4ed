// A simulated cluster that logs its actions, from which a share link is built. A page can stay open
// for days, so the log keeps no more than a link can hold.

import type { WorldAction } from '../sim/actions.ts';
import { LINK_ACTIONS_MAX } from './share-link.ts';
import { SimulatedCluster } from './simulated-cluster.ts';

export class RecordedCluster extends SimulatedCluster {
  /** Holds at most one action more than a link can, so that `shareLink` detects the overflow. */
  readonly actions: WorldAction[] = [];

  override act(given: WorldAction): void {
    const action = given.do === 'run' ? this.#run(given.ticks, given.events) : given;
    if (action.do !== 'run') super.act(action);
    const last = this.actions.at(-1);
    if (action.do === 'run' && last?.do === 'run')
      this.actions[this.actions.length - 1] = { do: 'run', ticks: last.ticks + action.ticks };
    else if (this.actions.length <= LINK_ACTIONS_MAX) this.actions.push(action);
  }

  /**
   * Advances time, and returns the action that repeats this. A link holds only durations, and its
   * figure stops after the first traced step of a duration's last tick, so this stops there too.
   */
  #run(ticks: number, events = Number.POSITIVE_INFINITY): WorldAction {
    const { world } = this;
    const { nowTicks: startTicks, events: startEvents } = world;
    while (world.nowTicks < startTicks + ticks && !world.violation) {
      const beforeTicks = world.nowTicks;
      world.run(startTicks + ticks - beforeTicks, 1);
      if (world.events - startEvents >= events && world.nowTicks > beforeTicks) break;
    }
    return { do: 'run', ticks: world.nowTicks - startTicks };
  }
}
