// Runs a SELECT with the plan of its previous run, if that plan still applies.
//
// The planner has no statistics, so a plan depends only on the statement and on the descriptors of
// its tables. Every run still reads those descriptors, and so makes the same requests with a cached
// plan as without one. The statement is planned again if:
//
// - a descriptor has changed
// - the plan is in use, or its last run did not finish, because operators hold the state of a run
// - the plan is large enough to count toward the memory limit
// - the planner used the value of a parameter, as it does to choose a partial index

import type { SqlContext } from '../context.ts';
import { readNamedTables, tableNames } from '../plan/tables.ts';
import type { Steps } from '../requests.ts';
import type { Name, Select } from '../syntax/ast.ts';
import type { SqlValue } from '../values/value.ts';
import { Execution } from './execution.ts';
import { planWithTables, type Query, sendRows } from './index.ts';

interface CachedPlan {
  readonly names: readonly Name[];
  readonly execution: Execution;
  readonly query: Query;
  isIdle: boolean;
}

/** Runs a SELECT, yields its rows to the driver, and returns the names of its columns. */
export function* runSelect(
  select: Select,
  parameters: readonly SqlValue[],
  context: SqlContext,
): Steps<{ columns: string[]; changes: 0 }> {
  let plan = context.plans.get(select) as CachedPlan | undefined;
  const names = plan?.names ?? tableNames([select]);
  const tables: Execution['tables'] = new Map();
  yield* readNamedTables(names, { context, tables });

  if (plan?.isIdle && hasSameTables(plan, tables)) {
    plan.isIdle = false;
    plan.execution.bind(context, parameters);
  } else {
    const execution = new Execution(context, parameters, false, tables);
    plan = { names, execution, query: planWithTables(select, execution), isIdle: false };
    if (execution.memoryBytes === 0 && !execution.hasReadParameters)
      context.plans.set(select, plan);
  }
  yield* sendRows(plan.query);
  plan.execution.reset();
  plan.isIdle = true;
  return { columns: plan.query.columns, changes: 0 };
}

/** The catalog returns the same object for as long as a descriptor is unchanged. */
function hasSameTables({ execution }: CachedPlan, tables: Execution['tables']): boolean {
  for (const [key, table] of tables) if (execution.tables.get(key) !== table) return false;
  return execution.tables.size === tables.size;
}
