// Watches of clients, held against the log: one that is told of a change must have had one, and one
// whose key holds something else must be told in time.

import { show } from '../../base/bytes.ts';
import type { NodeId } from '../../env/program.ts';
import type { WorldEvent } from '../../trace/events.ts';
import type { Recorded } from '../../trace/recorder.ts';
import { type DatabaseTruth, isSame } from './database-oracle.ts';

type Begun = Extract<WorldEvent, { type: 'watch.begin' }> & { readonly client: NodeId };

export class DatabaseWatches {
  readonly #truth: DatabaseTruth;
  /** By client and number. */
  readonly #open = new Map<string, Begun>();
  /** Watches that were told of a change. */
  count = 0;

  constructor(truth: DatabaseTruth) {
    this.#truth = truth;
  }

  /** What is wrong with an event, if anything is. */
  see({ node, event }: Recorded<WorldEvent>): string | undefined {
    if (event.type === 'watch.begin')
      this.#open.set(`${node}.${event.id}`, { ...event, client: node });
    if (event.type !== 'watch.end') return undefined;
    const name = `${node}.${event.id}`;
    const { key, seen, version } = this.#open.get(name) as Begun;
    this.#open.delete(name);
    this.count++;
    if (this.#truth.hasChanged(key, seen, version)) return undefined;
    return `client ${node} was told that ${show(key)} has changed since version ${version}; it hasn’t`;
  }

  /** A watch whose key holds something else by now, and that was not told. */
  overdue(): string | undefined {
    for (const { client, key, seen, version } of this.#open.values())
      if (!isSame(seen, this.#truth.newest(key)))
        return `client ${client} watches ${show(key)} since version ${version} and isn’t told of its change`;
    return undefined;
  }
}
