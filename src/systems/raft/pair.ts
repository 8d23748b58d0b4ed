// A scenario of two clusters that differ in one option. They share a seed, actions and a timeline,
// so any visible difference is caused by that option.
//
//     const both = pairScenario({ id: 'pre-vote', seed: 3, script, opening,
//       sides: [{ name: 'without pre-vote', raft: { preVote: false } }, { name: 'with pre-vote' }] });
//
// 1. The events of both clusters are merged in virtual time order.
// 2. An action is applied to both clusters at the same virtual time.

import {
  BEHAVIOR_VERSION,
  clientsOf,
  type Recorded,
  serversOf,
  type World,
  type WorldEvent,
} from '../../kit/engine.ts';
import { type Context, defineScenario, type Scenario } from '../../kit/play/scenario.ts';
import type { CaptionSource } from '../../kit/text/caption.ts';
import {
  buttonOf,
  isAtOnce,
  RAFT_ACTIONS,
  type RaftAction,
  shortenRaft,
  VIOLATED,
} from './actions.ts';
import { withEnding } from './ending.ts';
import { narratePair, type PairEvent, type PairState, type Side } from './narrate-pair.ts';
import { raftProjection } from './projection/state.ts';
import { type RaftSetup, RaftWorld } from './world.ts';

export type { PairEvent, PairState, Side };

export interface PairSide extends RaftSetup {
  readonly name: string;
}

export interface PairOptions {
  readonly id: string;
  readonly seed?: number;
  readonly script?: readonly RaftAction[];
  readonly setupCount?: number;
  readonly opening?: CaptionSource;
  readonly sides: readonly [PairSide, PairSide];
  readonly buttons?: readonly RaftAction[];
  readonly prompt?: PairScenario['prompt'];
}

export type PairScenario = Scenario<PairWorld, RaftAction, PairState, PairEvent>;

export function pairScenario(options: PairOptions): PairScenario {
  const { id, seed = 1, script = [], opening, sides, prompt } = options;
  const projections = sides.map((side) =>
    raftProjection({ servers: serversOf(side), clients: clientsOf(side) }),
  ) as [ReturnType<typeof raftProjection>, ReturnType<typeof raftProjection>];
  return defineScenario({
    id,
    version: BEHAVIOR_VERSION,
    seed,
    script,
    setupCount: options.setupCount,
    create: (context) => new PairWorld(context, sides),
    shorten: shortenRaft,
    atOnce: isAtOnce,
    ended: ({ sides }) => (sides.some(({ violation }) => violation) ? VIOLATED : undefined),
    isInVirtualTime: true,
    initial: { sides: [projections[0].initial, projections[1].initial] },
    project: ({ sides: [left, right] }, entry) =>
      entry.event.side === 0
        ? { sides: [projections[0].project(left, entry), right] }
        : { sides: [left, projections[1].project(right, entry)] },
    ...(opening && { opening }),
    systemOf: ({ event }) => sides[event.side].name,
    actions: RAFT_ACTIONS,
    buttons: () => (options.buttons ?? []).map(buttonOf),
    narrate: (passage) => withEnding(passage, narratePair(passage, [sides[0].name, sides[1].name])),
    ...(prompt && { prompt }),
  });
}

/** Returns the events of one of the two clusters. */
export function eventsOf(
  entries: readonly Recorded<PairEvent>[],
  side: Side,
): Recorded<WorldEvent>[] {
  return entries.filter(({ event }) => event.side === side);
}

/** Advances both worlds in lockstep. */
class PairWorld {
  readonly #worlds: readonly [RaftWorld, RaftWorld];
  #eventCount = 0;

  constructor({ seed, trace, stamp }: Context<PairEvent>, sides: PairOptions['sides']) {
    const make = (side: Side) => {
      const onEvent = (event: WorldEvent) => {
        this.#eventCount++;
        trace({ ...event, side });
      };
      return new RaftWorld({ seed, trace: onEvent, stamp }, sides[side]);
    };
    this.#worlds = [make(0), make(1)];
  }

  apply(action: RaftAction): void {
    const { forTicks = 0, events = Number.POSITIVE_INFINITY, ...plain } = action;
    this.#eventCount = 0;
    const ticks = plain.do === 'run' ? plain.ticks : forTicks;
    if (plain.do !== 'run') this.#act(plain as RaftAction, events);
    this.#run(ticks, events);
  }

  #act(action: RaftAction, eventsMax: number): void {
    for (const world of this.#worlds) if (this.#eventCount < eventsMax) world.apply(action);
  }

  /** Runs the pending events of both worlds one at a time, earliest first. */
  #run(ticks: number, eventsMax: number): void {
    const [left, right] = this.#worlds.map(({ simulator }) => simulator) as [World, World];
    const endTicks = Math.max(left.nowTicks, right.nowTicks) + ticks;
    while (this.#eventCount < eventsMax) {
      const next = left.nextTicks <= right.nextTicks ? left : right;
      if (next.nextTicks > endTicks || next.violation) break;
      next.step();
    }
    const nowTicks =
      this.#eventCount < eventsMax ? endTicks : Math.max(left.nowTicks, right.nowTicks);
    for (const world of [left, right]) if (!world.violation) world.run(nowTicks - world.nowTicks);
  }
}
