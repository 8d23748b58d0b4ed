// Maps the node IDs of servers to addresses. Of two entries for a node, the later start wins.

import type { NodeId } from '../../env/program.ts';
import type { AddressEntry, AddressMap } from './greeting.ts';

export class AddressBook {
  readonly #entries = new Map<NodeId, AddressEntry>();

  addressOf(id: NodeId): string | undefined {
    return this.#entries.get(id)?.address;
  }

  /** The nodes of the process that listens at `address`. */
  nodesAt(address: string): NodeId[] {
    return [...this.#entries].flatMap(([id, entry]) => (entry.address === address ? [id] : []));
  }

  /** Merges another book. Returns the entries that were new, or undefined if there were none. */
  learn(book: AddressMap): AddressMap | undefined {
    const added: Record<NodeId, AddressEntry> = {};
    for (const [name, entry] of Object.entries(book)) {
      const id = Number(name);
      const known = this.#entries.get(id);
      if (known !== undefined && known.sinceMs >= entry.sinceMs) continue;
      this.#entries.set(id, entry);
      added[id] = entry;
    }
    return Object.keys(added).length > 0 ? added : undefined;
  }

  /** Returns true if an entry was dropped. */
  retain(isWanted: (id: NodeId) => boolean): boolean {
    const { size } = this.#entries;
    for (const id of this.#entries.keys()) if (!isWanted(id)) this.#entries.delete(id);
    return this.#entries.size < size;
  }

  get all(): AddressMap {
    return Object.fromEntries(this.#entries);
  }
}
