// The date and time functions, which are described at https://sqlite.org/lang_datefunc.html.
// SQLite has no date type: each function reads a `DateTime` from text or a number, and formats it.

import {
  addMonths,
  type CalendarDate,
  DAY_MS,
  dateAt,
  type TimeOfDay,
  timeAt,
  toInstant,
  UNIX_EPOCH,
  weekdayAt,
} from '../../values/calendar.ts';
import { type Present, toText } from '../../values/convert.ts';
import { beforeNul, checkPatternLength, checkTextLength } from '../../values/text.ts';
import type { SqlValue } from '../../values/value.ts';
import { DateTime } from './date-time.ts';
import {
  type CallSite,
  type FunctionTable,
  nondeterministic,
  type ScalarFunction,
  strict,
} from './define.ts';
import { printf } from './printf.ts';

export const DATE_FUNCTIONS: FunctionTable = {
  current_date: ofNow(formatDate),
  current_time: ofNow(formatTime),
  current_timestamp: ofNow(formatDateTime),
  date: ofDateTime(formatDate),
  datetime: ofDateTime(formatDateTime),
  julianday: ofDateTime(({ instant }) => instant / DAY_MS),
  strftime: strict(0, Infinity, strftime),
  time: ofDateTime(formatTime),
  timediff: strict(2, 2, timediff),
  unixepoch: ofDateTime(unixepoch),
};

/** The substitutions of strftime(), by the letter that follows the percent sign. */
const SUBSTITUTIONS: Readonly<Record<string, (dateTime: DateTime, site: CallSite) => SqlValue>> = {
  d: ({ date }) => pad(date.day),
  e: ({ date }) => `${date.day}`.padStart(2),
  f: ({ time }, site) => printf(['%06.3f', time.second], site),
  F: ({ date }) => `${pad(date.year, 4)}-${pad(date.month)}-${pad(date.day)}`,
  g: (dateTime) => pad(thursdayOf(dateTime).year % 100),
  G: (dateTime) => pad(thursdayOf(dateTime).year, 4),
  H: ({ time }) => pad(time.hour),
  I: ({ time }) => pad(time.hour % 12 || 12),
  j: (dateTime) => pad(daysIntoYear(dateTime) + 1, 3),
  J: ({ instant }, site) => printf(['%.16g', instant / DAY_MS], site),
  k: ({ time }) => `${time.hour}`.padStart(2),
  l: ({ time }) => `${time.hour % 12 || 12}`.padStart(2),
  m: ({ date }) => pad(date.month),
  M: ({ time }) => pad(time.minute),
  p: ({ time }) => (time.hour < 12 ? 'AM' : 'PM'),
  P: ({ time }) => (time.hour < 12 ? 'am' : 'pm'),
  R: ({ time }) => `${pad(time.hour)}:${pad(time.minute)}`,
  s: (dateTime) => Number(unixepoch(dateTime)).toFixed(dateTime.showsMilliseconds ? 3 : 0),
  S: ({ time }) => pad(time.second),
  T: ({ time }) => formatClock(time, false),
  u: (dateTime) => `${daysAfterMonday(dateTime) + 1}`,
  U: (dateTime) => pad((daysIntoYear(dateTime) - weekdayAt(dateTime.instant) + 7) / 7),
  V: (dateTime) =>
    pad(
      Math.trunc(
        (daysIntoYear(dateTime, thursdayOf(dateTime).year) + 3 - daysAfterMonday(dateTime)) / 7,
      ) + 1,
    ),
  w: ({ instant }) => `${weekdayAt(instant)}`,
  W: (dateTime) => pad((daysIntoYear(dateTime) - daysAfterMonday(dateTime) + 7) / 7),
  Y: ({ date }) => pad(date.year, 4),
  '%': () => '%',
};

function ofDateTime(format: (dateTime: DateTime) => SqlValue): ScalarFunction {
  return strict(0, Infinity, (args, site) => {
    const dateTime = DateTime.from(args, site);
    return dateTime ? format(dateTime) : null;
  });
}

function ofNow(format: (dateTime: DateTime) => SqlValue): ScalarFunction {
  return nondeterministic(0, (_environment, _args, site) => {
    const dateTime = DateTime.from(['now'], site);
    return dateTime ? format(dateTime) : null;
  });
}

function formatDate({ date: { year, month, day } }: DateTime): string {
  return `${pad(year, year < 0 ? 5 : 4)}-${pad(month)}-${pad(day)}`;
}

function formatTime({ time, showsMilliseconds }: DateTime): string {
  return formatClock(time, showsMilliseconds);
}

function formatDateTime(dateTime: DateTime): string {
  return `${formatDate(dateTime)} ${formatTime(dateTime)}`;
}

function formatClock({ hour, minute, second }: TimeOfDay, showsMilliseconds: boolean): string {
  const text = `${pad(hour)}:${pad(minute)}:${pad(second)}`;
  return showsMilliseconds ? `${text}.${pad((second * 1000 + 0.5) % 1000, 3)}` : text;
}

function unixepoch({ instant, showsMilliseconds }: DateTime): number | bigint {
  const seconds = (instant - UNIX_EPOCH) / 1000;
  return showsMilliseconds ? seconds : BigInt(Math.floor(seconds));
}

function strftime([format, ...args]: Present[], site: CallSite): SqlValue {
  if (format === undefined) return null;
  const dateTime = DateTime.from(args, site);
  if (!dateTime) return null;
  const pattern = beforeNul(toText(format));
  checkPatternLength(`${site.name}()`, pattern, site.at);
  let result = '';
  for (const [text, letter] of pattern.matchAll(/[^%]+|%(.?)/g)) {
    const part = letter === undefined ? text : SUBSTITUTIONS[letter]?.(dateTime, site);
    if (part === undefined) return null;
    result += part;
    checkTextLength(result.length);
  }
  return result;
}

/** Returns the first time minus the second, as a modifier such as '+0001-02-03 04:05:06.000'. */
function timediff(args: Present[], site: CallSite): SqlValue {
  const [end, start] = args.map((value) => DateTime.from([value], site));
  if (!end || !start) return null;
  const sign = end.instant < start.instant ? -1 : 1;
  const remainderMs = (months: number): number =>
    sign * (end.instant - toInstant(addMonths(start.date, sign * months), start.time));
  let months = sign * (12 * (end.date.year - start.date.year) + end.date.month - start.date.month);
  let restMs = months === 0 ? sign * (end.instant - start.instant) : remainderMs(months);
  while (restMs < 0) restMs = remainderMs(--months);
  const rest = UNIX_EPOCH + restMs;
  const date = `${pad(months / 12, 4)}-${pad(months % 12)}-${pad(dateAt(rest).day - 1)}`;
  return `${sign < 0 ? '-' : '+'}${date} ${formatClock(timeAt(rest), true)}`;
}

function daysIntoYear({ instant, date, time }: DateTime, year: number = date.year): number {
  return Math.round((instant - toInstant({ year, month: 1, day: 1 }, time)) / DAY_MS);
}

function daysAfterMonday({ instant }: DateTime): number {
  return (weekdayAt(instant) + 6) % 7;
}

/** An ISO 8601 week belongs to the year that contains its Thursday. */
function thursdayOf(dateTime: DateTime): CalendarDate {
  return dateAt(dateTime.instant + (3 - daysAfterMonday(dateTime)) * DAY_MS);
}

/** Writes the integer part of a number with leading zeros. The width includes a minus sign. */
function pad(number: number, width = 2): string {
  return number < 0 ? `-${pad(-number, width - 1)}` : `${Math.trunc(number)}`.padStart(width, '0');
}
