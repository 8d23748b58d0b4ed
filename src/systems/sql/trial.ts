// A fresh database on which an exercise tries the reader's SQL.

import type { PlanNode } from '../../../engine/sql/plan/explain/plan-node.ts';
import type { Statement } from '../../../engine/sql/syntax/ast.ts';
import { parseScript } from '../../../engine/sql/syntax/parse.ts';
import { FerrisError, type Store } from '../../kit/engine.ts';
import type { Verdict } from '../../kit/exercise/check.ts';
import { incorrect } from '../../kit/exercise/verdicts.ts';
import { plural } from '../../kit/text/format.ts';
import {
  isData,
  type ReadEvent,
  type ResultEvent,
  type ShownWrite,
  type SqlEvent,
} from './events.ts';
import { type Outcome, openDatabase, RecordedConnection } from './recorded-connection.ts';

type SqlParameters = Parameters<RecordedConnection['run']>[1];

type Kinds = Statement['kind'] | readonly Statement['kind'][];

/** A statement of the reader's answer. */
export interface AnswerStatement {
  readonly text: string;
  readonly statement: Statement;
}

/** Ends a trial with a `wrong` verdict. */
export class WrongAnswer extends Error {
  override readonly name = 'WrongAnswer';
}

export class Trial {
  readonly store: Store;
  readonly #connection: RecordedConnection;
  #events: SqlEvent[] = [];

  constructor(statements: readonly string[]) {
    this.store = openDatabase(statements);
    this.#connection = new RecordedConnection(this.store, (event) => this.#events.push(event));
  }

  /** Returns the result of `check`, or a `wrong` verdict if the SQL fails, and closes the store. */
  judge<V extends Verdict>(check: () => V): V | Verdict {
    try {
      return check();
    } catch (error) {
      if (error instanceof WrongAnswer) return incorrect(error.message);
      if (error instanceof FerrisError) return incorrect(failure(error));
      throw error;
    } finally {
      this.store.close();
    }
  }

  /** Runs a statement. Returns its outcome, and its reads and writes outside the catalog. */
  run(
    text: string,
    parameters?: SqlParameters,
  ): { outcome: Outcome; reads: ReadEvent[]; writes: ShownWrite[] } {
    this.#events = [];
    const outcome = this.#connection.run(text, parameters);
    const reads = this.#events.filter((event) => event.type === 'sql.read');
    const writes = this.#events.flatMap((event) =>
      event.type === 'sql.write' ? event.writes : [],
    );
    return { outcome, reads: reads.filter(isData), writes: writes.filter(isData) };
  }

  /** Like `run`, but throws `WrongAnswer` if the statement fails. */
  query(text: string, parameters?: SqlParameters): { result: ResultEvent; reads: ReadEvent[] } {
    const { outcome, reads } = this.run(text, parameters);
    if (outcome.type === 'sql.error') throw new WrongAnswer(failure(outcome));
    return { result: outcome, reads };
  }

  /** Runs a query, and returns its plan with the measurements of each operator. */
  analyze(text: string, parameters?: SqlParameters): PlanNode {
    return this.query(`EXPLAIN ANALYZE ${text}`, parameters).result.plan as PlanNode;
  }

  /** Runs the statements of an answer, which must satisfy `statementsOf`. */
  runAnswer(answer: string, kinds: Kinds, countMax: number): void {
    for (const { text } of statementsOf(answer, kinds, countMax)) this.query(text);
  }
}

/** Parses an answer. Throws `WrongAnswer` unless it has 1 to `countMax` statements of these kinds. */
export function statementsOf(answer: string, kinds: Kinds, countMax: number): AnswerStatement[] {
  const statements = parseScript(answer);
  const allowed = [kinds].flat();
  const isValid = statements.every(({ kind }) => allowed.includes(kind));
  if (!isValid || statements.length === 0 || statements.length > countMax) {
    const names = allowed.map((kind) => kind.replace('-', ' ').toUpperCase());
    const wanted = plural(countMax, `${names.join(' or ')} statement`);
    throw new WrongAnswer(`Write ${countMax > 1 ? 'at most ' : ''}${wanted} and nothing else.`);
  }
  return statements.map((statement) => {
    // Blanking out the preceding text keeps the line and column numbers of error messages.
    const before = answer.slice(0, statement.span.offset).replace(/[^\n]/g, ' ');
    return { statement, text: before + answer.slice(statement.span.offset, statement.span.end) };
  });
}

function failure({ message }: { message: string }): string {
  return `The statement failed: ${message}.`;
}
