// The results that SQLite has changed since 3.53, and FerrisDB has not. An index or a generated
// column stores a function's results, so a different result would no longer find the stored entry.

interface KnownDifference {
  /** An expression, and FerrisDB's result. */
  readonly example: readonly [expression: string, result: string];
  /** Matches a difference as `compare` reports it. Absent if no generator produces the case. */
  readonly pattern?: RegExp;
}

export const KNOWN_DIFFERENCES: readonly KnownDifference[] = [
  // Times after 24:00, and shifts by 24:00.
  { example: ["time('24:30')", "'24:30:00'"], pattern: /['T +-]24:\d\d.* returned/ },
  { example: ["time('12:00', '+01:00Z')", "'13:00:00'"] },
  // A day that its month lacks, if no modifier moves the time.
  {
    example: ["date('2023-02-31', 'start of day')", "'2023-02-31'"],
    pattern:
      /'-?\d+-(02-(29|3.)|(0[469]|11)-31)[^']*'(, '(subsec|start of day|utc|localtime|auto)')+\)/,
  },
  // 'floor' after a modifier that has already left the day that overflowed.
  {
    example: ["date('2023-02-31', 'start of month', 'floor')", "'2023-01-29'"],
    pattern: /, '(floor|start of (month|year)|weekday \d|[+-]?\d\d:[^']*)'.*'floor'/i,
  },
  {
    example: ["length(time('12:00', 'subsec', 'utc'))", '8'],
    pattern: /'subsec'.*'utc'/,
  },
  // Years before 0.
  {
    example: ["strftime('%Y', '-0340-01-01')", "'-340'"],
    pattern: /strftime.* returned '(-\d|\d\d -\d{3} |.* -\d{3}-)/,
  },
  { example: ["date('2024-02-10', 'end of month')", 'NULL'] },
  { example: ["date('2024-02-10', 'weekday -1')", 'NULL'] },
  // A base below 1, and a second argument that is not a number.
  {
    example: ['log(0.5, 2)', 'NULL'],
    pattern: /\blog\((0\.5|[\d.]+e-\d+), |\blog\([^,]+, ('2x'|X'32')\)/,
  },
  { example: ["printf('')", 'NULL'], pattern: /printf\(''\) returned NULL/ },
  // The last significant digit of a number that is at or near a tie.
  { example: ["printf('%.1e', 1250)", "'1.2e+03'"], pattern: /\b1250\b.* returned .*1\.2e\+0?3/i },
  {
    example: ["strftime('%J', '1970-01-01 16:40')", "'2440588.194444444'"],
    pattern: /%J.* returned '(.*\.\d{8})\d(.*)' instead of '\1\d\2'$/,
  },
  // The prefix of a padded number is not counted in its width.
  { example: ["printf('%#05x', 1)", "'0x00001'"], pattern: /%(#0|0#)[\d.*]*[xXo].* returned/ },
  { example: ['unicode(char(65535))', '65533'], pattern: /unicode\(char\(65535\)\)/ },
  { example: ["substr(X'', 1)", 'NULL'] },
  { example: ["substr('abc', -2000000000)", "''"] },
  // This result is not stored, but the JSON helpers of Kysely and Drizzle depend on it.
  { example: ["json_array((SELECT json('[1]')))", "'[[1]]'"] },
];
