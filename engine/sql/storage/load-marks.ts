// A load or an import takes many transactions, so a crash can leave tables that lack rows. Each table
// and view that it creates therefore has a mark in its descriptor until the whole load has finished.
// Every statement reads that descriptor anyway, so the check costs no extra read.
//
// 1. Only the client that is running the load can use a marked table. Other clients cannot tell a
//    slow load from a dead one, so they can only describe the table or drop it.
// 2. A load changes only tables that have its own mark, so dropping one safely stops the load.

import { FerrisError } from '../../base/errors.ts';
import type { SqlContext } from '../context.ts';
import { invalid } from '../errors.ts';
import { quoteName } from '../transfer/quote.ts';
import type { Descriptor, LoadMark, Table, View } from './schema.ts';

export type Marked = (Table | View) & { readonly load: LoadMark };

export function isMarked(descriptor: Descriptor | undefined): descriptor is Marked {
  return descriptor !== undefined && 'load' in descriptor;
}

/** Reports whether a table or a view belongs to a load that this client is not running. */
export function isUnusable(context: SqlContext, descriptor: Descriptor): descriptor is Marked {
  return isMarked(descriptor) && !context.runningLoads.has(descriptor.load.id);
}

/** @throws FERRIS_SQL_INVALID if `isUnusable` */
export function checkUsable(context: SqlContext, descriptor: Descriptor): void {
  if (!isUnusable(context, descriptor)) return;
  throw invalid(
    `${describeUnfinished([descriptor])} (PRAGMA unfinished_loads lists all such tables)`,
  );
}

/** Reports whether the session is a load, and did not create this table or view. */
export function isOutsideLoad(
  { session }: SqlContext,
  descriptor: Descriptor | undefined,
): boolean {
  if (session.load === undefined) return false;
  return !isMarked(descriptor) || descriptor.load.id !== session.load.id;
}

export function droppedDuringLoad(name: string): FerrisError {
  const message = `another client dropped ${quoteName(name)} while it was being loaded; load it again`;
  return new FerrisError('FERRIS_CONFLICT', message);
}

/** Explains what happened to some tables and views of one load, and how to recover. */
export function describeUnfinished(relations: readonly Marked[]): string {
  const { name, load } = relations[0]!;
  const drops = relations.map(dropStatement).join('; ');
  return `${quoteName(name)} is incomplete, because the load or import that started at ${load.started} was interrupted or is still running; wait for it, or repeat it after you run: ${drops}`;
}

export function dropStatement(relation: Table | View): string {
  return `DROP ${'kind' in relation ? 'VIEW' : 'TABLE'} ${quoteName(relation.name)}`;
}
