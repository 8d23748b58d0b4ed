// Runs the steps of a load on a `Database`, whether embedded, shared or a cluster.

import { RowCollector } from '../../api/collector.ts';
import type { SqlDatabase } from '../../api/types.ts';
import { driverOf } from '../../database.ts';
import type { Statement } from '../../syntax/ast.ts';
import { parse } from '../../syntax/parse.ts';
import type { Row } from '../../values/value.ts';
import type { LoadCall } from './calls.ts';
import type { SqliteSource } from './source.ts';
import { loadSteps } from './steps.ts';
import type { LoadResult, RunOptions } from './types.ts';

export async function runLoad(
  sql: SqlDatabase,
  source: SqliteSource,
  options: RunOptions,
): Promise<LoadResult> {
  // The public API would bind the REAL 1.0 as an INTEGER, so the load uses the driver directly.
  const driver = driverOf(sql).newSession();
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
