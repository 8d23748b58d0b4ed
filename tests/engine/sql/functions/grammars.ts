// A grammar of calls for each family of functions, with both valid and malformed arguments.

import type { Random } from '../../../../engine/base/random.ts';
import type { Grammar } from './compare.ts';

function digits(low: number, high: number, width = 2): (random: Random) => string {
  return (random) => `${random.between(low, high)}`.padStart(width, '0');
}

function real(random: Random): string {
  const exact = (random.u32() / (random.u32() + 1)) * 10 ** random.between(-8, 22);
  return (random.pick([1, -1]) * exact).toExponential(random.below(17));
}

export const DATES: Grammar = {
  query: `<name>(<args>); <name>(<args>); timediff(<value>, <value>); strftime('<format>', <args>)`,
  name: 'date; time; datetime; datetime; julianday; unixepoch',
  format: `%d %e %f %F %H %I %J %k %l %m %M %p %P %R %s %S %T %Y %%; %g %G %j %u %U %V %w %W
    %G-W%V-%u; %Y-%m; %z; %;`,
  args: `<value>; <value>, '<modifier>'; <value>, '<modifier>', '<modifier>'
    <value>, '<shift>', '<modifier>', '<modifier>'; <number>, '<scale>', '<modifier>'`,
  value: `'<date>'; '<date>'; '<date> <time>'; '<date>T<time><zone>'; '<time><zone>'; <number>; <odd>`,
  odd: `NULL; ''; '2024-1-5'; ' <date>'; '<date> '; '<date>Z'; '2024-13-01'; '25:00'; X'31'; 1e300
    '2024-03-10 0<digit>:30'; '2024-11-03 0<digit>:30'; '<date>t<time>'`,
  date: '<year>-<month>-<day>; <year>-<month>-31; <year>-02-29; <year>-01-0<digit>',
  year: '20<sixty>; 20<sixty>; 19<sixty>; <sixty><sixty>; <sixty>00; -0<digit><sixty>; 9999',
  time: `<hour>:<sixty>; <hour>:<sixty>:<sixty>; <hour>:<sixty>:<sixty>.<sixty><sixty>; 23:59:59.9999`,
  zone: ';; Z; z ; +00:00; <sign><hour>:<sixty>;  -05:00; +0100',
  number: `<seconds>; -<seconds>; <seconds>.<sixty>; 24<sixty><sixty>0.<seconds>; '2460000.5'; 0`,
  scale: 'unixepoch; unixepoch; auto; julianday',
  modifier: `<shift>; <shift>; <shift>; start of <unit>; START OF MONTH; weekday <digit>; floor
    ceiling; subsec; localtime; utc; <scale>`,
  shift: `<sign><amount> <unit>; <sign><amount>  <unit>s; <sign><digit> months; <sign><time>
    <sign>00<sixty>-<month>-<day>; <sign>000<sixty>-<month>-<day> <time>`,
  amount: '<digit>; <sixty>; <digit>.<sixty>; .5; 1e3; <seconds>',
  unit: 'second; minute; hour; day; day; month; year; year; week',
  sign: '+; -; +; -;',
  digit: digits(0, 9, 1),
  month: digits(1, 12),
  day: digits(1, 31),
  hour: digits(0, 24),
  sixty: digits(0, 59),
  seconds: (random) => random.u32(),
};

export const JSON_CALLS: Grammar = {
  query: `<call>; json_array(<value>); json_valid('<json><json>'); json_valid(<value>)
    json_set(json_array(<atom> * 9e999), <path>, <atom> * 9e999)`,
  call: `json(<document>); json_array(<value>, <value>); json_object('a', <value>, '<name>', <value>)
    json_extract(<document>, <path>); json_extract(<document>, <path>, <path>); json_quote(<value>)
    (<document> -> <short>); (<document> ->> <short>); json_type(<document>, <path>)
    json_array_length(<document>, <path>); json_remove(<document>, <path>, <path>)
    json_<write>(<document>, <path>, <value>); json_patch('<object>', '<object>')
    json_<write>(<document>, <path>, <value>, <path>, <value>); json_patch(<document>, <document>)`,
  write: 'set; insert; replace',
  value: `<atom>; <atom>; <call>; <call>; <choice>(<value>, <value>); iif(<atom>, <value>, <value>)
    <wrapped>`,
  choice: 'coalesce; ifnull; nullif; min; max',
  wrapped: `likely(<call>); trim(<call>); (<call> || ''); +<call>; CAST(<call> AS TEXT)
    (SELECT <atom>); CASE WHEN <atom> THEN <value> ELSE <value> END; (<call> COLLATE BINARY)`,
  atom: `1; 0; NULL; <real>; -9223372036854775808; 'x'; '[1]'; char(34, 92, 10, 8, 1, 127, 233)`,
  document: `'<json>'; '<object>'; '<object>'; '<array>'; '<array>'; <value>`,
  json: '<scalar>; <scalar>; <array>; <object>',
  array: '[]; [<json>]; [ <json> , <json> ]; [<json>,<json>,<json>]',
  object: '{}; {"a":<json>}; { "<name>" : <json>, "<name>":<json>,"<name>":<json>}',
  name: String.raw`a; a; b; b; a b; \u0061; é; a_1; 1; q\";`,
  scalar: String.raw`1; null; null; true; false; -0; 1.50; 1E+2; 9223372036854775807; 1e999; ""
    9223372036854775808; -9223372036854775808; "a, ]}"; "\u00e9\n\/\\"; "\ud83d\ude00"; "[1]"`,
  path: `'$'; '$<step>'; '$<step>'; '$<step>'; '$<step><step>'; '$<step><step><step>'; <short>`,
  short: `'$<step>'; '<name>'; '<step>'; 0; 1; -1; 1.5; NULL`,
  step: '.a; .a; .<name>; ."<name>"; [0]; [0]; [1]; [#]; [#-1]; [#-3]; <malformed>',
  malformed: '[; [-1]; .; ."a; x; [#-]',
  real,
};

export const JSON_TABLES: Grammar = {
  ...JSON_CALLS,
  query: `*, json_array(value) FROM <table>(<document>); * FROM <table>(<document>, <path>)`,
  table: 'json_each; json_tree',
};

export const PRINTF: Grammar = {
  query: `printf('<conversion>', <value>, <value>); format('a<conversion>|<conversion>%', <value>)
    printf('%<flag><flag><width><precision><float>', <real>); printf(<value>)
    printf('%<flag>*.*<type>', <count>, <count>, <value>)`,
  conversion: '%<flag><flag><width><precision><type>',
  flag: ';;; -; +;  ; #; !; 0; ,',
  width: ';; 1; 7; 24',
  precision: ';; .; .1; .2; .3; .10; .16; .17; .25',
  type: 'd; lld; i; u; x; X; o; <float>; <float>; s; s; z; q; Q; w; c; %',
  float: 'f; f; e; E; g; G',
  count: '0; 3; -9; 12; NULL',
  value: `<real>; NULL; 0; -1; 1234567; -9223372036854775808; 0.5; 2.675; -0.001; 999.9999; 1250
    9e999; -9e999; 5e-324; 1.7e308; ''; 'it''s "x"'; 'é\u{10000}z'; '12x'; X'6162'`,
  real,
};

export const TEXT: Grammar = {
  query: `'<text>' GLOB '<glob><glob><glob>'; '<letter>' NOT GLOB '[<text>]'; glob(<value>, <value>)
    like('<text>%', '<text>'); like('<text>', '<text>', '-'); hex(char(<value>, <value>))
    <unary>(<value>); <unary>(<value>); concat_ws(<value>, <value>, <value>, <value>)
    unhex('<hex><hex><hex>', '- a'); unistr('<escape><escape>'); zeroblob(<value> % 9)
    if(<value>, <value>); <extreme>(<collated>, <collated>); likely(CAST(1 AS TEXT)) = <value>`,
  unary: 'unicode; quote; octet_length; sign; unhex; unistr; unlikely',
  extreme: 'min; max; nullif',
  collated: `<word>; <word> COLLATE NOCASE; <word> COLLATE RTRIM; <word> COLLATE BINARY`,
  word: `'a'; 'A'; 'a '; 'B'; 1`,
  text: '<letter>; <letter><letter>; <letter><text>; <letter>-<text>',
  letter: 'a; b; c; A; -; ]; [; ^; _; é; \u{10000}',
  glob: '*; *; ?; <letter>; [<text>]; [^<text>];',
  hex: '0a; FF; a; -;  ; g;',
  escape: String.raw`a; \\; \u000a; \00e9; \+01f600; \U0001F600; \u12; \n; \ud800`,
  value: `NULL; 0; 1; -3; 65; 65536; 1114112; <real>; 9e999; ''; ' 12 '; '1x'; 'it''s'; '<text>'
    X''; X'3431'; char(65535); char(97, 0, 98)`,
  real,
};

/** The functions whose results do not depend on the C library, and the special cases of the rest. */
export const MATH: Grammar = {
  query: `<exact>(<value>); mod(<value>, <value>); round(<real>, <places>); pi(); '' || <real>
    format('%.9e', <unary>(<value>)); typeof(<unary>(<value>))
    format('%.9e', <binary>(<value>, <value>)); typeof(<binary>(<value>, <value>))`,
  exact: 'ceil; ceiling; floor; trunc; sign; sqrt; degrees; radians',
  unary: `acos; acosh; asin; asinh; atan; atanh; cos; cosh; exp; ln; log; log10; log2; sin; sinh
    tan; tanh`,
  binary: 'atan2; log; pow; power',
  value: `<real>; <real>; NULL; 0; ceil(-0.5); 1; -1; 2; -3; 0.5; -0.5; 710; -745; 9e999; -9e999; 1e308
    5e-324; '2'; ' 2.0 '; '2x'; X'32'; 9223372036854775807`,
  places: digits(0, 20),
  real,
};
