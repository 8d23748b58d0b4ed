// Parses ISO 8601 and the times that PostgreSQL's log, `date` and git print, and formats times.
//
// Input must have an unambiguous time zone, because a guess could be wrong by hours. `Date.parse`
// guesses, so the text is first rewritten in the one form of ISO 8601 that it must accept.

import { FerrisError } from '../base/errors.ts';

/** The abbreviations of the tz database, by their offsets. A few have several offsets. */
const ZONES: Readonly<Record<string, string>> = {
  '-11:00': 'SST',
  '-10:00': 'HST',
  '-09:00': 'AKST HDT',
  '-08:00': 'AKDT PST',
  '-07:00': 'MST PDT',
  '-06:00': 'CST MDT',
  '-05:00': 'CDT CST EST',
  '-04:00': 'AST CDT EDT',
  '-03:30': 'NST',
  '-03:00': 'ADT',
  '-02:30': 'NDT',
  '+00:00': 'GMT UTC WET Z',
  '+01:00': 'BST CET IST MET WAT WEST',
  '+02:00': 'CAT CEST EET IST MEST SAST',
  '+03:00': 'EAT EEST IDT MSK',
  '+05:00': 'PKT',
  '+05:30': 'IST',
  '+07:00': 'WIB',
  '+08:00': 'AWST CST HKT PST WITA',
  '+09:00': 'JST KST WIT',
  '+09:30': 'ACST',
  '+10:00': 'AEST CHST',
  '+10:30': 'ACDT',
  '+11:00': 'AEDT',
  '+12:00': 'NZST',
  '+13:00': 'NZDT',
};

const MONTHS = 'JAN|FEB|MAR|APR|MAY|JUN|JUL|AUG|SEP|OCT|NOV|DEC';
const WEEKDAYS = 'SUN|MON|TUE|WED|THU|FRI|SAT';
/** Seconds since 1970. Digits that start with 2 could be a date and an hour, so they need an @. */
const UNIX_TIME = /^(?:@|(?=1))(\d{10})(?: [+-]\d{4})?$/;
/** A calendar date (2027-01-05), a week date (2027-W01-2) or an ordinal date (2027-005). */
const ISO_DATE = /^(\d{4})-?(?:(\d\d)-?(\d\d)|W(\d\d)-?([1-7])|(\d{3}))[T ]/;
/** In ISO 8601, the colons are optional, and the last field can have a fraction. */
const ISO_CLOCK = /^ (\d\d)(?::?(\d\d)(?::?(\d\d))?)?(?:[.,](\d+))?(?![\d:])/;
const CLOCK = /\s(\d\d?)(?::(\d\d)(?::(\d\d)(?:[.,](\d+))?)?|(?=[+-]))/;

/** Returns milliseconds since 1970, rounded down. @throws FERRIS_INVALID_ARGUMENT */
export function parseTime(given: string | Date, alternative = ''): number {
  const timeMs = given instanceof Date ? given.getTime() : parseText(String(given).trim());
  if (!Number.isNaN(timeMs)) return timeMs;
  const message = `"${given}" is not ${alternative}a time with a time zone; write a time like 2027-01-05T14:30:00Z for UTC, or 2027-01-05T15:30:00+01:00`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** The order of the fields varies by locale, so each is removed in turn until the zone remains. */
function parseText(text: string): number {
  const unixSeconds = UNIX_TIME.exec(text)?.[1];
  if (unixSeconds !== undefined) return Number(unixSeconds) * 1000;
  let rest = text.toUpperCase().replace('\u2212', '-'); // the minus sign
  const take = (pattern: RegExp): (string | undefined)[] => {
    const groups = pattern.exec(rest)?.slice(1) ?? [];
    rest = rest.replace(pattern, ' ');
    return groups;
  };
  const takeName = (names: string): number =>
    names.split('|').indexOf(take(new RegExp(`\\b(${names})[A-Z]*,?`))[0] ?? '');

  let date = ISO_DATE.test(rest) ? calendarDate(take(ISO_DATE)) : undefined;
  const [half] = take(/\s([AP]M)(?![A-Z])/);
  const isIsoClock = date !== undefined && ISO_CLOCK.test(rest);
  const [hour, minute, second, fraction = '0'] = take(isIsoClock ? ISO_CLOCK : CLOCK);
  const weekday = takeName(WEEKDAYS);
  if (date === undefined) {
    const [year] = take(/\s(\d{4})\b/);
    const [day] = take(/(?:^|\s)(\d\d?)\b,?/);
    date = `${year}-${twoDigits(takeName(MONTHS) + 1)}-${twoDigits(Number(day))}`;
  }
  const midnight = new Date(date);
  // `Date` turns February 30 into a day in March.
  if (!midnight.toJSON()?.startsWith(date)) return Number.NaN;
  if (weekday >= 0 && weekday !== midnight.getUTCDay()) return Number.NaN;
  if (hour === undefined || (half === 'AM' && Number(hour) > 12)) return Number.NaN;
  const hours = half ? Number(hour === '12' ? 0 : hour) + (half === 'PM' ? 12 : 0) : Number(hour);
  const offset = offsetOf(rest.trim());
  if (offset === undefined || (hours === 24 && Number(fraction) > 0)) return Number.NaN;
  const unitMs = second ? 1000n : minute ? 60_000n : 3_600_000n;
  const fractionMs = Number((BigInt(fraction) * unitMs) / 10n ** BigInt(fraction.length));
  const clock = `${twoDigits(hours)}:${minute ?? '00'}:${second ?? '00'}`;
  return Date.parse(`${date}T${clock}${offset}`) + fractionMs;
}

/** Converts the groups of `ISO_DATE` to YYYY-MM-DD, or to '' if the year has no such week or day. */
function calendarDate([year, month, day, week, weekday, ordinal]: (string | undefined)[]): string {
  if (month !== undefined) return `${year}-${month}-${day}`;
  const dayOfYear = (count: number): Date => new Date(Date.UTC(Number(year), 0, count));
  // Week 1 contains January 4, and a week belongs to the year of its Thursday.
  const daysBeforeWeek = 7 * (Number(week) - 1) + 4 - (dayOfYear(4).getUTCDay() || 7);
  const date = dayOfYear(week ? daysBeforeWeek + Number(weekday) : Number(ordinal));
  const actualYear = (week ? dayOfYear(daysBeforeWeek + 4) : date).getUTCFullYear();
  return actualYear === Number(year) ? date.toISOString().slice(0, 10) : '';
}

/** @throws FERRIS_INVALID_ARGUMENT for an abbreviation that does not have exactly one offset */
function offsetOf(zone: string): string | undefined {
  const [, hours, minutes = '00'] = /^([+-]\d\d)(?::?(\d\d))?$/.exec(zone) ?? [];
  if (hours !== undefined) return `${hours}:${minutes}`;
  if (!/^[A-Z]+$/.test(zone)) return undefined;
  const offsets = Object.keys(ZONES).filter((offset) => ZONES[offset]?.split(' ').includes(zone));
  if (offsets.length === 1) return offsets[0];
  const problem = offsets.length === 0 ? 'is unknown' : `can mean ${offsets.join(' or ')}`;
  const message = `the time zone ${zone} ${problem}; replace ${zone} with its offset from UTC, such as ${offsets[0] ?? '+01:00'}`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

function twoDigits(number: number): string {
  return String(number).padStart(2, '0');
}

/** Formats a time in UTC. */
export function formatTime(timeMs: number): string {
  return new Date(timeMs).toISOString();
}
