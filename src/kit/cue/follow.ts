// Makes the figure in the margin show the result of the paragraph that is being read.
//
// 1. A figure changes once the reader has stayed at a paragraph briefly, without playback.
// 2. A figure that the reader has used keeps their run until they are in another section, and
//    says so at another paragraph. A figure whose code is open or edited always keeps it.
// 3. A pressed cue stays until the reader is at another paragraph.
// 4. Scrolling loads no figure with the data saver on. The sections then show their stills instead.

import { startedPlayer } from '../page/started-player.ts';
import { savesData } from '../play/data-saver.ts';
import type { AnyPlayer } from '../play/player.svelte.ts';
import type { FigureElement } from '../ui/figure-view.ts';
import { markOnly, planOf } from './marks.ts';
import { point } from './parts.ts';
import { currentReading, premiseOf, type Reading } from './reading.ts';

/** A paragraph that passes the reading line faster than this is skipped. */
const SETTLE_MS = 120;
const FADE_MS = 200;

interface Target {
  readonly figure: FigureElement | null;
  readonly cue: HTMLElement | undefined;
}

/** The current or pending content of the margin. A newer target cancels the work for an older one. */
let target: Target | undefined;
/** The position at which the reader last used each figure, until they leave that section. */
const usedAt = new Map<Element, Reading>();

export function follow(figure: FigureElement | null, { section, cue }: Reading): void {
  for (const [used, at] of usedAt) if (at.section !== section) usedAt.delete(used);
  const use = figure && usedAt.get(figure);
  const isPaused = use && cue !== use.cue && cue?.dataset['main'] === 'follows' && !savesData();
  figure?.ferrisView?.setPaused(isPaused ? () => resume(figure) : undefined);
  if (use) target = undefined;
  else if (figure !== target?.figure || cue !== target.cue) {
    const next = { figure, cue: cue?.dataset['main'] === 'follows' ? cue : undefined };
    target = { figure, cue };
    const started = target;
    // A download that fails is reported when the reader presses something.
    setTimeout(() => show(next, () => target === started).catch(() => {}), SETTLE_MS);
  }
}

/** Leaves a figure to the reader for the rest of this section. */
export function yieldToReader(figure: FigureElement): void {
  usedAt.set(figure, currentReading());
  figure.ferrisView?.setPaused(undefined);
  target = undefined;
}

function resume(figure: FigureElement): void {
  usedAt.delete(figure);
  follow(figure, currentReading());
}

/** Leaves a pressed cue on display for the rest of this paragraph. */
export function yieldToCue(figure: FigureElement): void {
  usedAt.delete(figure);
  figure.ferrisView?.setPaused(undefined);
  target = { figure, cue: currentReading().cue };
}

/** Outlines the parts of the cue that the margin follows, if any, and no others. */
export function restorePointing(): void {
  const { figure, cue } = target ?? {};
  point(figure, cue && figure?.ferrisFigure?.isFollowing ? planOf(cue).part : undefined);
}

async function show({ figure, cue }: Target, isCurrent: () => boolean): Promise<void> {
  if (!isCurrent() || savesData()) return;
  if (figure?.matches('[data-code], [data-edited], [data-full-screen]')) return;
  if (figure && cue) {
    const plan = planOf(cue);
    await (await startedPlayer<AnyPlayer>(figure)).prepare(plan.history);
    if (!isCurrent()) return;
    void figure.ferrisView?.show({ ...plan, ...premiseOf(cue) }, false);
    fadeIn(figure);
  } else if (figure?.ferrisFigure?.isCued && !figure.closest('.figure-slot:has(.exercise)')) {
    figure.ferrisView?.leave();
    fadeIn(figure);
  }
  markOnly(figure && cue ? [cue] : []);
  restorePointing();
}

function fadeIn(figure: FigureElement): void {
  if (figure.ferrisFigure?.isStill) return;
  for (const part of figure.querySelectorAll('.figure-stage, .figure-caption'))
    part.animate({ opacity: [0.3, 1] }, { duration: FADE_MS, easing: 'ease-out' });
}
