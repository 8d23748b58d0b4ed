// Finds the pages that the reader's SQL has changed, so that the drawing can follow it.

import { type Database, PAGE_COUNT } from './heap.ts';

/** For each page of the table, its versions as `item:xmin:xmax:lock`, separated by spaces. */
export type Census = readonly string[];

export interface Change {
  readonly page: number;
  /** The line pointers of the versions that are new or have a new xmax. */
  readonly items: readonly number[];
}

/** With the bit 0x80, xmax has only locked the version, as an upsert does to the one that it adds. */
const CENSUS = `SELECT (
    SELECT coalesce(string_agg(concat_ws(':', lp, t_xmin, t_xmax, t_infomask & 0x80), ' '), '')
    FROM public.heap_page_items(public.get_raw_page('public.accounts', page)) WHERE lp_flags = 1
  ) AS versions FROM generate_series(0, ${PAGE_COUNT} - 1) page ORDER BY page`;

export async function takeCensus(db: Database): Promise<Census> {
  return (await db.query<{ versions: string }>(CENSUS)).rows.map(({ versions }) => versions);
}

/**
 * Returns the changed pages, starting with the one to draw: that of the latest write, and of an
 * update's new version rather than its old one. Among equals, the page that is `shown` is first.
 */
export function changesBetween(before: Census, after: Census, shown: number): Change[] {
  // VACUUM and TRUNCATE can remove pages.
  const changes = (after.length < before.length ? before : after).flatMap((_, page) => {
    const versions = after[page] ?? '';
    const earlier = before[page] ?? '';
    if (versions === earlier) return [];
    const written = versions
      .split(' ')
      .filter((version) => version !== '' && !` ${earlier} `.includes(` ${version} `))
      .map((version) => version.split(':').map(Number));
    const ranks = written.map(([, xmin = 0, xmax = 0, lock]) =>
      xmax > 0 && !lock ? xmax : xmin + 0.5,
    );
    return { page, items: written.map(([item = 0]) => item), rank: Math.max(0, ...ranks) };
  });
  return changes
    .sort((a, b) => b.rank - a.rank || Number(b.page === shown) - Number(a.page === shown))
    .map(({ page, items }) => ({ page, items }));
}
