// Keeps the two ends of each foreign key consistent. As in SQLite, a foreign key refers to a name,
// and the table with that name can be created, dropped or replaced at any time. ORMs rely on this
// when they alter a table by copying it, dropping it, and giving the copy its name.
//
// Invariants:
// 1. The descriptor under a name lists in `referencedBy` every table with a foreign key to that
//    name. If no table has the name, a `MissingTable` holds the list.
// 2. If the parent exists, the foreign key spells its name exactly as the parent does.

import type { Steps } from '../requests.ts';
import { isTable } from '../storage/catalog.ts';
import {
  type Column,
  type Descriptor,
  type ForeignKey,
  findUniqueKey,
  foldName,
  referencedKey,
  type Table,
} from '../storage/schema.ts';
import type { CatalogChange } from './catalog-change.ts';

/** Records `child` in the descriptors that its `foreignKeys` refer to. */
export function* linkParents(
  change: CatalogChange,
  child: string,
  foreignKeys: readonly ForeignKey[],
): Steps<void> {
  const table = yield* change.table(child);
  const matched = new Map<ForeignKey, ForeignKey>();
  for (const foreignKey of foreignKeys) {
    const parent = yield* change.read(foreignKey.parent);
    change.put({ ...parent, referencedBy: [...new Set([...parent.referencedBy, child])] });
    matched.set(foreignKey, match(foreignKey, table, parent));
  }
  // The table may be its own parent, so it is read again.
  const current = yield* change.table(child);
  change.put({
    ...current,
    foreignKeys: current.foreignKeys.map((key) => matched.get(key) ?? key),
  });
}

/** Removes `child` from the descriptors that `foreignKeys` refer to, or replaces it by `newName`. */
export function* unlinkParents(
  change: CatalogChange,
  child: string,
  foreignKeys: readonly ForeignKey[],
  newName?: string,
): Steps<void> {
  for (const foreignKey of foreignKeys) {
    const parent = yield* change.read(foreignKey.parent);
    const referencedBy = parent.referencedBy.flatMap((name) =>
      name === child ? (newName ?? []) : name,
    );
    change.put({ ...parent, referencedBy });
  }
}

/** Updates the foreign keys that refer to a table that is new, or whose keys have changed. */
export function* linkChildren(change: CatalogChange, name: string): Steps<void> {
  const parent = yield* change.table(name);
  for (const child of parent.referencedBy)
    yield* editForeignKeys(change, child, name, (key, table) => match(key, table, parent));
}

/** Replaces each foreign key from `child` to `parent` with the result of `edit`. */
export function* editForeignKeys(
  change: CatalogChange,
  child: string,
  parent: string,
  edit: (foreignKey: ForeignKey, child: Table) => ForeignKey,
): Steps<void> {
  const table = yield* change.table(child);
  const foreignKeys = table.foreignKeys.map((key) =>
    foldName(key.parent) === foldName(parent) ? edit(key, table) : key,
  );
  if (JSON.stringify(foreignKeys) !== JSON.stringify(table.foreignKeys))
    change.put({ ...table, foreignKeys });
}

/** Looks for the referenced key. Its absence is an error only for a statement that needs the key. */
function match(
  { unmatched: _, ...given }: ForeignKey,
  child: Table,
  parent: Descriptor,
): ForeignKey {
  if (!isTable(parent)) return { ...given, unmatched: true };
  const positions = referencedKey(parent, given)?.positions;
  if (positions === undefined || !findUniqueKey(parent, positions))
    return { ...given, parent: parent.name, unmatched: true };
  const columns = positions.map((position) => parent.columns[position] as Column);
  const found = { ...given, parent: parent.name, parentColumns: columns.map(({ name }) => name) };
  const hasSameTypes = given.columns.every(
    (own, i) => child.columns[own]?.type === columns[i]?.type,
  );
  return hasSameTypes ? found : { ...found, unmatched: true };
}
