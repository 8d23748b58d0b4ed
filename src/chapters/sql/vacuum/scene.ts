// The table while a statement plays. A recording has it only before and after the statement, so the
// difference is drawn: dead versions leave, new ones drop in, and then the file's pages change.

import { ramp } from '../../../kit/draw/ramp.ts';
import type { Heap, Version } from './heap.ts';

/** The versions of the figure's table that fit in a page. */
export const SLOTS = 8;

const placeIn = ({ page }: Heap, { item, xmin }: Version): number =>
  page.versions.findIndex((one) => one.item === item && one.xmin === xmin);

/** `offsets` has each version's distance from its place: to the right in widths, and up in rows. */
export function during(before: Heap, after: Heap, progress: number) {
  const added = after.page.versions.filter((one) => placeIn(before, one) < 0);
  const kept = before.page.versions.filter((one) => placeIn(after, one) >= 0);
  const end = after.pages > before.pages ? 0.6 : 0.75;
  const turn = kept.length === before.page.versions.length ? 0 : end / (added.length > 0 ? 3 : 1);
  const reached = Math.floor(ramp(progress, [added.length > 0 ? end : 0, 1]) * after.pages);
  const swept = after.pages > 1 ? reached : undefined;
  const join = (digits: 'liveEighths' | 'deadEighths') =>
    after[digits].slice(0, reached) + before[digits].slice(reached);
  const [liveEighths, deadEighths] = [join('liveEighths'), join('deadEighths')];
  const file = {
    ...(reached > 0 ? after : before),
    pages: liveEighths.length,
    liveEighths,
    deadEighths,
  };
  if (progress < turn) {
    const [gone, closed] = [ramp(progress, [0, turn * 0.6]), ramp(progress, [turn * 0.6, turn])];
    const offsets = before.page.versions.map((one, place) =>
      kept.includes(one) ? [0, closed * (placeIn(after, one) - place)] : [gone, 0],
    );
    return { heap: { ...file, page: before.page }, offsets, swept };
  }
  const dropped = ramp(progress, [turn, end]) * added.length || 0;
  const next = added[Math.floor(dropped)];
  if (!next) return { heap: after.pages > 1 ? { ...file, page: after.page } : after, swept };
  const landed = dropped < 1 ? kept : after.page.versions.slice(0, placeIn(after, next));
  const falling: Version = { ...next, xmax: 0, ctid: `(0,${next.item})`, status: 'pending' };
  const height = (SLOTS - 1 - landed.length) * (1 - (dropped % 1));
  const page = { ...after.page, versions: [...landed, falling] };
  return { heap: { ...file, page }, offsets: [...landed.map(() => []), [0, height]], swept };
}
