// The arguments of the date functions: a time value, and modifiers that apply from left to right.
//
//   '2024-01-31', '+1 month', 'floor', 'weekday 1'    January 31, March 2, February 29, March 4
//
// An argument that is not understood makes the instant NaN, and a date beyond the supported years
// makes it Infinity. In both cases, the function returns NULL.

import { unsupported } from '../../errors.ts';
import {
  addMonths,
  type CalendarDate,
  DAY_MS,
  dateAt,
  INSTANT_END,
  isInRange,
  MIDNIGHT,
  sinceMidnightMs,
  type TimeOfDay,
  timeAt,
  toInstant,
  UNIX_EPOCH,
  weekdayAt,
} from '../../values/calendar.ts';
import { type Present, parseNumber, toText } from '../../values/convert.ts';
import { beforeNul, lowerAscii } from '../../values/text.ts';
import type { Environment } from '../scope.ts';
import { type CallSite, environmentOf } from './define.ts';

const DATE = /^(-?\d{4})-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])[ \t-\rT]*(.*)$/s;
const TIME = /^([01]\d|2[0-4]):([0-5]\d)(?::([0-5]\d)(\.\d+)?)?[ \t-\r]*(.*)$/s;
const ZONE = /^(?:z|([+-])(0\d|1[0-4]):([0-5]\d))[ \t-\r]*$/i;
const DATE_SHIFT = /^[+-](\d{4,5})-(0\d|1[01])-([0-2]\d|30)(?:[ \t-\r](.*))?$/s;
const UNIT_SHIFT = /^([-+\d][-+\d.e]*)[ \t-\r]+(second|minute|hour|day|month|year)s?$/;
const SUBSECOND = /^subsec(ond)?$/;

/** The lengths of a month and a year apply only to fractions, as in '+1.5 months'. */
const UNIT_SECONDS: Readonly<Record<string, number>> = {
  second: 1,
  minute: 60,
  hour: 3600,
  day: 86_400,
  month: 30 * 86_400,
  year: 365 * 86_400,
};

/** The date of a time value that has none. */
const DEFAULT_DATE: CalendarDate = { year: 2000, month: 1, day: 1 };
const INVALID_DATE: CalendarDate = { year: Number.NaN, month: 1, day: 1 };

/** SQLite consults the time zone only from 1970 until this instant, shortly before 2^31 seconds. */
const ZONE_RULES_END = UNIX_EPOCH + 2_147_385_600_000;

export class DateTime {
  instant: number = Number.NaN;
  /** Set by the 'subsec' modifier. */
  showsMilliseconds = false;
  readonly #site: CallSite;
  // SQLite keeps fields as they were written, even February 31 or 24:00, until the instant moves.
  #date: CalendarDate | undefined;
  #time: TimeOfDay | undefined;
  /** The number of days by which the date overran its month. The 'floor' modifier removes them. */
  #excessDays = 0;
  #zone: 'utc' | 'localtime' | undefined;

  /** Returns `undefined` if the arguments do not describe a valid time. */
  static from([value = 'now', ...rest]: readonly Present[], site: CallSite): DateTime | undefined {
    const dateTime = new DateTime(site);
    const modifiers = rest.map((modifier) => lowerAscii(beforeNul(toText(modifier))));
    const text = typeof value === 'number' ? '' : beforeNul(toText(value));
    const number = typeof value === 'number' ? value : parseNumber(text);
    if (number === undefined) {
      dateTime.#readText(text, modifiers);
    } else {
      const hasUnit = /^(auto|julianday|unixepoch)$/.test(modifiers[0] ?? '');
      dateTime.#readNumber(Number(number), hasUnit ? modifiers.shift() : undefined);
    }
    for (const [index, modifier] of modifiers.entries()) {
      if (Number.isNaN(dateTime.instant)) return undefined;
      const isRedundant = modifier === 'auto' && index === 0 && number === undefined;
      if (!isRedundant) dateTime.#modify(modifier);
    }
    if (rest.length === 0 && dateTime.date.day > 28) dateTime.#date = undefined;
    return isInRange(dateTime.instant) ? dateTime : undefined;
  }

  private constructor(site: CallSite) {
    this.#site = site;
  }

  get date(): CalendarDate {
    return this.#date ?? (isInRange(this.instant) ? dateAt(this.instant) : INVALID_DATE);
  }

  get time(): TimeOfDay {
    return this.#time ?? timeAt(this.instant);
  }

  #readNumber(number: number, unit: string | undefined): void {
    let instant = number * DAY_MS;
    if (unit === 'unixepoch' || (unit === 'auto' && !isInRange(instant))) {
      instant = number * 1000 + UNIX_EPOCH;
    }
    if (isInRange(instant)) this.instant = Math.trunc(instant + 0.5);
    else if (unit === undefined || unit === 'auto') this.instant = Infinity;
  }

  #readText(text: string, modifiers: readonly string[]): void {
    const word = lowerAscii(text);
    if (word === 'now' || SUBSECOND.test(word)) {
      this.instant = UNIX_EPOCH + Math.floor(clockOf(this.#site).now());
      this.showsMilliseconds = word !== 'now';
      this.#zone = 'utc';
      return;
    }
    const [, year, month, day, rest] = DATE.exec(text) ?? [];
    const time = parseTime(year ? rest || '00:00' : text);
    if (!time) return;
    const date = year
      ? { year: Number(year), month: Number(month), day: Number(day) }
      : DEFAULT_DATE;
    this.#set(date, time);
    this.#excessDays = excessDays(date);
    if (time.offsetMs !== undefined) this.#zone = 'utc';
    if (time.offsetMs) this.#move(-time.offsetMs);
    if (year) return;
    this.#date = undefined;
    // SQLite applies these modifiers before it has decided on which day such a time falls.
    const usesDate = modifiers.some((modifier) => /^(start|weekday|utc|.\d+-)/.test(modifier));
    if (usesDate && (time.offsetMs || time.hour === 24)) {
      throw unsupported(`these modifiers on the time '${text}'`, this.#site.at, 'add a date');
    }
  }

  #modify(modifier: string): void {
    if (SUBSECOND.test(modifier)) this.showsMilliseconds = true;
    else if (modifier === 'localtime' || modifier === 'utc') this.#convertTo(modifier);
    else if (modifier === 'start of day') this.#set(this.date, MIDNIGHT);
    else if (modifier === 'start of month') this.#set({ ...this.date, day: 1 }, MIDNIGHT);
    else if (modifier === 'start of year') this.#set({ ...this.date, month: 1, day: 1 }, MIDNIGHT);
    else if (modifier === 'floor') this.#move(-this.#excessDays * DAY_MS);
    else if (modifier === 'ceiling') this.#addUnits(0, 'day');
    else if (modifier.startsWith('weekday '))
      this.#advanceTo(Number(parseNumber(modifier.slice(8))));
    else this.#shift(modifier);
  }

  /** Applies a modifier such as '+3 days', '-01:30' or '+0001-02-03 04:05'. */
  #shift(modifier: string): void {
    const sign = modifier.startsWith('-') ? -1 : 1;
    const [, amount, unit] = UNIT_SHIFT.exec(modifier) ?? [];
    const [, years, months, days, time = '00:00'] = DATE_SHIFT.exec(modifier) ?? [];
    if (unit) {
      this.#addUnits(Number(amount), unit);
    } else if (years) {
      this.#addMonths(sign * (12 * Number(years) + Number(months)));
      this.#move(sign * (Number(days) * DAY_MS + durationMs(time)));
    } else {
      this.#move(sign * durationMs(modifier.replace(/^[+-]/, '')));
    }
  }

  #addUnits(amount: number, unit: string): void {
    this.#excessDays = 0;
    let rest = amount;
    if (unit === 'month' || unit === 'year') {
      this.#addMonths(Math.trunc(amount) * (unit === 'year' ? 12 : 1));
      rest = amount % 1;
    }
    const distanceMs = Math.trunc(rest * 1000 * UNIT_SECONDS[unit]! + (amount < 0 ? -0.5 : 0.5));
    this.#move(Math.abs(distanceMs) >= INSTANT_END ? Infinity : distanceMs);
  }

  #addMonths(count: number): void {
    const date = addMonths(this.date, count);
    this.#set(date, this.time);
    this.#excessDays = excessDays(date);
  }

  #advanceTo(weekday: number): void {
    this.#set(this.date, this.time);
    const isValid = Number.isInteger(weekday) && weekday >= 0 && weekday < 7;
    if (isValid && this.instant === Infinity) return;
    this.#move(isValid ? ((weekday - weekdayAt(this.instant) + 7) % 7) * DAY_MS : Number.NaN);
  }

  #convertTo(zone: 'utc' | 'localtime'): void {
    const environment = clockOf(this.#site);
    if (!isInRange(this.instant)) {
      // SQLite returns an unrelated date.
      const remedy = "for seconds since 1970, put 'unixepoch' first";
      throw unsupported(`'${zone}' on a time that is out of range`, this.#site.at, remedy);
    }
    if (this.#zone === zone) return;
    this.#zone = zone;
    if (zone === 'localtime') {
      this.#set(...localFields(this, environment));
      return;
    }
    // The offset depends on the result, so a guess is corrected until it converts back.
    const local = this.instant;
    this.#move(0);
    for (let attempt = 0; attempt < 3; attempt++) {
      this.#move(local - toInstant(...localFields(this, environment)));
    }
    this.showsMilliseconds = false;
    this.#excessDays = 0;
  }

  #set(date: CalendarDate, time: TimeOfDay): void {
    this.instant = date.year >= -4713 && date.year <= 9999 ? toInstant(date, time) : Infinity;
    this.#date = this.instant === Infinity ? undefined : date;
    this.#time = time;
  }

  #move(distanceMs: number): void {
    this.instant += distanceMs;
    this.#date = undefined;
    this.#time = undefined;
  }
}

/** As in SQLite, a CHECK constraint can use CURRENT_DATE, but not `date('now')`. */
function clockOf(site: CallSite): Environment {
  const isRejected = site.environment?.isCheck && !site.name.startsWith('current_');
  return environmentOf(isRejected ? { ...site, environment: undefined } : site);
}

/** Parses HH:MM, HH:MM:SS or HH:MM:SS.SSS, and an optional offset from UTC. */
function parseTime(text: string): (TimeOfDay & { offsetMs?: number }) | undefined {
  const [, hour, minute, whole = 0, fraction = 0, zone] = TIME.exec(text) ?? [];
  if (zone === undefined) return undefined;
  const second = Number(whole) + Math.min(Number(fraction), 0.999);
  const time = { hour: Number(hour), minute: Number(minute), second };
  if (zone === '') return time;
  const [match, sign, hours = 0, minutes = 0] = ZONE.exec(zone) ?? [];
  if (!match) return undefined;
  const offsetMs = (Number(hours) * 60 + Number(minutes)) * 60_000;
  return { ...time, offsetMs: sign === '-' ? -offsetMs : offsetMs };
}

function durationMs(text: string): number {
  const time = parseTime(text);
  return time ? (sinceMidnightMs(time) - (time.offsetMs ?? 0) + DAY_MS) % DAY_MS : Number.NaN;
}

function excessDays(date: CalendarDate): number {
  const lastDay = toInstant({ year: date.year, month: date.month + 1, day: 0 });
  return Math.max(0, (toInstant(date) - lastDay) / DAY_MS) || 0;
}

/** Converts from UTC. A year without time zone rules borrows those of a year near 2000. */
function localFields(
  { instant, date, time }: DateTime,
  environment: Environment,
): [CalendarDate, TimeOfDay] {
  const hasRules = instant >= UNIX_EPOCH && instant <= ZONE_RULES_END;
  const months = hasRules ? 0 : 12 * (2000 + (date.year % 4) - date.year);
  const utc = hasRules ? instant : toInstant(addMonths(date, months), time);
  const local = utc + environment.utcOffsetMs(utc - UNIX_EPOCH);
  return [addMonths(dateAt(local), -months), timeAt(local)];
}
