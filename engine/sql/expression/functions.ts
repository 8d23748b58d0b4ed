// The scalar functions. Each behaves like the function of the same name in SQLite 3.53, and must
// keep its results, because indexes and generated columns store them. A function reads the time and
// random numbers only from its `Environment`, so a simulation can replay it.

import { invalid, unsupported } from '../errors.ts';
import type { Call } from '../syntax/ast.ts';
import { CONDITIONAL_FUNCTIONS } from './functions/conditional.ts';
import { DATE_FUNCTIONS } from './functions/dates.ts';
import type { ScalarFunction } from './functions/define.ts';
import { MATH_FUNCTIONS } from './functions/math.ts';
import { SYSTEM_FUNCTIONS } from './functions/system.ts';
import { TEXT_FUNCTIONS } from './functions/text.ts';
import { JSON_FUNCTIONS } from './json/functions.ts';
import type { Environment, Operand } from './scope.ts';

const FUNCTIONS: ReadonlyMap<string, ScalarFunction> = new Map(
  Object.entries({
    ...CONDITIONAL_FUNCTIONS,
    ...DATE_FUNCTIONS,
    ...JSON_FUNCTIONS,
    ...MATH_FUNCTIONS,
    ...SYSTEM_FUNCTIONS,
    ...TEXT_FUNCTIONS,
  }),
);

/** Replacements for common functions of PostgreSQL, MySQL and SQL Server. */
const ALTERNATIVES: readonly [names: string, alternative: string][] = [
  ['now getdate sysdate', "datetime('now')"],
  ['curdate', "date('now')"],
  ['year', "strftime('%Y', x)"],
  ['month', "strftime('%m', x)"],
  ['day', "strftime('%d', x)"],
  ['hour', "strftime('%H', x)"],
  ['date_format date_part datepart extract to_char', 'strftime(format, x)'],
  ['date_trunc', "a modifier, as in date(x, 'start of month')"],
  ['date_add date_sub dateadd', "a modifier, as in date(x, '+7 days')"],
  ['age datediff timestampdiff', 'julianday(x) - julianday(y), or timediff(x, y)'],
  ['from_unixtime to_timestamp', "datetime(x, 'unixepoch')"],
  ['unix_timestamp', 'unixepoch(x)'],
  ['char_length len', 'length(x)'],
  ['left right mid', 'substr(x, start, count)'],
  ['charindex locate position strpos', 'instr(text, part)'],
  ['lpad rpad', "format(), as in format('%05d', x)"],
  ['ascii', 'unicode(x)'],
  ['chr', 'char(x)'],
  ['greatest', 'max(x, y)'],
  ['least', 'min(x, y)'],
  ['any', 'IN (value, value)'],
  ['nvl', 'coalesce(x, y)'],
  ['rand', 'random(), which returns a 64-bit integer'],
  ['gen_random_uuid uuid', 'hex(randomblob(16)) for a random ID'],
  ['last_insert_id lastval', 'last_insert_rowid()'],
  ['array_agg json_agg json_arrayagg', 'json_group_array(x)'],
  ['json_build_object', 'json_object(key, value)'],
];

/** Compiles a call of a scalar function, given its compiled arguments. */
export function compileCall(
  { name, span }: Call,
  args: readonly Operand[],
  environment?: Environment,
): Operand {
  const definition = FUNCTIONS.get(name);
  if (!definition) throw unsupported(`the function ${name}()`, span, remedyFor(name));
  if (args.length < definition.argumentsMin || args.length > definition.argumentsMax) {
    throw invalid(`wrong number of arguments to ${name}()`, span);
  }
  return definition.compile(args, { name, at: span, environment });
}

/** Reports whether a call can return a different result each time within one statement. */
export function isVolatile({ name }: Call): boolean {
  return name === 'random' || name === 'randomblob';
}

function remedyFor(name: string): string {
  const textName = name.replace(/^jsonb/, 'json');
  if (FUNCTIONS.has(textName)) return `use ${textName}()`;
  const entry = ALTERNATIVES.find(([names]) => names.split(' ').includes(textName));
  return entry ? `use ${entry[1]}` : 'the SQL guide lists the supported functions';
}
