// Puts tables, and then their rows, in an order that satisfies the foreign keys.

import type { LostRow } from './links.ts';
import type { TableCopy } from './table-copy.ts';

/**
 * Groups the nodes that refer to each other, and yields each group after those of its parents.
 * This is Tarjan's algorithm for strongly connected components. It keeps its own stack, because a
 * chain of parents can be as long as a table.
 */
export function* parentsFirst<T>(
  nodes: readonly T[],
  parentsOf: (node: T) => T[],
): Generator<T[], void, void> {
  const ungrouped: T[] = [];
  /** The position of each visited node in `ungrouped`, or Infinity once it has a group. */
  const positions = new Map<T, number>();
  const path: { position: number; lowest: number; parents: T[] }[] = [];
  const visit = (node: T): void => {
    const position = ungrouped.push(node) - 1;
    positions.set(node, position);
    path.push({ position, lowest: position, parents: parentsOf(node) });
  };
  for (const node of nodes) {
    if (!positions.has(node)) visit(node);
    for (let step = path.at(-1); step !== undefined; step = path.at(-1)) {
      const parent = step.parents.pop();
      if (parent !== undefined) {
        const position = positions.get(parent);
        if (position === undefined) visit(parent);
        else step.lowest = Math.min(step.lowest, position);
        continue;
      }
      path.pop();
      const child = path.at(-1);
      if (child !== undefined) child.lowest = Math.min(child.lowest, step.lowest);
      if (step.lowest < step.position) continue;
      const group = ungrouped.splice(step.position);
      for (const member of group) positions.set(member, Infinity);
      yield group;
    }
  }
}

/** Orders the rows of a group of tables. A row stays in memory only if it precedes a parent. */
export class RowOrder {
  readonly #tables: ReadonlySet<TableCopy | undefined>;
  readonly #settled = new Set<string>();
  readonly #postponed: LostRow[] = [];

  constructor(tables: readonly TableCopy[]) {
    this.#tables = new Set(tables);
  }

  /** Records that a row is present, skipped or about to be inserted. */
  settle({ provides }: LostRow): void {
    for (const { link, id } of provides) if (this.#tables.has(link.child)) this.#settled.add(id);
  }

  /** Keeps a row and returns true if one of its parents may be yet to come. */
  postpone(row: LostRow): boolean {
    const isEarly = row.needs.some(
      ({ link, id }) =>
        this.#tables.has(link.parent) &&
        !this.#settled.has(id) &&
        !row.provides.some((own) => own.id === id),
    );
    if (isEarly) this.#postponed.push(row);
    return isEarly;
  }

  /** Yields the postponed rows, parents first. Rows that refer to each other are yielded together. */
  postponed(): Iterable<LostRow[]> {
    const owners = new Map<string, LostRow>();
    for (const row of this.#postponed) for (const { id } of row.provides) owners.set(id, row);
    return parentsFirst(this.#postponed, ({ needs }) =>
      needs.flatMap(({ id }) => owners.get(id) ?? []),
    );
  }
}
