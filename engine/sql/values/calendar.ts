// The Gregorian calendar, extended to all years. As in SQLite, an instant is the number of
// milliseconds since Julian day 0, which began at noon on November 24 of the year -4713.

export interface CalendarDate {
  readonly year: number;
  readonly month: number;
  readonly day: number;
}

export interface TimeOfDay {
  readonly hour: number;
  readonly minute: number;
  /** Includes the fraction of a second. */
  readonly second: number;
}

export const DAY_MS = 86_400_000;
export const MIDNIGHT: TimeOfDay = { hour: 0, minute: 0, second: 0 };

/** The instant 1970-01-01 00:00. */
export const UNIX_EPOCH: number = 2_440_587.5 * DAY_MS;

/** The instant 10000-01-01 00:00. */
export const INSTANT_END: number = 5_373_484.5 * DAY_MS;

/** The instant 0000-03-01 00:00. Counting years from March puts the leap day at the end. */
const FIRST_MARCH = 1_721_119.5 * DAY_MS;

/** Reports whether an instant is between Julian day 0 and the end of the year 9999. */
export function isInRange(instant: number): boolean {
  return instant >= 0 && instant < INSTANT_END;
}

/** A field that is too large carries over, so February 30 is a day in March. */
export function toInstant({ year, month, day }: CalendarDate, time: TimeOfDay = MIDNIGHT): number {
  const years = Math.floor((month - 3) / 12);
  const days = daysBeforeYear(year + years) + daysBeforeMonth(month - 3 - 12 * years) + day - 1;
  return FIRST_MARCH + days * DAY_MS + sinceMidnightMs(time);
}

export function sinceMidnightMs({ hour, minute, second }: TimeOfDay): number {
  return (hour * 60 + minute) * 60_000 + Math.trunc(second * 1000 + 0.5);
}

export function dateAt(instant: number): CalendarDate {
  const days = Math.floor((instant - FIRST_MARCH) / DAY_MS);
  let year = Math.floor(days / 365.2425) + 1;
  if (daysBeforeYear(year) > days) year--;
  const dayOfYear = days - daysBeforeYear(year);
  const months = Math.floor((5 * dayOfYear + 2) / 153);
  return addMonths({ year, month: 3, day: dayOfYear - daysBeforeMonth(months) + 1 }, months);
}

export function timeAt(instant: number): TimeOfDay {
  const ms = (instant + DAY_MS / 2) % DAY_MS;
  const minutes = Math.floor(ms / 60_000);
  return { hour: Math.floor(minutes / 60), minute: minutes % 60, second: (ms % 60_000) / 1000 };
}

/** Returns 0 for Sunday, up to 6 for Saturday. */
export function weekdayAt(instant: number): number {
  return Math.trunc((instant + 1.5 * DAY_MS) / DAY_MS) % 7;
}

/** Keeps the day, even if the resulting month is too short for it. */
export function addMonths({ year, month, day }: CalendarDate, count: number): CalendarDate {
  const years = Math.floor((month - 1 + count) / 12);
  return { year: year + years, month: month + count - 12 * years, day };
}

function daysBeforeYear(year: number): number {
  return 365 * year + Math.floor(year / 4) - Math.floor(year / 100) + Math.floor(year / 400);
}

/** From March onward, the lengths 31, 30, 31, 30, 31 repeat, so five months have 153 days. */
function daysBeforeMonth(monthsAfterMarch: number): number {
  return Math.floor((153 * monthsAfterMarch + 2) / 5);
}
