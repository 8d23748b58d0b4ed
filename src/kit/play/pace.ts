// Playback timing: the time for which each event is displayed.
//
// Short runs play slowly enough to read each event, and long runs play faster. An action by the
// reader plays within a few seconds, however many events it produced.

const EVENT_MS_MAX = 700;
const EVENT_MS_MIN = 60;
const RUN_MS = 45_000;
const ACTION_MS = 4_000;

export const SPEEDS = [0.5, 1, 2, 4] as const;
export type Speed = (typeof SPEEDS)[number];

/** Returns the display time per event when `count` events are played at speed 1. */
export function dwellMs(count: number, forAction: boolean): number {
  const wholeMs = forAction ? ACTION_MS : RUN_MS;
  return Math.min(EVENT_MS_MAX, Math.max(EVENT_MS_MIN, wholeMs / Math.max(count, 1)));
}

/** Returns the next speed, wrapping around. */
export function nextSpeed(speed: Speed): Speed {
  return SPEEDS[(SPEEDS.indexOf(speed) + 1) % SPEEDS.length] as Speed;
}
