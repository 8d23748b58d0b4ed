// Places objects between two boxes of a drawing, by the progress of a step.
//
//     <div {@attach travel(() => player.between?.progress, { from: 'client', to: 'server' })}>
//
// 1. CSS lays out the boxes, so a trip fits any text and width.
// 2. An object's position depends only on the progress, so it follows the slider and stops on Pause.
//    With reduced motion, playback has no progress, and nothing travels.
// 3. The boxes are measured when the trips or the layout change, and not on each frame.

import type { Attachment } from 'svelte/attachments';
import { magnificationOf } from '../ui/magnification.ts';
import { ramp } from './ramp.ts';

/** An element of the drawing, or its `data-part` name. */
type Place = Element | string | undefined;

/** A trip is ignored if one of its places is not drawn. */
export interface Trip {
  /** The name of the HTML element that travels. Default: the element that has the attachment. */
  readonly part?: string;
  readonly from: Place;
  /** Makes the object a copy, which takes the size of this place. Default: the object's own place. */
  readonly to?: Place;
  /** The values of the progress at which the object leaves and arrives. Default: 0 and 1. */
  readonly span?: readonly number[];
  /** Set if a copy starts with the size of `from`. */
  readonly resizes?: boolean;
}

const COPY = { position: 'absolute', inset: '0 auto auto 0', contain: 'size layout' };
const MOVING = { zIndex: '3', willChange: 'translate', pointerEvents: 'none' };
const AT_REST = { zIndex: '', willChange: '', pointerEvents: '', translate: '' };

/** @param progress returns undefined while the objects are at rest */
export function travel(
  progress: () => number | undefined,
  trips: Trip | readonly Trip[],
): Attachment<HTMLElement> {
  return (root) => {
    const stage = root.closest('.figure-stage') ?? root;
    const isMoving = $derived(progress() !== undefined);
    let layoutCount = $state(0);
    $effect(() => {
      if (!isMoving) return;
      const noteLayout = (): void => void layoutCount++;
      const observer = new ResizeObserver(noteLayout);
      observer.observe(stage);
      stage.addEventListener('transitionend', noteLayout); // a box with `data-moves` has settled
      return () => {
        observer.disconnect();
        stage.removeEventListener('transitionend', noteLayout);
      };
    });
    $effect(() => {
      if (!isMoving) return;
      void layoutCount;
      // Every box is measured before any object moves, which takes a single layout.
      const objects = [trips].flat().flatMap((trip) => measure(trip, root, stage) ?? []);
      for (const { style } of objects) Object.assign(style, MOVING);
      $effect(() => {
        for (const { place } of objects) place(progress() ?? 1);
      });
      return () => {
        for (const { style } of objects) Object.assign(style, AT_REST);
      };
    });
  };
}

function measure(trip: Trip, root: HTMLElement, stage: Element) {
  const find = (place: Place) =>
    typeof place === 'string' ? stage.querySelector(`[data-part~="${CSS.escape(place)}"]`) : place;
  const object = find(trip.part ?? root) as HTMLElement | null;
  const isCopy = 'to' in trip;
  const [from, to] = [find(trip.from), isCopy ? find(trip.to) : object];
  if (object && isCopy) Object.assign(object.style, COPY, { display: from && to ? '' : 'none' });
  if (!object || !from || !to) return undefined;
  const { style } = object;
  const origin = object.getBoundingClientRect();
  const [start, end] = [from.getBoundingClientRect(), to.getBoundingClientRect()];
  const zoom = magnificationOf(stage);

  function place(progress: number): void {
    const part = ease(ramp(progress, trip.span ?? []));
    const at = (side: 'x' | 'y' | 'width' | 'height') =>
      start[side] + part * (end[side] - start[side]);
    const { width, height } = trip.resizes ? { width: at('width'), height: at('height') } : end;
    const x = at('x') + (at('width') - width) / 2 - origin.x;
    const y = at('y') + (at('height') - height) / 2 - origin.y;
    style.translate = `${x / zoom}px ${y / zoom}px`;
    if (isCopy) Object.assign(style, { width: `${width / zoom}px`, height: `${height / zoom}px` });
  }
  return { style, place };
}

function ease(part: number): number {
  return part < 0.5 ? 4 * part ** 3 : 1 - 4 * (1 - part) ** 3;
}
