// The view model of the opening manifest figure: the chain of references that recovery follows.
//
//     superblock --> manifest --> tables        a table that no arrow reaches is not in the database
//
// Only durable edits count, because only they are certain to survive a power cut.

import { numberOf, versionAfter } from './files.ts';
import type { ManifestState } from './projection.ts';
import { type FileView, type ManifestView, viewOf } from './view.ts';

/** `listing` means that the edit that adds the table is written but not yet durable. */
export type TableRole = 'live' | 'listing' | 'new' | 'pinned' | 'garbage' | 'deleted' | 'unknown';

export interface ChainTable {
  readonly name: string;
  readonly number: number;
  readonly role: TableRole;
}

export interface Chain {
  /** The current manifest, if the store has found one. */
  readonly current: ManifestView | undefined;
  /** The other manifests on disk, which are either incomplete or obsolete. */
  readonly others: readonly ManifestView[];
  readonly tables: readonly ChainTable[];
}

export function chainOf(state: ManifestState): Chain {
  const { current, manifests, files } = viewOf(state);
  const edits = current?.edits ?? [];
  const listed = (count: number) => versionAfter(edits, count).tables.map(({ number }) => number);
  const durable = listed(current?.shown.filter(({ concept }) => concept === 'durable').length ?? 0);
  const written = listed(edits.length);

  function roleOf({ concept }: FileView, number: number): TableRole {
    if (concept === 'lost') return 'deleted';
    if (current === undefined) return 'unknown';
    if (durable.includes(number)) return 'live';
    if (written.includes(number)) return 'listing';
    if (state.unborn.includes(number)) return 'new';
    return state.scanned.includes(number) ? 'pinned' : 'garbage';
  }

  const tables = files
    .filter(({ name }) => name.endsWith('.sst'))
    .map((file) => {
      const number = numberOf(file.name);
      return { name: file.name, number, role: roleOf(file, number) };
    });
  return { current, others: manifests.filter(({ counts }) => !counts), tables };
}
