// Finds the operator at which a plan's estimates go badly wrong. An error spreads to every operator
// that consumes the rows, so only the first one in the order of execution is worth a look.

import type { PlanNode } from '../../../engine/sql/plan/explain/plan-node.ts';
import { grouped } from '../../kit/text/format.ts';

/** An estimate is badly wrong if it is off by this factor. */
const FACTOR_MIN = 10;
/** A plan is cheap anyway unless some wrong estimate is off by this many rows. */
const ROWS_MIN = 100;

/** These operators read all of their input before they return a row. */
const BLOCKING = ['Sort', 'Top-N Sort', 'HashAggregate'];

export interface Misestimate {
  readonly node: PlanNode;
  readonly estimated: number;
  readonly actual: number;
}

/** Returns undefined if the plan has no measurements, or no estimate that is badly wrong. */
export function firstMisestimate(plan: PlanNode): Misestimate | undefined {
  const all = misestimatesOf(plan, false);
  const large = all.find(({ estimated, actual }) => Math.abs(actual - estimated) >= ROWS_MIN);
  // A join multiplies an error of a few rows in its outer input.
  return large && all.find((one) => isTooLow(one) === isTooLow(large));
}

export function misestimateText({ node, estimated, actual }: Misestimate): string {
  const rows = `${grouped(estimated)} ${estimated === 1 ? 'row' : 'rows'}`;
  return `The planner expected ${rows} from the ${node.operator}, which returned ${grouped(actual)}.`;
}

function isTooLow({ estimated, actual }: Misestimate): boolean {
  return estimated < actual;
}

function misestimatesOf(node: PlanNode, mayBeStopped: boolean): Misestimate[] {
  const { operator, children, estimatedRows: estimated } = node;
  const actual = node.actual?.rows;
  const stopsInputs = mayStopInputs(node) || (mayBeStopped && !BLOCKING.includes(operator));
  const below = children.flatMap((child) => misestimatesOf(child, stopsInputs));
  // A SubPlan only repeats the counts of its input.
  if (estimated === undefined || actual === undefined || operator === 'SubPlan') return below;
  const isLow = actual >= FACTOR_MIN * Math.max(estimated, 1);
  const isHigh = estimated >= FACTOR_MIN * Math.max(actual, 1) && !mayBeStopped && hasRun(node);
  return isLow || isHigh ? [...below, { node, estimated, actual }] : below;
}

/** Estimates assume a complete run, so they are correctly too high for an input that is stopped. */
function mayStopInputs({ operator, detail }: PlanNode): boolean {
  const isExtreme = operator === 'Aggregate' && /^(min|max)\(/i.test(detail);
  return isExtreme || operator === 'Limit' || operator === 'SubPlan';
}

/** A join does not run one of its inputs if the other is empty. */
function hasRun({ actual, children }: PlanNode): boolean {
  return (actual !== undefined && actual.rows + actual.roundTrips > 0) || children.some(hasRun);
}
