// Runs two plans for a query with a LIMIT in turns, and returns the rows of the first to finish.
//
//     SELECT * FROM jobs WHERE state = 'new' ORDER BY created LIMIT 1
//
//     the favorite    reads the index on `created` until a job is new
//     the rival       reads the new jobs through the index on `state`, and sorts them
//
// The favorite reads a few keys if the new jobs are spread evenly, and the whole table if they come
// last. Statistics cannot tell which, so each plan gets a budget of keys that doubles in every round.
//
// 1. No row is returned until there is a winner, so none is returned twice.
// 2. The rival's budget is a third of the favorite's. After the first round, a race therefore reads
//    at most 4 times the keys of the rival alone, and 5/3 times those of the favorite alone.
// 3. In a transaction, both plans read as probes do, outside the read set. The winner's reads are
//    then repeated, which adds them to it.
// 4. A plan that fails, for example by exceeding the memory limit, leaves the race to the other.

import { SqlError } from '../errors.ts';
import type { PlanNode } from '../plan/plan-node.ts';
import type { Steps } from '../requests.ts';
import { Contender } from './contender.ts';
import type { Execution } from './execution.ts';
import { Operator, type Sink } from './operator.ts';

const RIVAL_SHARE = 1 / 3;
/** The favorite runs alone for this many keys, plus those of its first batch, up to a maximum. */
const HEAD_START_KEYS = 14;
const HEAD_START_KEYS_MAX = 256;
/** The matches are evidently not spread evenly once the favorite needs this many times its cost. */
const UNEVEN_FACTOR = 4;
/** A transaction then reads up to this many keys to avoid conflicts with rows that do not match. */
const CONFLICT_AVOIDANCE_KEYS = 25_000;

/** What the planner expects of the favorite. */
interface Expectation {
  /** The keys that it reads if every row matches. */
  readonly keysMin: number;
  /** The cost of its reads if the matches are spread evenly. */
  readonly cost: number;
}

export class Race extends Operator {
  readonly #plans: readonly [favorite: Operator, rival: Operator];
  readonly #headStart: number;
  readonly #unevenKeys: number;
  readonly #execution: Execution;
  readonly #winners = new Set<Operator>();
  #hasRivalRun = false;

  constructor(favorite: Operator, rival: Operator, expected: Expectation, execution: Execution) {
    super();
    this.#plans = [favorite, rival];
    this.#headStart = Math.min(HEAD_START_KEYS + Math.ceil(expected.keysMin), HEAD_START_KEYS_MAX);
    this.#unevenKeys = UNEVEN_FACTOR * expected.cost;
    this.#execution = execution;
    this.estimate = favorite.estimate;
  }

  *run(sink: Sink, wanted: number): Steps<void> {
    const favorite = new Contender(this.#plans[0], wanted, this.#execution, this.actual);
    const rival = new Contender(this.#plans[1], wanted, this.#execution, this.actual);
    try {
      const winner = yield* this.#decide(favorite, rival);
      (winner === favorite ? rival : favorite).abandon();
      this.#winners.add(winner.plan);
      yield* winner.finish((rows) => this.emit(rows, sink));
    } finally {
      favorite.abandon();
      rival.abandon();
    }
  }

  *#decide(favorite: Contender, rival: Contender): Steps<Contender> {
    let running = favorite;
    try {
      for (let budget = this.#headStart; ; budget *= 2) {
        running = favorite;
        if (yield* favorite.advance(budget)) return favorite;
        running = rival;
        this.#hasRivalRun = true;
        if (yield* rival.advance(this.#rivalBudget(2 * budget))) return rival;
      }
    } catch (error) {
      if (!(error instanceof SqlError)) throw error;
      this.#hasRivalRun = true;
      return running === favorite ? rival : favorite;
    }
  }

  /** Returns the keys that the rival may read before the favorite gets a budget of `keys`. */
  #rivalBudget(keys: number): number {
    const [, rival] = this.#plans;
    const avoidsConflicts =
      this.#execution.hasReadSet &&
      keys > this.#unevenKeys &&
      rival.estimate.cost < CONFLICT_AVOIDANCE_KEYS;
    return Math.max(Math.ceil(RIVAL_SHARE * keys), avoidsConflicts ? CONFLICT_AVOIDANCE_KEYS : 0);
  }

  explain(execution: Execution): PlanNode {
    const [favorite] = this.#plans;
    if (!this.#hasRivalRun) {
      const node = favorite.explain(execution);
      if (node.actual) node.actual.keys += this.actual.keys;
      if (node.actual) node.actual.roundTrips += this.actual.roundTrips;
      return node;
    }
    const winner = this.#winners.has(favorite) ? 'the first plan' : 'the second plan';
    const detail = `won by ${this.#winners.size === 1 ? winner : 'either plan'}`;
    const node = this.planNode(execution, { operator: 'Race', detail, inputs: this.#plans });
    const subplans = new Set<string>();
    for (const [at, plan] of this.#plans.entries())
      correctCounts(node.children[at]!, subplans, this.#winners.has(plan));
    return node;
  }
}

/** Shows each of the shared subqueries once, and no conflict ranges for a plan that has lost. */
function correctCounts(node: PlanNode, subplans: Set<string>, hasWon: boolean): void {
  if (node.actual && !hasWon) node.actual.conflictRanges = 0;
  node.children = node.children.filter(
    ({ operator, detail }) => operator !== 'SubPlan' || !subplans.has(detail),
  );
  for (const child of node.children) {
    if (child.operator === 'SubPlan') subplans.add(child.detail);
    else correctCounts(child, subplans, hasWon || node.operator === 'CTE Scan');
  }
}
