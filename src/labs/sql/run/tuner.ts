// Tries indexes on the statement that read the most keys in the reader's latest text.
//
// A comparison is fair only if both runs see the same rows. A statement that changes rows therefore
// runs before and after in transactions that are rolled back, and a query that other statements
// followed is measured again before the index is built.

import type { IndexAdvice, PlanNode } from '../../../../engine/sql/plan/explain/plan-node.ts';
import type { Statement } from '../../../../engine/sql/syntax/ast.ts';
import { parseScript } from '../../../../engine/sql/syntax/parse.ts';
import { quoteName } from '../../../../engine/sql/transfer/quote.ts';
import { FerrisError } from '../../../kit/engine.ts';
import type { Connection } from '../actions.ts';
import type { Cost, Trial, Tuning } from '../events.ts';
import type { Work } from './backend.ts';
import { withoutCode } from './outcome.ts';

export const EXPLAIN = 'EXPLAIN ';

/** Advice is offered only for a table that supplied this many keys, and this share of all keys. */
const TABLE_KEYS_MIN = 50;
const TABLE_SHARE_MIN = 0.1;

export interface LabStatement {
  readonly connection: Connection;
  readonly text: string;
  readonly kind: Statement['kind'];
}

export interface Measurement {
  /** The plan of `EXPLAIN` followed by the statement's text, if the statement has one. */
  readonly plan: PlanNode | undefined;
  readonly cost: Cost;
  readonly indexesRead: ReadonlySet<string>;
  readonly keysByTable: ReadonlyMap<string, number>;
  readonly error: string | undefined;
}

export interface Runner {
  run(statement: LabStatement, options?: { rollsBack: boolean }): Work<Measurement>;
  isInTransaction(connection: Connection): boolean;
  hasIndex(name: string): boolean;
}

export class IndexTuner {
  /** The cost of the subject, its index advice and the latest trial, as the page shows them. */
  report: Tuning | undefined;
  readonly #runner: Runner;
  #subject: LabStatement | undefined;
  /** Whether rows may have changed since the subject was measured. */
  #isStale = false;

  constructor(runner: Runner) {
    this.#runner = runner;
  }

  /** Makes a statement the subject of later trials, unless an earlier one read more keys. */
  keepIfCostliest(
    statement: LabStatement,
    measurement: Measurement,
    isOneOfSeveral: boolean,
  ): void {
    const { plan, cost } = measurement;
    if (plan !== undefined && cost.keysRead >= (this.report?.cost.keysRead ?? 0)) {
      this.report = {
        text: statement.text,
        isOneOfSeveral,
        cost,
        advice: usefulAdvice(measurement),
      };
      this.#subject = statement;
      this.#isStale = false;
    }
    if (statement.kind !== 'select') this.#isStale = true;
  }

  /** Runs CREATE INDEX or DROP INDEX, and updates `report`, which must be defined. */
  *tryIndex(text: string): Work<void> {
    const report = this.report as Tuning;
    try {
      this.report = yield* this.#compare(text, this.#subject as LabStatement, report);
    } catch (error) {
      if (!(error instanceof FerrisError)) throw error;
      this.report = { ...report, problem: `The index was not tried: ${withoutCode(error)}.` };
    }
  }

  *#compare(text: string, subject: LabStatement, report: Tuning): Work<Tuning> {
    const { connection } = subject;
    const [change, ...others] = parseScript(text);
    if ((change?.kind !== 'create-index' && change?.kind !== 'drop-index') || others.length > 0)
      throw invalid('enter one statement of the form CREATE INDEX name ON table (column)');
    if (this.#runner.isInTransaction(connection))
      throw invalid(
        `connection ${connection} has an open transaction; run COMMIT or ROLLBACK first`,
      );
    const name = change.name.text;
    if (change.kind === 'create-index' && this.#runner.hasIndex(name))
      throw invalid(`an index named ${name} already exists; choose another name`);

    const before = this.#isStale ? (yield* this.#measure(subject)).cost : report.cost;
    const { error, cost: build } = yield* this.#runner.run({ connection, text, kind: change.kind });
    if (build.isStopped) throw invalid('its build was stopped');
    if (error !== undefined) throw invalid(error);
    const after = yield* this.#measure(subject);
    const { cost, indexesRead } = after;
    this.#isStale = false;

    const undo = `DROP INDEX ${quoteName(name)}`;
    const trial: Trial =
      change.kind === 'drop-index'
        ? { text, before, index: 'dropped' }
        : { text, before, index: indexesRead.has(name) ? 'used' : 'unused', undo };
    const advice = usefulAdvice(after);
    return { text: subject.text, isOneOfSeveral: report.isOneOfSeveral, cost, advice, trial };
  }

  #measure(subject: LabStatement): Work<Measurement> {
    return this.#runner.run(subject, { rollsBack: subject.kind !== 'select' });
  }
}

/** The planner suggests any index that is cheaper, even for a table that hardly matters. */
function usefulAdvice({ plan, cost, keysByTable }: Measurement): IndexAdvice[] {
  const keysMin = Math.max(TABLE_KEYS_MIN, TABLE_SHARE_MIN * cost.keysRead);
  const advice = plan ? adviceOf(plan) : [];
  return advice.filter(({ table }) => (keysByTable.get(table) ?? 0) >= keysMin);
}

/** Collects the advice of a plan, with ranges that refer to the text after `EXPLAIN`. */
function adviceOf({ advice, children }: PlanNode): IndexAdvice[] {
  const below = children.flatMap(adviceOf);
  if (advice === undefined) return below;
  const expressions = advice.expressions.map(({ text, range }) => ({
    text,
    ...(range && {
      range: { offset: range.offset - EXPLAIN.length, end: range.end - EXPLAIN.length },
    }),
  }));
  return [{ ...advice, expressions }, ...below];
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
