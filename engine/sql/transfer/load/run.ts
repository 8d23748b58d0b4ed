// Runs the steps of a load on a `Database`, whether embedded, shared or a cluster.

import { RowCollector } from '../../api/collector.ts';
import type { SqlDatabase } from '../../api/types.ts';
import { driverOf } from '../../database.ts';
import type { TransactDriver } from '../../drivers/transact.ts';
import { invalid } from '../../errors.ts';
import { describeUnfinished, isUnusable } from '../../storage/load-marks.ts';
import { foldName } from '../../storage/schema.ts';
import type { Statement } from '../../syntax/ast.ts';
import { parse } from '../../syntax/parse.ts';
import type { Row } from '../../values/value.ts';
import { withLoadSession } from '../load-session.ts';
import { readRelations } from '../snapshot.ts';
import type { LoadCall } from './calls.ts';
import type { SqliteSource } from './source.ts';
import { loadSteps } from './steps.ts';
import type { LoadResult, RunOptions } from './types.ts';

export async function runLoad(
  sql: SqlDatabase,
  source: SqliteSource,
  options: RunOptions,
): Promise<LoadResult> {
  const warnings = await checkEarlierLoads(sql, source);
  const result = await withLoadSession(
    sql,
    (driver) => runSteps(driver, source, options),
    ({ tables, views }) => [...tables.map(({ name }) => name), ...views],
  );
  return { ...result, warnings: [...warnings, ...result.warnings] };
}

/** Returns a warning for each unfinished load, or throws if one has a name that `source` needs. */
async function checkEarlierLoads(sql: SqlDatabase, source: SqliteSource): Promise<string[]> {
  const { context } = driverOf(sql);
  const marked = (await readRelations(sql)).filter((relation) => isUnusable(context, relation));
  const needed = new Set([...source.tables, ...source.views].map(({ name }) => foldName(name)));
  return [...new Set(marked.map(({ load }) => load.id))].map((id) => {
    const relations = marked.filter(({ load }) => load.id === id);
    const message = describeUnfinished(relations);
    if (relations.some(({ name }) => needed.has(foldName(name)))) throw invalid(message);
    return message;
  });
}

/** The public API would bind the REAL 1.0 as an INTEGER, so the load uses the driver directly. */
async function runSteps(
  driver: TransactDriver,
  source: SqliteSource,
  options: RunOptions,
): Promise<LoadResult> {
  let statement: Statement | undefined;

  async function respond(call: LoadCall): Promise<Row[]> {
    if (call.kind === 'progress') {
      await options.onProgress?.(call.progress);
      return [];
    }
    // Consecutive batches usually have the same text.
    if (statement?.text !== call.text) statement = parse(call.text);
    const sink = new RowCollector((row) => row, driver.context.limits.memoryBytesMax);
    await driver.run({ statement, parameters: call.parameters }, sink);
    return sink.rows;
  }

  const steps = loadSteps(source, options);
  let step = steps.next();
  while (!step.done) {
    step = await respond(step.value).then(
      (rows) => steps.next(rows),
      (error: unknown) => steps.throw(error),
    );
  }
  return step.value;
}
