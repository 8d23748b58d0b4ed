// Serves `follow`, the form of a pull that any coordinator can respond to. Applied entries are
// committed, so a follower's response may be short but is never wrong.

import type { NodeId } from '../../env/program.ts';
import type { Term } from '../../raft/message.ts';
import type { Sender } from '../../wire/outbox.ts';
import type { DatabaseMessage, MessageOf } from '../messages.ts';
import { versionsAfter } from './pulls.ts';
import type { CoordinatorState } from './state.ts';

export class Feeds {
  readonly #outbox: Sender<DatabaseMessage>;
  readonly #held = new Map<NodeId, MessageOf<'follow'>>();

  constructor(outbox: Sender<DatabaseMessage>) {
    this.#outbox = outbox;
  }

  /** Holds a request in place of the server's previous one. */
  add(from: NodeId, message: MessageOf<'follow'>): void {
    this.#held.set(from, message);
  }

  /** Responds to the requests for which there is a newer version. */
  respond(state: CoordinatorState, currentTerm: Term): void {
    for (const [from, { request, server, after, term }] of this.#held) {
      if (state.version <= after) continue;
      this.#held.delete(from);
      // Only the leader can tell whether a server has diverged, or must start empty.
      if (term !== currentTerm || after < state.tail.trimmed)
        this.#outbox.send(from, { type: 'refused', request, reason: 'not leader', leader: 0 });
      else
        this.#outbox.send(from, { type: 'feed', request, ...versionsAfter(state, server, after) });
    }
  }
}
