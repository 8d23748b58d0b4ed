// Runs a SELECT with the plan of its previous run, if that plan still applies.
//
// Every run reads the descriptors of its tables, so it has the same read set with a cached plan as
// without one. The statement is planned again if:
//
// - a descriptor has changed
// - the estimates from which the plan was chosen are old, or do not suit the parameters (plan/optimize/facts.ts)
// - the plan is in use, or its last run did not finish, because operators hold the state of a run
// - the plan is large enough to count toward the memory limit
// - the planner used the value of a parameter, as it does to choose a partial index

import type { SqlContext } from '../context.ts';
import { type Facts, factsByExecution } from '../plan/optimize/facts.ts';
import { type DescriptorRead, readTables } from '../plan/resolve/tables.ts';
import type { Steps } from '../requests.ts';
import { readDescriptor } from '../storage/catalog.ts';
import type { Descriptor } from '../storage/schema.ts';
import type { Select } from '../syntax/ast.ts';
import type { SqlValue } from '../values/value.ts';
import { Execution } from './execution.ts';
import { planWithTables, type Query, sendRows } from './index.ts';

interface CachedPlan {
  readonly reads: readonly DescriptorRead[];
  readonly execution: Execution;
  readonly query: Query;
  readonly facts: Facts | undefined;
  isIdle: boolean;
}

/** Runs a SELECT, yields its rows to the driver, and returns the names of its columns. */
export function* runSelect(
  select: Select,
  parameters: readonly SqlValue[],
  context: SqlContext,
): Steps<{ columns: string[]; changes: 0 }> {
  let plan = context.plans.get(select) as CachedPlan | undefined;
  const descriptors: (Descriptor | undefined)[] = [];
  while (plan !== undefined && descriptors.length < plan.reads.length) {
    const previous = plan.reads[descriptors.length]!;
    const descriptor = yield* readDescriptor(context, previous.name);
    descriptors.push(descriptor);
    // The catalog returns the same object for as long as a descriptor is unchanged.
    if (descriptor !== previous.descriptor) plan = undefined;
  }

  if (plan?.isIdle) {
    plan.isIdle = false;
    plan.execution.bind(context, parameters);
    if (plan.facts !== undefined && !(yield* plan.facts.stillHold())) plan = undefined;
  } else plan = undefined;

  if (plan === undefined) {
    const execution = new Execution(context, parameters);
    const reads = yield* readTables([select], execution, descriptors);
    const query = yield* planWithTables(select, execution);
    plan = { reads, execution, query, facts: factsByExecution.get(execution), isIdle: false };
    plan.facts?.probes.clear();
    if (execution.memoryBytes === 0 && !execution.hasReadParameters)
      context.plans.set(select, plan);
  }
  yield* sendRows(plan.query);
  plan.execution.reset();
  plan.isIdle = true;
  return { columns: plan.query.columns, changes: 0 };
}
