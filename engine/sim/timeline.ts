// A recorded run that supports seeking to any point and forking from it.
//
//     events   0 ────── a ────────── b ─────────────── end
//     worlds     parked ▲    parked ▲
//     seek(x): after b, the world parked at b advances to x; before a, a new world replays
//
// 1. A position is an event count, and refers to the first step that reaches that count.
// 2. Worlds are replayed rather than copied, because a replay cannot differ from the original.
//    Worlds that are parked along the run avoid most of the cost.
// 3. The timeline owns the world that `seek` returns. The caller may only inspect it, and only
//    until the next call.
// 4. A fork is a new run, consisting of the actions before the position and then the new action. A
//    `run` action in progress is cut off at that exact step.

import { assert } from '../base/assert.ts';
import type { WorldEvent } from '../trace/events.ts';
import { Recorder } from '../trace/recorder.ts';
import type { WorldAction } from './actions.ts';
import type { Listening } from './kernel.ts';
import type { World } from './world.ts';

/** Creates the initial world, which must be the same each time. */
export type MakeWorld = (listening: Required<Listening>) => World;

/** The events of one action: `[first, end)`. */
export interface TimelineSpan {
  readonly first: number;
  readonly end: number;
}

/** A world that is partway through the actions. */
interface Replay {
  readonly world: World;
  /** The current position. The last step may have emitted more events than this. */
  at: number;
  /** The number of completed actions. */
  done: number;
  /** The start time of the `run` action in progress, if any. */
  runSinceTicks: number | undefined;
}

/** More worlds than this would cost more memory than they save time. */
const PARKED_MAX = 8;

export class Timeline {
  readonly actions: readonly WorldAction[];
  /** All events since the world was created. */
  readonly recorder = new Recorder<WorldEvent>();
  /** The events of each action, in order. */
  readonly spans: readonly TimelineSpan[];
  readonly #make: MakeWorld;
  readonly #parked: Replay[] = [];

  /** Runs all actions, and records their events. */
  constructor(make: MakeWorld, actions: readonly WorldAction[]) {
    this.#make = make;
    this.actions = actions;
    const { recorder } = this;
    const world = make({
      trace: recorder.trace,
      stamp(node, timeTicks) {
        recorder.node = node;
        recorder.timeTicks = timeTicks;
      },
    });
    this.spans = actions.map((action) => {
      const first = world.events;
      world.act(action);
      return { first, end: world.events };
    });
    const at = this.length;
    this.#parked.push({ world, at, done: actions.length, runSinceTicks: undefined });
  }

  /** The total number of events. */
  get length(): number {
    return this.recorder.entries.length;
  }

  /** A hash of all events in order; see `Recorder`. */
  get hash(): string {
    return this.recorder.hash;
  }

  /** Returns the world after the first step that brings the event count to `events`. */
  seek(events: number): World {
    const at = Math.min(events, this.length);
    const replay = this.#nearest(at) ?? this.#begin();
    this.#forward(replay, at);
    return replay.world;
  }

  /**
   * Parks another world in the largest gap, to speed up later seeks. Returns false if enough are
   * parked. A call can take as long as one replay of the run, so make it when idle.
   */
  prepare(): boolean {
    if (this.#parked.length >= PARKED_MAX) return false;
    const places = [0, ...this.#parked.map(({ at }) => at)].sort((a, b) => a - b);
    const gaps = places.map((place, i) => (places[i + 1] ?? this.length) - place);
    const widest = gaps.indexOf(Math.max(...gaps));
    const middle = (places[widest] as number) + ((gaps[widest] as number) >> 1);
    if (places.includes(middle)) return false;
    this.#forward(this.#begin(), middle);
    return true;
  }

  /** Returns a new timeline that applies `action` at this position and omits all later actions. */
  fork(events: number, action: WorldAction): Timeline {
    return new Timeline(this.#make, [...this.actionsBefore(events), action]);
  }

  /** Returns the actions that lead to this position. */
  actionsBefore(events: number): readonly WorldAction[] {
    const before = this.actions.slice(0, this.#begunBefore(events));
    const last = before.at(-1);
    const span = this.spans[before.length - 1];
    if (last?.do !== 'run' || span === undefined || span.end <= events) return before;
    return [...before.slice(0, -1), { ...last, events: events - span.first }];
  }

  /** Counts the actions that are complete or in progress at this position. */
  #begunBefore(events: number): number {
    return this.spans.filter(({ first, end }) => end <= events || first < events).length;
  }

  /** Returns the latest parked world that is not past the position. */
  #nearest(events: number): Replay | undefined {
    return this.#parked.filter(({ at }) => at <= events).sort((a, b) => b.at - a.at)[0];
  }

  #begin(): Replay {
    const world = this.#make({ trace: () => {}, stamp: () => {} });
    const replay: Replay = { world, at: 0, done: 0, runSinceTicks: undefined };
    if (this.#parked.length >= PARKED_MAX) this.#parked.shift();
    this.#parked.push(replay);
    return replay;
  }

  #forward(replay: Replay, events: number): void {
    const begun = this.#begunBefore(events);
    while (replay.done < begun && !this.#isInside(replay, events)) this.#advance(replay, events);
    assert(replay.world.events >= events, 'a replay must emit the events of the original run');
    replay.at = events;
  }

  /** True if the `run` action in progress has reached the position and extends beyond it. */
  #isInside(replay: Replay, events: number): boolean {
    const { end } = this.spans[replay.done] as TimelineSpan;
    return replay.runSinceTicks !== undefined && events < end && replay.world.events >= events;
  }

  /** Applies one action, or the part of a `run` action that precedes the position. */
  #advance(replay: Replay, events: number): void {
    const { world } = replay;
    const action = this.actions[replay.done] as WorldAction;
    const { first, end } = this.spans[replay.done] as TimelineSpan;
    if (action.do === 'run') {
      replay.runSinceTicks ??= world.nowTicks;
      const stop = events < end ? events : first + (action.events ?? Number.POSITIVE_INFINITY);
      const ticks = replay.runSinceTicks + action.ticks - world.nowTicks;
      if (stop > world.events) world.run(ticks, stop - world.events);
      if (events < end) return;
      replay.runSinceTicks = undefined;
    } else world.act(action);
    replay.done++;
  }
}
