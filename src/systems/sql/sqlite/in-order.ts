// A press normally cancels one that is waiting for `Scenario.preload`. These figures queue it
// instead, because a setting or an insert must not be lost while SQLite downloads.

import type { Player } from '../../../kit/play/player.svelte.ts';
import type { AnyAction, AnyEvent } from '../../../kit/play/scenario.ts';

/** Returns a replacement for `player.act`. Playback pauses while a press waits. */
export function actingInOrder<W, A extends AnyAction, S, E extends AnyEvent>(
  player: Player<W, A, S, E>,
): (action: A) => Promise<void> {
  const queue: A[] = [];
  return async (action) => {
    if (queue.push(action) > 1) return;
    for (; queue[0]; queue.shift()) {
      const { run } = player;
      const waiting = player.act(queue[0]);
      if (!waiting) continue;
      player.pause();
      await waiting;
      const hasFailedOrLeft = player.run === run || player.isCued;
      if (hasFailedOrLeft) queue.length = 0;
    }
  };
}
