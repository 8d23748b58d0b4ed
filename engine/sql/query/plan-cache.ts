// Gives a SELECT, INSERT, UPDATE or DELETE the plan of its previous run, if that plan still applies.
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
import type { Steps } from '../requests.ts';
import { readDescriptor } from '../storage/catalog.ts';
import type { Table } from '../storage/schema.ts';
import type { Delete, Insert, Select, Update } from '../syntax/ast.ts';
import type { SqlValue } from '../values/value.ts';
import { type DescriptorRead, Execution } from './execution.ts';

export interface CachedPlan<Plan> {
  readonly statement: Select | Insert | Update | Delete;
  readonly plan: Plan;
  readonly execution: Execution;
  readonly target: Table | undefined;
  readonly facts: Facts | undefined;
  readonly isReusable: boolean;
}

/**
 * Takes a statement's plan out of the cache, or makes one. Call `releasePlan` if the run succeeds.
 * @param target the table that the statement changes, whose descriptor the caller has just read
 */
export function* takePlan<Plan>(
  statement: CachedPlan<Plan>['statement'],
  parameters: readonly SqlValue[],
  context: SqlContext,
  planAnew: (execution: Execution) => Steps<Plan>,
  target?: Table,
): Steps<CachedPlan<Plan>> {
  let cached = context.plans.get(statement) as CachedPlan<Plan> | undefined;
  context.plans.set(statement, undefined);
  // The catalog returns the same object for as long as a descriptor is unchanged.
  if (cached?.target !== target) cached = undefined;
  const reads: DescriptorRead[] = [];
  while (cached !== undefined && reads.length < cached.execution.descriptorReads.length) {
    const { name, descriptor: previous } = cached.execution.descriptorReads[reads.length]!;
    const descriptor = yield* readDescriptor(context, name);
    reads.push({ name, descriptor });
    if (descriptor !== previous) cached = undefined;
  }

  cached?.execution.bind(context, parameters);
  if (cached && (!cached.facts || (yield* cached.facts.stillHold()))) return cached;

  const execution = new Execution(context, parameters);
  execution.descriptorReads.push(...reads);
  const plan = yield* planAnew(execution);
  const facts = factsByExecution.get(execution);
  facts?.probes.clear();
  const isReusable = execution.memoryBytes === 0 && !execution.hasReadParameters;
  return { statement, plan, execution, target, facts, isReusable };
}

/** Makes a plan available to the next run of its statement. */
export function releasePlan(cached: CachedPlan<unknown>): void {
  cached.execution.reset();
  if (cached.isReusable) cached.execution.context.plans.set(cached.statement, cached);
}
