// The planner's information about the data for one statement, and the rules for reusing a plan that
// was chosen from it (query/plan-cache.ts).
//
// A plan is always correct, whatever the data and the parameters. It stops being a good choice when:
//
// - the data or the statistics change. Checking would cost a read in every run, so the plan expires
//   after a second, or as soon as this client has run ANALYZE.
// - a parameter is much rarer or more common than before. Each estimate that used a parameter is an
//   assumption, which is computed again before every run.

import type { Execution } from '../../query/execution.ts';
import type { Operator } from '../../query/operator.ts';
import { type Entry, finished, type Steps } from '../../requests.ts';
import { readStatistics, type TableStatistics } from '../../statistics/stored.ts';
import { isTable } from '../../storage/catalog.ts';
import type { Table } from '../../storage/schema.ts';
import type { Row } from '../../values/value.ts';
import type { Relation } from '../resolve/relation.ts';

const PLAN_LIFETIME_MS = 1000;
/** An assumption holds if the numbers of rows differ by at most this factor, or are both small. */
const TOLERANCE = 3;
const FEW_ROWS = 4;

/** A number of rows on which the plan depends, and the way to compute it for other parameters. */
interface Assumption {
  readonly rows: number;
  measure(): Steps<number>;
}

/** The result of a probe (probe.ts). */
export interface Probe {
  /** The estimated number of entries in the range. */
  readonly entries: number;
  /** The entries that were read, and the values of their keys. */
  readonly read: readonly Entry[];
  readonly keys: readonly Row[];
}

export class Facts {
  /** The probes so far, by range. A view that is planned several times repeats none of them. */
  readonly probes = new Map<string, Probe>();
  /** The number of plans for joined views that are being made for lookups, and of all so far. */
  readonly viewPlans = { open: 0, count: 0 };
  /** The plan of each view without conditions, which every plan of the enclosing query can share. */
  plainPlans = new Map<Relation, Operator>();
  #isPlanningRival = false;
  readonly #execution: Execution;
  readonly #statistics = new Map<Table, TableStatistics | undefined>();
  readonly #assumptions: Assumption[] = [];
  readonly #analyses: number;
  #readAtMs: number | undefined;

  constructor(execution: Execution) {
    this.#execution = execution;
    this.#analyses = execution.context.analyses.count;
  }

  /** Reads the statistics of all of the statement's tables, in one request. */
  *readStatistics(): Steps<void> {
    const { context, tables } = this.#execution;
    const missing = [...tables.values()].filter(isTable).filter((t) => !this.#statistics.has(t));
    if (missing.length === 0) return;
    this.#readAtMs ??= context.env.now();
    const found = yield* readStatistics(context, missing);
    for (const [at, table] of missing.entries()) this.#statistics.set(table, found[at]);
  }

  statisticsOf(table: Table): TableStatistics | undefined {
    return this.#statistics.get(table);
  }

  /**
   * Plans a rival (query/race.ts), unless it would be part of another. It runs in turns with the
   * favorite, so it needs its own operators for views. It adds no assumptions.
   */
  *planRival<T>(planning: Steps<T>): Steps<T | undefined> {
    if (this.#isPlanningRival || !this.#execution.planMemory.hasRoom) return undefined;
    const { plainPlans } = this;
    const { length } = this.#assumptions;
    this.plainPlans = new Map();
    this.#isPlanningRival = true;
    const rival = yield* planning;
    this.#isPlanningRival = false;
    this.plainPlans = plainPlans;
    this.#assumptions.length = length;
    return rival;
  }

  /** Returns the result of `read`, and whether it depends on the value of a parameter. */
  watch<T>(read: () => T): [result: T, usesParameters: boolean] {
    const execution = this.#execution;
    const before = execution.hasReadParameters;
    execution.hasReadParameters = false;
    const watched: [T, boolean] = [read(), execution.hasReadParameters];
    execution.hasReadParameters = before;
    return watched;
  }

  /** Returns a number of rows, which becomes an assumption if it depends on a parameter. */
  estimate(countRows: () => number): number {
    const [rows, usesParameters] = this.watch(countRows);
    if (usesParameters) this.assume(rows, () => finished(countRows()));
    return rows;
  }

  assume(rows: number, measure: Assumption['measure']): void {
    this.#assumptions.push({ rows, measure });
  }

  /** Reports whether the plan is still a good choice for the parameters that are now bound. */
  *stillHold(): Steps<boolean> {
    const { analyses, env } = this.#execution.context;
    if (this.#readAtMs !== undefined) {
      if (analyses.count !== this.#analyses) return false;
      if (Math.abs(env.now() - this.#readAtMs) > PLAN_LIFETIME_MS) return false;
    }
    for (const { rows, measure } of this.#assumptions) {
      const now = yield* measure();
      if (Math.max(now, rows) > TOLERANCE * Math.max(FEW_ROWS, Math.min(now, rows))) return false;
    }
    return true;
  }
}

/** A statement whose plan needed no estimate has no entry. */
export const factsByExecution = new WeakMap<Execution, Facts>();

export function factsOf(execution: Execution): Facts {
  if (!factsByExecution.has(execution)) factsByExecution.set(execution, new Facts(execution));
  return factsByExecution.get(execution)!;
}
