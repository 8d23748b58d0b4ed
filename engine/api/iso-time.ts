// Times in ISO 8601. Input must have a time zone, because a guess could be wrong by hours.

import { FerrisError } from '../base/errors.ts';

const ISO_TIME =
  /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d)(:\d\d(?:\.\d+)?)?(?:Z|([+-]\d\d)(?::?(\d\d))?)$/i;

/** Returns milliseconds since 1970, rounded down. @throws FERRIS_INVALID_ARGUMENT */
export function parseTime(given: string | Date, alternative = ''): number {
  const timeMs = given instanceof Date ? given.getTime() : parseText(String(given));
  if (!Number.isNaN(timeMs)) return timeMs;
  const message = `"${given}" is not ${alternative}a time with a time zone; write a time like 2027-01-05T14:30:00Z for UTC, or 2027-01-05T15:30:00+01:00`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

function parseText(text: string): number {
  const [, day, minute, seconds = '', zoneHours = '+00', zoneMinutes = '00'] =
    ISO_TIME.exec(text) ?? [];
  const timeMs = Date.parse(`${day}T${minute}${seconds}${zoneHours}:${zoneMinutes}`);
  // `Date.parse` turns February 30 into a day in March.
  return new Date(`${day}`).toJSON()?.startsWith(`${day}`) ? timeMs : Number.NaN;
}

/** Formats a time in UTC. */
export function formatTime(timeMs: number): string {
  return new Date(timeMs).toISOString();
}
