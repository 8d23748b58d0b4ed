// Checks the clients' watches against the oracle. A watch may fire only if its key has changed, and
// must eventually fire if the key has a different value.

import { show } from '../../base/bytes.ts';
import type { NodeId } from '../../env/program.ts';
import type { WorldEvent } from '../../trace/events.ts';
import type { Recorded } from '../../trace/recorder.ts';
import { type DatabaseOracle, isSame } from './database-oracle.ts';

type Begun = Extract<WorldEvent, { type: 'watch.begin' }> & { readonly client: NodeId };

export class DatabaseWatches {
  readonly #oracle: DatabaseOracle;
  /** Keyed by node ID and watch ID. */
  readonly #open = new Map<string, Begun>();
  /** The number of watches that have fired. */
  count = 0;

  constructor(oracle: DatabaseOracle) {
    this.#oracle = oracle;
  }

  /** Returns an error message if the event is a spurious notification. */
  see({ node, event }: Recorded<WorldEvent>): string | undefined {
    if (event.type === 'watch.begin')
      this.#open.set(`${node}.${event.id}`, { ...event, client: node });
    if (event.type !== 'watch.end') return undefined;
    const name = `${node}.${event.id}`;
    const { key, seen, version } = this.#open.get(name) as Begun;
    this.#open.delete(name);
    this.count++;
    if (this.#oracle.hasChanged(key, seen, version)) return undefined;
    return `a watch of client ${node} fired, but ${show(key)} has not changed since version ${version}`;
  }

  /** Describes a watch that has not fired although its key has changed, if there is one. */
  overdue(): string | undefined {
    for (const { client, key, seen, version } of this.#open.values())
      if (!isSame(seen, this.#oracle.newest(key)))
        return `a watch of client ${client} has not fired, but ${show(key)} has changed since version ${version}`;
    return undefined;
  }
}
