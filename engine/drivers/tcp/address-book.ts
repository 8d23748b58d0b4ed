// Maps the node IDs of servers to addresses. Of two entries for a node, the later start wins.

import type { NodeId } from '../../env/program.ts';
import type { Book, BookEntry } from './greeting.ts';

export class AddressBook {
  readonly #entries = new Map<NodeId, BookEntry>();

  addressOf(id: NodeId): string | undefined {
    return this.#entries.get(id)?.address;
  }

  /** The nodes of the process that listens at `address`. */
  nodesAt(address: string): NodeId[] {
    return [...this.#entries].flatMap(([id, entry]) => (entry.address === address ? [id] : []));
  }

  /** Merges another book. Returns the entries that were new, or undefined if there were none. */
  learn(book: Book): Book | undefined {
    const news: Record<NodeId, BookEntry> = {};
    for (const [name, entry] of Object.entries(book)) {
      const id = Number(name);
      const known = this.#entries.get(id);
      if (known !== undefined && known.sinceMs >= entry.sinceMs) continue;
      this.#entries.set(id, entry);
      news[id] = entry;
    }
    return Object.keys(news).length > 0 ? news : undefined;
  }

  get whole(): Book {
    return Object.fromEntries(this.#entries);
  }
}
