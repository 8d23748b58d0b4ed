// Playback timing. A step with a phrase takes two seconds, or as long as its motion. Any other step
// is over at a glance, and its sentence then stays long enough to read.

import { type Caption, captionText, GLANCE_MS } from '../text/caption.ts';
import type { Step } from './steps.ts';

const WORDS_PER_MINUTE = 240;
/** Even the shortest sentence leaves time to look at the drawing. */
const READING_MS_MIN = 2000;
/** A step with few events shows each for this long. */
const EVENT_MS = 350;
/** The time in which an object travels, unless its step has too many legs for that. */
const LEG_MS = 500;
/** By default, a step's result is in view for a moment before the next phrase. */
const MOTION_MS_MAX = READING_MS_MIN - GLANCE_MS;

function wordCount(caption: Caption): number {
  return captionText(caption).match(/\S+/g)?.length ?? 0;
}

export function readingMs(caption: Caption): number {
  return Math.max(GLANCE_MS + (wordCount(caption) * 60_000) / WORDS_PER_MINUTE, READING_MS_MIN);
}

/** Returns the time in which this number of a step's events play, at speed 1. */
export function motionMsOf(step: Step, events: number, isInVirtualTime: boolean): number {
  if (events <= 0 && !step.isContinuous) return 0;
  const eventsMs = step.legs ? step.legs.length * LEG_MS : Math.max(events - 1, 0) * EVENT_MS;
  return step.motionMs ?? (isInVirtualTime ? MOTION_MS_MAX : Math.min(eventsMs, MOTION_MS_MAX));
}

/** Returns the time from the start of a step to the start of the next, at speed 1. */
export function stepMsOf(step: Step, motionMs = step.motionMs ?? 0): number {
  return step.phrase ? Math.max(READING_MS_MIN, motionMs) : readingMs(step.caption);
}
