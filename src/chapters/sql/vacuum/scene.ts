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
  const end = after.pages > before.pages ? 0.6 : 0.8;
  const turn = kept.length === before.page.versions.length ? 0 : added.length > 0 ? end / 3 : end;
  const swept = Math.floor(ramp(progress, [added.length > 0 ? end : 0, 1]) * after.pages);
  const join = (digits: 'liveEighths' | 'deadEighths') =>
    after[digits].slice(0, swept) + before[digits].slice(swept);
  const [liveEighths, deadEighths] = [join('liveEighths'), join('deadEighths')];
  const file = { ...before, pages: liveEighths.length, liveEighths, deadEighths };
  if (progress < turn) {
    const [gone, closed] = [ramp(progress, [0, turn * 0.6]), ramp(progress, [turn * 0.6, turn])];
    const offsets = before.page.versions.map((one, place) =>
      kept.includes(one) ? [0, closed * (placeIn(after, one) - place)] : [gone, 0],
    );
    return { heap: file, offsets };
  }
  const dropped = ramp(progress, [turn, end]) * added.length;
  const place = kept.length + Math.floor(dropped);
  if (dropped === added.length)
    return { heap: after.pages > 1 ? { ...file, page: after.page } : after };
  const landed = dropped < 1 ? kept : after.page.versions.slice(0, place);
  const versions = [...landed, { ...after.page.versions[place]!, status: 'pending' as const }];
  const offsets = [...landed.map(() => [0, 0]), [0, (SLOTS - 1 - place) * (1 - (dropped % 1))]];
  return { heap: { ...file, page: { ...after.page, versions } }, offsets };
}
