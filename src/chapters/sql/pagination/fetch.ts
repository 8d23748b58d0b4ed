// The timing of a query for a page: a jump to its first key, a scan, and the trip of each row.
//
//     progress   0 ── jump ──|── scan, one key after another ──|── the last row's trip ──| 1

import { ramp } from '../../../kit/draw/ramp.ts';
import type { Trip } from '../../../kit/draw/travel.svelte.ts';
import type { Between } from '../../../kit/play/run-player.svelte.ts';
import type { PaginationState } from './scenario.ts';
import type { Method, PageEvent } from './world.ts';

/** The values of the progress at which the jump and the scan end, and the length of a row's trip. */
const [JUMP_END, SCAN_END, TRIP] = [0.35, 0.75, 0.17];

/** Returns the page that a client is fetching in this step, if any. */
export function pageIn(between: Between<PaginationState> | undefined, method: Method) {
  const page = between?.after.pages[method].at(-1);
  return page === between?.before.pages[method].at(-1) ? undefined : page;
}

/** Returns the span of the scan. Only a query with a cursor jumps before it. */
export function scanOf({ method, number }: PageEvent): [start: number, end: number] {
  return [method === 'cursor' && number > 1 ? JUMP_END : 0, SCAN_END];
}

/** Returns the trip of the cursor, from the last ID that its client received to that key. */
export function jumpIn({ keys, pages }: PaginationState): Trip {
  const previous = pages.cursor.at(-2);
  const id = previous?.ids.at(-1);
  return {
    from: previous ? `cursor-page-${previous.number}-${id}` : 'cursor-client',
    to: keys.some(({ values }) => values[0] === id) ? `cursor-${id}` : 'cursor-frame',
    span: [0, 0.8 * JUMP_END],
    resizes: true,
  };
}

/** Returns the number of keys that the scan has passed, with a fraction for the current one. */
export function keysScanned(page: PageEvent, progress: number): number {
  return page.keyCount * ramp(progress, scanOf(page));
}

/** Returns the span in which a row travels to the client, which begins when its key is read. */
export function tripOf(page: PageEvent, id: string): [start: number, end: number] {
  const [start, end] = scanOf(page);
  const later = page.ids.length - 1 - page.ids.indexOf(id);
  const readAt = end - ((end - start) * later) / page.keyCount;
  return [readAt, readAt + TRIP];
}

/** Returns the pages with only the keys that have been read and the rows that have arrived. */
export function pagesSoFar(between: Between<PaginationState>): PaginationState['pages'] {
  const soFar = (method: Method): readonly PageEvent[] => {
    const [pages, page] = [between.after.pages[method], pageIn(between, method)];
    if (!page) return pages;
    const keyCount = Math.floor(keysScanned(page, between.progress));
    const ids = page.ids.filter((id) => tripOf(page, id)[1] <= between.progress);
    return pages.with(-1, { ...page, keyCount, ids });
  };
  return { offset: soFar('offset'), cursor: soFar('cursor') };
}
