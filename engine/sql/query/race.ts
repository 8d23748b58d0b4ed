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
// 4. The favorite conflicts with every row that it skips, such as the finished jobs. A transaction
//    therefore lets a small rival finish if the favorite promises little, or has missed its estimate.
// 5. A plan that fails, for example by exceeding the memory limit, leaves the race to the other.
// 6. The rival conflicts with every match. After such a conflict, the favorite gets a turn before
//    rules 2 and 4 apply (race-history.ts).

import { SqlError } from '../errors.ts';
import type { PlanNode } from '../plan/explain/plan-node.ts';
import type { Steps } from '../requests.ts';
import { Contender } from './contender.ts';
import type { Execution } from './execution.ts';
import { Operator, type Sink } from './operator.ts';

const RIVAL_SHARE = 1 / 3;
/** The favorite runs alone for this many keys, plus those of its first batch, up to a maximum. */
const HEAD_START_KEYS = 14;
const HEAD_START_KEYS_MAX = 256;
/** Rule 4 applies at once if the rival costs at most this much, or this many times the favorite. */
const NEGLIGIBLE_COST = 500;
const GAIN_MIN = 5;
/** A plan has missed its estimate once it needs this many times more keys. */
const ESTIMATE_MARGIN = 4;
/** Rule 4 does not apply to a larger rival. */
const SMALL_RIVAL_KEYS = 25_000;

/** The planner's estimates for the favorite. */
interface Expectation {
  /** The keys that it reads if every row matches. */
  readonly keysMin: number;
  /** The cost of its reads if the matches are spread evenly. */
  readonly cost: number;
}

export class Race extends Operator {
  readonly #plans: readonly [favorite: Operator, rival: Operator];
  readonly #headStart: number;
  readonly #expectedCost: number;
  readonly #identify: () => string;
  readonly #execution: Execution;
  readonly #winners = new Set<Operator>();
  /** In a correlated subquery, the winner of the previous run. */
  #lastWinner: Operator | undefined;
  #hasRivalRun = false;

  /** @param identify returns the query's name in `RaceHistory` */
  constructor(
    favorite: Operator,
    rival: Operator,
    expected: Expectation,
    identify: () => string,
    execution: Execution,
  ) {
    super();
    this.#plans = [favorite, rival];
    this.#headStart = Math.min(HEAD_START_KEYS + Math.ceil(expected.keysMin), HEAD_START_KEYS_MAX);
    this.#expectedCost = expected.cost;
    this.#identify = identify;
    this.#execution = execution;
    this.estimate = favorite.estimate;
    execution.onReset(() => {
      this.#lastWinner = undefined;
    });
  }

  *run(sink: Sink, wanted: number): Steps<void> {
    const favorite = new Contender(this.#plans[0], wanted, this.#execution, this.actual);
    const rival = new Contender(this.#plans[1], wanted, this.#execution, this.actual);
    const query = this.#execution.hasReadSet ? this.#identify() : undefined;
    try {
      const winner = yield* this.#decide(favorite, rival, query);
      if (query !== undefined) {
        const { races, conflictListeners } = this.#execution.context;
        const favoriteReads = winner === favorite ? favorite.footprint : undefined;
        const rivalReads = winner === rival || !rival.isProbing ? rival.footprint : undefined;
        conflictListeners?.push(races.listener(query, favoriteReads, rivalReads));
      }
      (winner === favorite ? rival : favorite).abandon();
      this.#winners.add(winner.plan);
      this.#lastWinner = winner.plan;
      yield* winner.finish((rows) => this.emit(rows, sink));
    } finally {
      favorite.abandon();
      rival.abandon();
    }
  }

  *#decide(favorite: Contender, rival: Contender, query: string | undefined): Steps<Contender> {
    let running = favorite;
    try {
      const credit = query && this.#execution.context.races.find(query);
      if (credit && (yield* credit.spendOn(favorite))) return favorite;
      for (let budget = this.#headStart; ; budget *= 2) {
        const allowance = this.#allowanceAgainstConflicts(favorite);
        // With an allowance, the rival is expected to win, so it saves the repetition of its reads.
        if (allowance > 0) rival.isProbing = false;
        if (allowance > 0 || budget > this.#headStart || this.#lastWinner === rival.plan) {
          running = rival;
          this.#hasRivalRun = true;
          if (yield* rival.advance(Math.ceil(Math.max(RIVAL_SHARE * budget, allowance))))
            return rival;
        }
        running = favorite;
        if (yield* favorite.advance(budget)) return favorite;
      }
    } catch (error) {
      if (!(error instanceof SqlError)) throw error;
      this.#hasRivalRun = true;
      return running === favorite ? rival : favorite;
    }
  }

  /** Returns the keys that rule 4 grants the rival before the favorite's next turn. */
  #allowanceAgainstConflicts(favorite: Contender): number {
    const { cost } = this.#plans[1].estimate;
    // An allowance for every run of a subquery would multiply.
    if (!this.#execution.hasReadSet || this.#lastWinner || cost > SMALL_RIVAL_KEYS) return 0;
    // That turn can double the favorite's keys.
    if (2 * favorite.ownKeys > ESTIMATE_MARGIN * this.#expectedCost) return SMALL_RIVAL_KEYS;
    const promisesLittle = cost <= Math.max(NEGLIGIBLE_COST, GAIN_MIN * this.#expectedCost);
    return promisesLittle ? ESTIMATE_MARGIN * Math.max(cost, NEGLIGIBLE_COST) : 0;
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
