// Detects the observable failures that a missing rule causes. The engine's own invariants are not
// used, because they would name the rule that the reader has to find.
//
//     election safety         two servers lead in the same term
//     state-machine safety    two servers have applied different commands at the same log index

import type { Violation, WorldEvent } from '../../../kit/engine.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import type { Watch } from '../../../systems/raft/world.ts';

/** An observation of a node, and the event that showed it. */
interface Seen {
  readonly node: number;
  readonly what: string;
  readonly event: number;
}

export function watchSymptoms(): Watch {
  const leaders = new Map<number, Seen>();
  const applied = new Map<number, Seen>();
  let index = 0;
  return (event: WorldEvent, node: number): Violation | undefined => {
    const at = index++;
    if (event.type === 'raft.role' && event.role === 'leader') {
      const { term } = event;
      const other = seen(leaders, term, { node, what: `${node}`, event: at });
      return (
        other && {
          invariant: 'election safety',
          message: `${letterOf(other.node)} and ${letterOf(node)} are both leaders in term ${term}`,
          entries: [other.event, at],
        }
      );
    }
    if (event.type !== 'replica.apply') return undefined;
    const { index: place, term, client, request, call } = event;
    const what = `${term} ${client} ${request} ${call}`;
    const other = seen(applied, place, { node, what, event: at });
    return (
      other && {
        invariant: 'state-machine safety',
        message:
          other.node === node
            ? `${letterOf(node)} has applied two different commands at entry ${place}`
            : `${letterOf(other.node)} and ${letterOf(node)} have applied different commands at entry ${place}`,
        entries: [other.event, at],
      }
    );
  };
}

/** Records an observation. Returns the earlier one for the same key if the two conflict. */
function seen(known: Map<number, Seen>, key: number, now: Seen): Seen | undefined {
  const before = known.get(key);
  known.set(key, now);
  return before === undefined || before.what === now.what ? undefined : before;
}
