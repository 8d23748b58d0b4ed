// Playback timing. A sentence stays long enough to read, and the events of its step are fitted to
// that time, however many there are. A step with a phrase takes two seconds, or as long as its motion.

import { type Caption, captionText } from './caption.ts';
import type { Step } from './steps.ts';

const WORDS_PER_MINUTE = 240;
/** The time that the eye needs to move to a new sentence. */
const GLANCE_MS = 500;
/** Even the shortest sentence leaves time to look at the drawing. */
const READING_MS_MIN = 2000;
/** A step with few events shows each for this long. */
const EVENT_MS = 350;
/** The time in which an object travels, unless its step has too many legs for that. */
const LEG_MS = 500;
/** The longest motion before the sentence that describes its outcome. */
const LEAD_IN_MS_MAX = 1800;
/** A message needs this long to cross a drawing visibly, however short its virtual time. */
const FLIGHT_MS_MIN = 900;

function wordCount(caption: Caption): number {
  return captionText(caption).match(/\S+/g)?.length ?? 0;
}

export function readingMs(caption: Caption): number {
  return Math.max(GLANCE_MS + (wordCount(caption) * 60_000) / WORDS_PER_MINUTE, READING_MS_MIN);
}

/** The schedule of one step at speed 1, in milliseconds from its start. */
export interface Timing {
  /** The events play until this time. */
  readonly motionMs: number;
  /** The sentence appears at this time. */
  readonly captionMs: number;
  readonly endMs: number;
}

/**
 * @param events the number of events to play
 * @param virtualMs their duration at the scenario's rate, if it plays in virtual time
 */
export function timingOf(step: Step, events: number, virtualMs = 0): Timing {
  const readMs = step.phrase ? READING_MS_MIN : readingMs(step.caption);
  const limitMs = step.describesMotion ? readMs - GLANCE_MS : LEAD_IN_MS_MAX;
  const flightMs = Math.max(virtualMs, step.describesMotion ? limitMs : FLIGHT_MS_MIN);
  const eventsMs = step.legs ? step.legs.length * LEG_MS : (events - 1) * EVENT_MS;
  const naturalMs = virtualMs > 0 ? flightMs : eventsMs;
  const isInstant = events <= 0 && !step.isContinuous;
  const motionMs = isInstant ? 0 : (step.motionMs ?? Math.min(Math.max(naturalMs, 0), limitMs));
  const captionMs = step.describesMotion ? 0 : motionMs;
  if (step.phrase) return { motionMs, captionMs, endMs: Math.max(readMs, motionMs) };
  return { motionMs, captionMs, endMs: Math.max(captionMs + readMs, motionMs + GLANCE_MS) };
}
