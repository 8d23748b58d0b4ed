// A bounded model checker that explores the possible orders of events in a small simulation.
//
//                   start                    breadth first, so a counterexample is as
//               /     |     \                short as possible
//          deliver  deliver  drop 3
//           /   \      |       |
//         ...   ...   seen   violation       a state that was seen before is not explored again
//
// A random run tries one order out of very many. With only a few messages, all orders can be tried,
// so a bug that needs five messages in one particular order is certain to be found.
//
// 1. A world cannot be copied, so backtracking replays the choices on a new one. The same choices
//    always produce the same world (decision 0012).
// 2. A choice is a message, a timer or one of the caller's faults. Disk flushes complete
//    immediately unless `flushesWait` is set.
// 3. States are compared without their times.
// 4. Timers and faults each have a budget, because timers alone would make the search infinite.
// 5. `work` tries a limited number of choices per call, so a page or a worker stays responsive.
//
// Implementation-level model checkers work this way (Killian et al., "Life, Death, and the Critical
// Transition", NSDI 2007; Yang et al., "MODIST", NSDI 2009), as TLC does on specifications.

import type { WorldAction } from './actions.ts';
import type { PendingEvent, Violation, World } from './world.ts';

/** One step of a path: firing a pending event, or applying an action. */
export type Choice =
  { readonly fire: number; readonly event: PendingEvent } | { readonly act: WorldAction };

export interface ExploreOptions {
  /** Creates the initial world, which must be the same each time and have `hashes` set. */
  readonly make: () => World;
  /** Returns the faults that may be injected in this state. */
  readonly faults?: (world: World) => readonly WorldAction[];
  /** The maximum number of choices in a path. */
  readonly depthMax: number;
  /** The maximum numbers of timers and of faults in a path. Both default to 0. */
  readonly wakesMax?: number;
  readonly faultsMax?: number;
  /** The maximum number of distinct states. Default 100,000. */
  readonly statesMax?: number;
  /** If true, a disk flush is a choice like any other event. Default false. */
  readonly flushesWait?: boolean;
}

/** The progress of a search. */
export interface ExploreProgress {
  /** The number of distinct states reached. */
  readonly states: number;
  /** The number of choices tried, including those that led to a known state. */
  readonly tried: number;
  /** The number of states that remain to be expanded. */
  readonly waiting: number;
  /** The length of the path to the current state. */
  readonly depth: number;
}

export interface Counterexample {
  /** A shortest path from the initial world to the violation. */
  readonly path: readonly Choice[];
  readonly violation: Violation;
}

export type ExploreVerdict = 'under way' | 'found' | 'all tried' | 'out of budget';

/** A visited state, represented by its parent and the choice that led to it. */
interface Entered {
  readonly from: Entered | undefined;
  readonly choice: Choice | undefined;
  readonly depth: number;
  readonly wakes: number;
  readonly faults: number;
}

const ROOT: Entered = { from: undefined, choice: undefined, depth: 0, wakes: 0, faults: 0 };

/** An incremental search, which advances on each call to `work`. */
export class Explorer {
  verdict: ExploreVerdict = 'under way';
  counterexample: Counterexample | undefined;
  readonly #options: ExploreOptions;
  readonly #seen = new Set<string>();
  readonly #queue: Entered[] = [];
  #next = 0;
  #tried = 0;
  #depth = 0;
  /** The untried choices of the current state. */
  #choices: Choice[] = [];
  #at: Entered = ROOT;

  constructor(options: ExploreOptions) {
    this.#options = options;
    this.#enter(this.#replay(ROOT), ROOT);
  }

  get progress(): ExploreProgress {
    return {
      states: this.#seen.size,
      tried: this.#tried,
      waiting: this.#queue.length - this.#next,
      depth: this.#depth,
    };
  }

  /** Tries up to `choices` choices. Returns false when the search has ended. */
  work(choices: number): boolean {
    for (let i = 0; i < choices && this.verdict === 'under way'; i++) this.#tryNext();
    return this.verdict === 'under way';
  }

  #tryNext(): void {
    while (this.#choices.length === 0) if (!this.#expandNext()) return;
    const choice = this.#choices.pop()!;
    const world = this.#replay(this.#at);
    this.#do(world, choice);
    this.#tried++;
    const isWake = 'event' in choice && choice.event.kind === 'wake';
    this.#enter(world, {
      from: this.#at,
      choice,
      depth: this.#at.depth + 1,
      wakes: this.#at.wakes + (isWake ? 1 : 0),
      faults: this.#at.faults + ('act' in choice ? 1 : 0),
    });
  }

  /** Takes the next state from the queue. Returns false if the queue is empty. */
  #expandNext(): boolean {
    const at = this.#queue[this.#next];
    if (at === undefined) {
      this.verdict = 'all tried';
      return false;
    }
    this.#queue[this.#next++] = ROOT; // releases the state; its children still refer to it
    this.#at = at;
    this.#depth = at.depth;
    this.#choices = this.#choicesOf(this.#replay(at), at).reverse();
    return true;
  }

  #choicesOf(world: World, at: Entered): Choice[] {
    const { depthMax, wakesMax = 0, faultsMax = 0, faults, flushesWait } = this.#options;
    if (at.depth >= depthMax) return [];
    const events = world.pending().filter(({ kind }) => {
      if (kind === 'wake') return at.wakes < wakesMax;
      return kind !== 'flush' || flushesWait === true;
    });
    const actions = at.faults < faultsMax ? (faults?.(world) ?? []) : [];
    return [
      ...events.map((event) => ({ fire: event.id, event })),
      ...actions.map((act) => ({ act })),
    ];
  }

  /** Queues a state, unless it has been seen before with the same remaining budgets. */
  #enter(world: World, entered: Entered): void {
    if (world.violation !== undefined) {
      this.verdict = 'found';
      this.counterexample = { path: pathOf(entered), violation: world.violation };
      return;
    }
    const name = `${world.stateHash({ timeless: true })} ${entered.wakes} ${entered.faults}`;
    if (this.#seen.has(name)) return;
    this.#seen.add(name);
    this.#queue.push(entered);
    if (this.#seen.size >= (this.#options.statesMax ?? 100_000)) this.verdict = 'out of budget';
  }

  #replay(entered: Entered): World {
    const world = this.#options.make();
    this.#settle(world);
    for (const choice of pathOf(entered)) this.#do(world, choice);
    return world;
  }

  #do(world: World, choice: Choice): void {
    if ('act' in choice) world.act(choice.act);
    else world.fire(choice.fire);
    this.#settle(world);
  }

  /** Completes all pending flushes, unless they are choices. */
  #settle(world: World): void {
    if (this.#options.flushesWait === true) return;
    for (;;) {
      const flush = world.pending().find(({ kind }) => kind === 'flush');
      if (flush === undefined || !world.fire(flush.id)) return;
    }
  }
}

function pathOf(entered: Entered): Choice[] {
  const path: Choice[] = [];
  for (let at: Entered | undefined = entered; at?.choice !== undefined; at = at.from)
    path.push(at.choice);
  return path.reverse();
}
