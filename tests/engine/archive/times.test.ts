// The times that `--until` and `--around` accept.

import { expect, test } from 'vitest';
import { parseTime } from '../../../engine/api/iso-time.ts';

test.each([
  ['ISO 8601', '2027-01-05t14:30z'],
  ['ISO 8601', '2027-01-05 09:00:00-0530'],
  ['ISO 8601, basic', '20270105T143000Z'],
  ['ISO 8601, basic', '20270105t1430z'],
  ['ISO 8601, basic', '20270105T090000,0009-0530'],
  ['ISO 8601, basic', '20270105T20+0530'],
  ['ISO 8601, mixed', '2027-01-05T153000+01'],
  ['ISO 8601, mixed', '20270105T14:30:00Z'],
  ['ISO 8601, fraction of an hour', '2027-01-05T14.5Z'],
  ['ISO 8601, ordinal date', '2027-005T14:30Z'],
  ['ISO 8601, ordinal date', '2027005T1430Z'],
  ['ISO 8601, week date', '2027-W01-2T14:30Z'],
  ['ISO 8601, week date', '2027W012T1430Z'],
  ['ISO 8601, end of day', '2027-01-05T24:00+09:30'],
  ['ISO 8601, minus sign', '2027-01-05T09:30−05:00'],
  ['psql', '2027-01-05 15:30:00.000999+01'],
  ["PostgreSQL's log", '2027-01-05 14:30:00.000 UTC'],
  ["PostgreSQL's log", '2027-01-05 09:30:00.000 EST'],
  ["PostgreSQL's log", '2027-01-05 11:30:00.000 -03'],
  ['date', 'Tue Jan  5 20:15:00 +0545 2027\n'],
  ['date', 'Tue Jan  5 11:00:00 NST 2027'],
  ['date -u', 'Tue Jan  5 14:30:00 UTC 2027'],
  ['date -R', 'Tue, 05 Jan 2027 20:15:00 +0545'],
  ['date -Ihours', '2027-01-05T20+05:30'],
  ['date -Ins', '2027-01-05T20:15:00,000000000+05:45'],
  ['date --rfc-3339=ns', '2027-01-05 20:15:00.000000000+05:45'],
  ['date +%s', '1799159400'],
  ['date in en_US', 'Tue Jan  5 03:30:00 PM CET 2027'],
  ['date in en_US', 'Wed Jan  6 12:30:00 AM ChST 2027'],
  ['date in en_US', 'Tue Jan  5 12:30:00 PM -02 2027'],
  ['date in en_GB', 'Tue  5 Jan 15:30:00 CET 2027'],
  ['date in en_AU', 'Wed 06 Jan 2027 01:30:00 AEDT'],
  ['date in en_IN', 'Tuesday 05 January 2027 03:30:00 PM CET'],
  ['date in en_HK', 'Tuesday, January 05, 2027 PM10:30:00 HKT'],
  ['date in en_DK', '2027-01-05T15:30:00 CET'],
  ['git', 'Tue Jan 5 06:30:00 2027 -0800'],
  ['git --date=iso', '2027-01-05 15:30:00 +0100'],
  ['git --date=rfc', 'Tue, 5 Jan 2027 15:30:00 +0100'],
  ['git --date=raw', '1799159400 +0100'],
])('%s: %j', (_source, text) => {
  expect(parseTime(text)).toBe(Date.UTC(2027, 0, 5, 14, 30));
});

test.each([
  ['20270105T14Z', '2027-01-05T14:00:00Z'],
  ['20270105T1430.25Z', '2027-01-05T14:30:15Z'],
  ['20270105T143059.99999999999999999Z', '2027-01-05T14:30:59.999Z'],
  ['2026-W53-7T00Z', '2027-01-03T00:00:00Z'],
  ['2026-W01-1T00Z', '2025-12-29T00:00:00Z'],
  ['2028-366T00Z', '2028-12-31T00:00:00Z'],
])('%s is %s', (text, expected) => {
  expect(parseTime(text)).toBe(Date.parse(expected));
});

test.each([
  '',
  '20270105T143000',
  '20270105T14300Z',
  '20270105T143Z',
  '20270105T1460Z',
  '20270105T24.5Z',
  '20270230T1430Z',
  '2027-366T14Z',
  '2027-000T14Z',
  '2027-W53-1T14Z',
  '2027-W01-8T14Z',
  '5',
  '2027010514',
  '2027-01-05',
  '2027-01-05T14:30',
  '2027-02-30T00:00Z',
  '2027-01-05T25:00Z',
  '2027-01-05 14:30 UTC+1', // POSIX and ISO 8601 give the sign opposite meanings
  '2027-01-05 14:30 +0100 UTC',
  '01/05/2027 14:30 UTC',
  'Tue Jan 5 14:30:00 2027',
  'Tue Jan 5 02:30:00 PM 2027',
  'Tue Jan 5 14:30:00 AM UTC 2027',
  'Tue Jan 5 14:30 +0100',
  'Mon Jan 5 14:30:00 UTC 2027',
])('rejects %j', (text) => {
  expect(() => parseTime(text)).toThrow(/^FERRIS_INVALID_ARGUMENT.*not a time with a time zone/);
});

test.each(['CST', 'CDT', 'IST', 'PST', 'XYZ'])('asks for an offset in place of %s', (zone) => {
  expect(() => parseTime(`Tue Jan  5 14:30:00 ${zone} 2027`)).toThrow(
    new RegExp(`^FERRIS_INVALID_ARGUMENT.*replace ${zone} with its offset`),
  );
});
