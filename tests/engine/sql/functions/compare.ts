// Generates queries from a grammar, and compares their results with SQLite's.

import { isFerrisError } from '../../../../engine/base/errors.ts';
import type { Random } from '../../../../engine/base/random.ts';
import { formatLiteral } from '../../../../engine/sql/values/format.ts';
import type { Row } from '../../../../engine/sql/values/value.ts';
import { Sqlite } from '../../../support/sqlite.ts';
import { connect } from '../query/connect.ts';

/** Each rule is a function, or alternatives that are separated by semicolons or line breaks. */
export type Grammar = Record<string, string | ((random: Random) => string | number)>;

/** Replaces each `<rule>`. Beyond some depth, a rule takes its first alternative, which must end. */
export function expand(text: string, grammar: Grammar, random: Random, depth = 0): string {
  return text.replace(/<(\w+)>/g, (_, name: string) => {
    const rule = grammar[name]!;
    if (typeof rule === 'function') return `${rule(random)}`;
    const alternatives = rule.split(/; ?|\n */);
    const chosen = depth > 7 ? alternatives[0]! : random.pick(alternatives);
    return expand(chosen, grammar, random, depth + 1);
  });
}

/** Runs queries in both engines. FerrisDB may reject the features that match `omitted`. */
export function compare(
  queries: readonly string[],
  omitted?: RegExp,
): { differences: string[]; valueCount: number } {
  const utcOffsetMs = (timeMs: number): number => -60_000 * new Date(timeMs).getTimezoneOffset();
  const connection = connect('', { env: { now: () => 0, random: () => 0, utcOffsetMs } });
  using sqlite = new Sqlite();
  const differences: string[] = [];
  let valueCount = 0;
  for (const sql of queries) {
    const actual = outcome(() => connection.run(sql).rows);
    const expected = outcome(() => sqlite.rows(sql));
    if (isFerrisError(actual) && (expected instanceof Error || omitted?.test(actual.message)))
      continue;
    if (actual !== expected) differences.push(`${sql} returned ${actual} instead of ${expected}`);
    else if (actual !== 'NULL' && actual !== '') valueCount++;
  }
  return { differences, valueCount };
}

/** Returns the rows as literals, which distinguish 1 from 1.0 and '1', or the error. */
function outcome(run: () => Row[]): unknown {
  try {
    return run()
      .map((row) => row.map(formatLiteral).join())
      .join('; ');
  } catch (error) {
    return error;
  }
}
