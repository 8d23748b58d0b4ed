// The descriptors that one statement changes. Renaming a table, for example, also changes its
// parents, its children and its views, and one table can be several of those. A statement writes
// only once, at its end, so each step reads through this buffer to see the steps before it.

import type { SqlContext } from '../context.ts';
import type { SqlWrite, Steps } from '../requests.ts';
import { isTable, putDescriptor, readDescriptor, requireTable } from '../storage/catalog.ts';
import { tableOf } from '../storage/descriptor.ts';
import { schemaKey } from '../storage/keys.ts';
import { type Descriptor, foldName, type Table, type TableDefinition } from '../storage/schema.ts';

export class CatalogChange {
  readonly context: SqlContext;
  /** The new descriptors by their folded names. A removed one is a missing table. */
  readonly #changed = new Map<string, Descriptor>();

  constructor(context: SqlContext) {
    this.context = context;
  }

  /** Reads a descriptor. An unused name reads as a missing table that nothing references. */
  *read(name: string): Steps<Descriptor> {
    const found =
      this.#changed.get(foldName(name)) ?? (yield* readDescriptor(this.context, name, 'schema'));
    return found ?? { kind: 'missing', name, referencedBy: [] };
  }

  /** Reads a table that is known to exist. */
  *table(name: string): Steps<Table> {
    const found = yield* this.read(name);
    return isTable(found) ? found : yield* requireTable(this.context, name);
  }

  put(given: Descriptor | TableDefinition): void {
    const descriptor = 'kind' in given ? given : tableOf(this.context.prefix, given);
    this.#changed.set(foldName(descriptor.name), descriptor);
  }

  /** Removes a table or a view, but keeps the list of the tables that still reference its name. */
  remove(name: string, referencedBy: readonly string[]): void {
    this.put({ kind: 'missing', name, referencedBy });
  }

  writes(): SqlWrite[] {
    return [...this.#changed].map(([folded, descriptor]) => {
      if ('id' in descriptor || descriptor.referencedBy.length > 0)
        return putDescriptor(this.context, descriptor);
      const source = { kind: 'schema', table: descriptor.name } as const;
      return { kind: 'delete', source, key: schemaKey(this.context.prefix, 'table', folded) };
    });
  }

  /** Runs `steps`, and answers their reads of descriptors as if the changes had been written. */
  *preview<T>(steps: Steps<T>): Steps<T> {
    const values = new Map<string, Uint8Array | undefined>();
    for (const write of this.writes())
      if ('key' in write) values.set(write.key.toHex(), 'value' in write ? write.value : undefined);
    let step = steps.next();
    while (!step.done) {
      const request = step.value;
      let response = yield request;
      if (request.kind === 'get') {
        const stored = response as (Uint8Array | undefined)[];
        response = request.keys
          .map((bytes) => bytes.toHex())
          .map((id, i) => (values.has(id) ? values.get(id) : stored[i]));
      }
      step = steps.next(response);
    }
    return step.value;
  }
}
