// The foreign keys of the tables that `copy-rows` copies. Those of the live tables determine the
// order of the inserts. Those of the restored tables still identify a row's parents if a migration
// has dropped the constraint.

import type { SqlContext } from '../../../engine/sql/context.ts';
import { PendingWrites } from '../../../engine/sql/modify/pending-writes.ts';
import {
  keyValues,
  matchId,
  type Reference,
  resolveReference,
  violation,
  withoutParents,
} from '../../../engine/sql/modify/references.ts';
import type { Steps } from '../../../engine/sql/requests.ts';
import { referencedKey, type Table } from '../../../engine/sql/storage/schema.ts';
import type { Row } from '../../../engine/sql/values/value.ts';
import type { TableCopy } from './table-copy.ts';

/** A foreign key, with the positions of its columns in the rows of each table. */
interface Link {
  readonly reference: Reference;
  readonly child: TableCopy;
  readonly childColumns: readonly number[];
  /** Undefined if the command does not copy the parent table. */
  readonly parent: TableCopy | undefined;
  readonly parentColumns: readonly number[];
  readonly number: number;
}

/** The value of a foreign key. Its `id` is the same in a parent and in its children. */
interface LinkKey {
  readonly link: Link;
  readonly id: string;
}

export interface LostRow {
  readonly table: TableCopy;
  readonly values: Row;
  readonly keepsId: boolean;
  /** The keys to which the row refers. */
  readonly needs: readonly LinkKey[];
  /** The keys by which other rows can refer to it. */
  readonly provides: readonly LinkKey[];
}

export class Links {
  readonly #links = new Map<string, Link>();
  readonly #skipped = new Set<string>();

  constructor(tables: readonly TableCopy[], liveSchema: readonly Table[]) {
    const schemas = { live: liveSchema, restored: tables.map(({ restored }) => restored) };
    for (const side of ['live', 'restored'] as const)
      for (const child of tables)
        for (const foreignKey of child[side].foreignKeys) {
          const table = schemas[side].find(({ name }) => name === foreignKey.parent);
          if (table === undefined || !referencedKey(table, foreignKey)) continue;
          const parent = tables.find((one) => one[side].name === table.name);
          this.#add(resolveReference(child[side], foreignKey, table), child, parent);
        }
  }

  #add(reference: Reference, child: TableCopy, parent: TableCopy | undefined): void {
    const childColumns = child.positionsOf(reference.child, reference.foreignKey.columns);
    const parentColumns = parent?.positionsOf(reference.parent, reference.positions) ?? [];
    const name = JSON.stringify([
      child.live.id,
      childColumns,
      reference.parent.name,
      parentColumns,
    ]);
    if (this.#links.has(name)) return;
    const number = this.#links.size;
    this.#links.set(name, { reference, child, childColumns, parent, parentColumns, number });
  }

  parentsOf(table: TableCopy): TableCopy[] {
    return [...this.#links.values()].flatMap(
      ({ child, parent }) => (child === table && parent) || [],
    );
  }

  keysOf(table: TableCopy, row: Row): Pick<LostRow, 'needs' | 'provides'> {
    const needs: LinkKey[] = [];
    const provides: LinkKey[] = [];
    for (const link of this.#links.values()) {
      if (link.child === table) needs.push(...keyIn(row, link, link.childColumns));
      if (link.parent === table) provides.push(...keyIn(row, link, link.parentColumns));
    }
    return { needs, provides };
  }

  markSkipped({ provides }: LostRow): void {
    for (const { id } of provides) this.#skipped.add(id);
  }

  /** Returns the table of a parent that has been skipped, if the row has one. */
  skippedParent({ needs }: LostRow): TableCopy | undefined {
    return needs.find(({ id }) => this.#skipped.has(id))?.link.parent;
  }

  /** @throws FERRIS_SQL_CONSTRAINT if a parent is neither among `rows` nor in the live database */
  *requireParents({ limits }: SqlContext, rows: readonly LostRow[]): Steps<void> {
    const provided = new Set(rows.flatMap(({ provides }) => provides.map(({ id }) => id)));
    for (const link of this.#links.values()) {
      const { reference, child, childColumns, parentColumns } = link;
      if (reference.child !== child.live || parentColumns.includes(-1)) continue;
      const wanted = rows
        .filter(({ needs }) => needs.some((key) => key.link === link && !provided.has(key.id)))
        .map(({ values }) => keyValues(values, childColumns) as Row);
      const missing = yield* withoutParents(reference, wanted, new PendingWrites(limits, ''));
      if (missing.length > 0) throw violation(reference, 'child');
    }
  }
}

/** Returns no key if one of its columns is NULL, or exists only in the live table. */
function keyIn(row: Row, link: Link, columns: readonly number[]): LinkKey[] {
  const values = columns.includes(-1) ? undefined : keyValues(row, columns);
  return values ? [{ link, id: `${link.number} ${matchId(link.reference, values)}` }] : [];
}
