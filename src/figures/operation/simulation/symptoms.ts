// What goes wrong where anyone can see it, whichever rule is missing. The engine's own checks name the
// rule that is broken, which here is for the reader to find.
//
//     election safety         two servers lead in the same term
//     state-machine safety    two servers have applied different commands at the same place of the log

import type { Violation, WorldEvent } from '../../../../engine/index.ts';
import { letterOf } from '../../../marks/nodes.ts';
import type { Watch } from '../../shared/cluster/machine.ts';

/** Who did what, told by which event. */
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
          message: `${letterOf(other.node)} and ${letterOf(node)} both lead in term ${term}`,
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
            ? `${letterOf(node)} has applied another command at entry ${place} than before`
            : `${letterOf(other.node)} and ${letterOf(node)} have applied different commands at entry ${place}`,
        entries: [other.event, at],
      }
    );
  };
}

/** Notes it; gives back what was noted before, if that was something else. */
function seen(known: Map<number, Seen>, key: number, now: Seen): Seen | undefined {
  const before = known.get(key);
  known.set(key, now);
  return before === undefined || before.what === now.what ? undefined : before;
}
