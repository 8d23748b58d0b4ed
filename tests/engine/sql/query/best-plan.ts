// Measures the planner: compares the keys that its plan reads with those of the best forced plan.
//
// 1. Every plan that runs to its end must return SQLite's rows.
// 2. A forced plan is abandoned once it has read as many keys as the best plan so far.
// 3. A statement with parameters first runs with other values, which fills the plan cache.

import { Random } from '../../../../engine/base/random.ts';
import type { SqlConnection } from '../../../../engine/sql/drivers/store.ts';
import type { Entry, SqlRequest } from '../../../../engine/sql/requests.ts';
import type { Statement } from '../../../../engine/sql/syntax/ast.ts';
import { parse } from '../../../../engine/sql/syntax/parse.ts';
import type { SqlValue } from '../../../../engine/sql/values/value.ts';
import { Sqlite } from '../../../support/sqlite.ts';
import { connect } from './connect.ts';
import { countText, forcedTexts, naturalText } from './forced-plans.ts';
import { generateQuery, type Relation, type SkewedQuery } from './skewed-queries.ts';
import { generateSchema, type Value } from './skewed-schema.ts';

export const MODES = ['analyzed', 'unanalyzed'] as const;
export type Mode = (typeof MODES)[number];

/** A plan is good if it reads at most this many times the keys of the best plan. */
export const RATIO_MAX = 5;
const QUERIES_PER_SEED = 25;
/** A relation with at most this many matching rows may be part of a cross product. */
const SMALL_ROWS_MAX = 5;

export interface Reads {
  /** The keys of tables and indexes that the plan read. */
  keys: number;
  /** The keys that the planner read, as statistics or in probes. */
  plannerKeys: number;
}

export interface Measurement {
  readonly seed: number;
  readonly number: number;
  readonly text: string;
  readonly parameters: readonly SqlValue[];
  readonly chosen: Record<Mode, Reads>;
  readonly best: { keys: number; text: string; mode: Mode };
}

/** A database that counts the keys that its statements read. */
export class CountingDatabase {
  readonly connection: SqlConnection;
  #reads: Reads = { keys: 0, plannerKeys: 0 };

  constructor(script: string) {
    this.connection = connect(script, {
      onRequest: (request, response) => this.#count(request, response),
    });
  }

  /** Runs a statement. Returns no rows if it was abandoned because it had read `keysMax` keys. */
  run(
    statement: string | Statement,
    parameters: readonly SqlValue[],
    keysMax = Infinity,
  ): Reads & { rows?: unknown[] } {
    const reads = { keys: 0, plannerKeys: 0 };
    this.#reads = reads;
    const running: Generator<void, { rows: unknown[] } | undefined> = this.connection.start(
      statement,
      parameters,
    );
    for (;;) {
      const step = reads.keys < keysMax ? running.next() : running.return(undefined);
      if (step.done) return { ...reads, ...(step.value && { rows: step.value.rows }) };
    }
  }

  /** Returns the operators of a statement's plan, without their estimates. */
  planOf(text: string, parameters: readonly SqlValue[]): string {
    const { rows } = this.connection.run(`EXPLAIN ${text}`, parameters);
    return rows.map(([line]) => String(line).replaceAll('+', '')).join('\n');
  }

  #count(request: SqlRequest, response: unknown): void {
    if (request.kind !== 'get' && request.kind !== 'scan') return;
    const { length } = response as Entry[];
    if (request.source.kind === 'statistics') this.#reads.plannerKeys += length;
    else if (request.source.kind !== 'schema') this.#reads.keys += length;
  }
}

/** The database and the queries of one seed. */
export class Sample {
  readonly seed: number;
  readonly queries: SkewedQuery[];
  readonly databases: Record<Mode, CountingDatabase>;
  readonly #sqliteScript: string;

  constructor(seed: number, isHard: boolean) {
    const random = new Random(seed);
    const schema = generateSchema(random, isHard);
    this.seed = seed;
    // Some of SQLite's plans ignore a guard, so its tables have no malformed JSON.
    const repairs = schema.tables.map(
      ({ name }) => `UPDATE ${name} SET body = NULL WHERE region = 0`,
    );
    this.#sqliteScript = [schema.script, ...(isHard ? repairs : [])].join(';');
    this.queries = Array.from({ length: QUERIES_PER_SEED }, () => generateQuery(random, schema));
    this.databases = {
      analyzed: new CountingDatabase(`${schema.script}; ANALYZE`),
      unanalyzed: new CountingDatabase(schema.script),
    };
  }

  measure(): Measurement[] {
    using sqlite = new Sqlite(this.#sqliteScript);
    return this.queries.map((query, number) => ({
      seed: this.seed,
      number,
      ...this.#measureQuery(query, sqlite),
    }));
  }

  #measureQuery(query: SkewedQuery, sqlite: Sqlite): Omit<Measurement, 'seed' | 'number'> {
    const text = naturalText(query);
    const parameters = parametersOf(query, query.constants);
    const format = (rows: unknown[]): string =>
      (query.order.length > 0 ? rows : rows.map(String).sort()).join('\n');
    const expected = format(sqlite.rows(naturalText({ ...query, usesParameters: false })));
    let best: Measurement['best'] = { keys: Infinity, text, mode: 'analyzed' };
    const run = (mode: Mode, statement: Statement, keysMax: number): Reads => {
      const { rows, ...reads } = this.databases[mode].run(statement, parameters, keysMax);
      if (rows === undefined) return reads;
      if (format(rows) !== expected)
        throw new Error(
          `wrong rows (seed ${this.seed}, ${mode}): ${statement.text} [${parameters}]`,
        );
      if (reads.keys < best.keys) best = { keys: reads.keys, text: statement.text, mode };
      return reads;
    };
    const runChosen = (mode: Mode): Reads => {
      const statement = parse(text);
      if (query.usesParameters)
        this.databases[mode].run(statement, parametersOf(query, query.earlierConstants));
      return run(mode, statement, Infinity);
    };

    const chosen = { analyzed: runChosen('analyzed'), unanalyzed: runChosen('unanalyzed') };
    const isSmall = (relation: Relation): boolean =>
      Number(sqlite.rows(countText(query, relation))[0]![0]) <= SMALL_ROWS_MAX;
    const small = query.relations.filter(isSmall);
    const tried = new Set<string>();
    for (const forced of forcedTexts(query, (relation) => small.includes(relation))) {
      // The planner may decline a visible index, and its reasons differ between the databases.
      for (const mode of MODES) {
        const plan = this.databases[mode].planOf(forced, parameters);
        if (!tried.has(plan)) run(mode, parse(forced), best.keys);
        tried.add(plan);
      }
    }
    return { text, parameters, chosen, best };
  }
}

function parametersOf({ usesParameters }: SkewedQuery, constants: readonly Value[]): SqlValue[] {
  if (!usesParameters) return [];
  return constants.map((value) => (typeof value === 'number' ? BigInt(value) : value));
}

/** Returns the keys of the chosen plan divided by those of the best plan, or by 1 if it read none. */
export function ratioOf({ chosen, best }: Measurement, mode: Mode, withPlanner = false): number {
  const { keys, plannerKeys } = chosen[mode];
  return (keys + (withPlanner ? plannerKeys : 0)) / Math.max(best.keys, 1);
}

/** Returns the percentage of the chosen plans that are good. */
export function goodPercent(all: readonly Measurement[], mode: Mode, withPlanner = false): number {
  const good = all.filter((each) => ratioOf(each, mode, withPlanner) <= RATIO_MAX);
  return (100 * good.length) / all.length;
}
