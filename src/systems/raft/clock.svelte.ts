// An endless clock for a cluster's player. It runs virtual time at a steady rate, and lengthens the
// run whenever it reaches the end (docs/decisions/0069-raft-lab.md). The scenario needs
// `hasClock`, or each piece of time would replay the whole run.

import { actionsAt } from '../../kit/play/history.ts';
import { readingMs } from '../../kit/play/pace.ts';
import type { Lineage, PlayerOf } from '../../kit/play/player.svelte.ts';
import type { Driver } from '../../kit/play/run-player.svelte.ts';
import type { Step } from '../../kit/play/steps.ts';
import type { Caption } from '../../kit/text/caption.ts';
import { ms } from '../../kit/text/time.ts';
import type { RaftAction } from './actions.ts';
import { idleTicksOf } from './idle.ts';
import type { RaftState } from './projection/state.ts';
import type { RaftScenario } from './scenario.ts';

/** The run grows in small pieces, so that no frame is late. */
const PIECE_TICKS = ms(10);
/** An action is narrated again whenever it grows, so a new one starts after this time. */
const IDLE_TICKS_MAX = ms(1000);
/** A cluster that has had no event or no message for this long will have none. */
const SILENCE_TICKS_MAX = ms(2000);

/** The clock runs at a rate until it reaches a cursor position, which may be infinite. */
export interface Course {
  readonly ticksPerMs: number | ((state: RaftState) => number);
  readonly end: number;
  /** The caption at that position. */
  readonly caption?: Caption;
  /** Set if the captions on the way describe only the state, and never a step. */
  readonly describesState?: boolean;
}

export class Clock implements Driver {
  readonly #player: PlayerOf<RaftScenario>;
  readonly #describe: (state: RaftState) => Caption;
  #course: Course | undefined = $state.raw();
  #ticks = 0;
  /** The time for which the caption must stay, and the position up to which steps have had one. */
  #unreadMs = 0;
  #remarkedTo = 0;
  /** The position from which a run has only events that the clock has computed ahead. */
  #unseen: { readonly lineage: Lineage; readonly from: number } | undefined;

  /** @param describe returns a caption for any state */
  constructor(player: PlayerOf<RaftScenario>, describe: (state: RaftState) => Caption) {
    this.#player = player;
    this.#describe = describe;
  }

  get course(): Course | undefined {
    return this.#course;
  }
  /** True while the clock runs without an end. */
  get isRunning(): boolean {
    return this.#course?.end === Infinity;
  }

  /** Starts from the position on display. The caption stays until the first event. */
  start(course: Course): void {
    const { nowTicks, caption, cursor } = this.#player;
    this.#player.seek(cursor);
    this.#player.glide(cursor, nowTicks);
    this.#player.remark(caption);
    [this.#ticks, this.#unreadMs, this.#remarkedTo] = [nowTicks, 0, cursor];
    this.#course = course;
    this.#player.drive(this, this.isRunning);
  }
  /** Continues with a press that has just been made, from its first event. */
  follow(course: Course, first: Step | undefined): void {
    this.start(course);
    this.#unseen = { lineage: this.#player.lineage, from: this.#player.cursor };
    this.#ticks = this.#nextTicks;
    this.#player.glide(this.#player.cursor, this.#ticks);
    if (first) this.remarkOn(first);
  }
  /** Pauses, and leaves the messages where they are, even between two events. */
  hold(caption?: Caption): void {
    const player = this.#player;
    const { cursor, nowTicks } = player;
    const isStale = player.isMoving && this.#isStale;
    player.pause();
    player.glide(cursor, nowTicks);
    if (caption || isStale) player.remark(caption ?? this.#describe(player.state));
  }
  /** Shows a step's sentence for its reading time, or else describes the state. */
  remarkOn(step: Step | undefined): void {
    const caption = step?.caption ?? this.#describe(this.#player.state);
    if (step || JSON.stringify(caption) !== JSON.stringify(this.#player.caption))
      this.#player.remark(caption, step);
    if (step) this.#unreadMs = readingMs(caption);
  }
  /** Prepares a press, which would otherwise keep the events that were computed ahead as a branch. */
  discardUnseen(action: RaftAction): void {
    const { run, cursor, length, ended, scenario } = this.#player;
    if (this.#unseenFrom <= cursor && cursor < length && !ended)
      this.#player.amend(actionsAt(run, cursor, action, scenario.shorten).slice(0, -1));
  }
  /** Lets time pass at the end of the run until `find` succeeds, and returns its result. */
  lengthenUntil<T>(find: () => T): T {
    const player = this.#player;
    for (let ticks = 0; !find() && ticks < SILENCE_TICKS_MAX; ticks += PIECE_TICKS) {
      if (player.run.error || player.stateAt(player.length).violation) break;
      const { actions } = player.run.history;
      const idleTicks = idleTicksOf(actions.at(-1)) ?? Infinity;
      this.#unseen = { lineage: player.lineage, from: Math.min(this.#unseenFrom, player.length) };
      player.amend(
        idleTicks < IDLE_TICKS_MAX
          ? actions.with(-1, { do: 'run', ticks: idleTicks + PIECE_TICKS })
          : [...actions, { do: 'run', ticks: PIECE_TICKS }],
      );
    }
    return find();
  }

  tick(elapsedMs: number): void {
    const player = this.#player;
    const { ticksPerMs, end, caption } = this.#course as Course;
    const endTicks = player.entries[end - 1]?.timeTicks ?? Infinity;
    const rate = typeof ticksPerMs === 'number' ? ticksPerMs : ticksPerMs(player.state);
    this.#ticks = Math.min(this.#ticks + elapsedMs * rate, endTicks);
    while (player.cursor < end && this.lengthenUntil(() => player.cursor < player.length)) {
      if (this.#nextTicks > this.#ticks) break;
      player.glide(player.cursor + 1, this.#ticks);
    }
    player.glide(player.cursor, this.#ticks);
    this.#unseen = { lineage: player.lineage, from: Math.max(this.#unseenFrom, player.cursor) };
    if (player.cursor >= Math.min(end, player.length))
      this.hold(caption ?? this.#describe(player.state));
    else if (this.isRunning) this.#remarkOnRun(elapsedMs);
  }
  stop(): void {
    this.#course = undefined;
    if (this.#isStale) this.#player.remark(this.#describe(this.#player.state));
  }

  /** A sentence stays for its reading time, so a pause replaces one that the run has passed. */
  get #isStale(): boolean {
    return this.#player.cursor > (this.#player.step?.end ?? -1);
  }
  get #unseenFrom(): number {
    return this.#unseen?.lineage === this.#player.lineage ? this.#unseen.from : Infinity;
  }
  get #nextTicks(): number {
    const { entries, cursor, nowTicks } = this.#player;
    return entries[cursor]?.timeTicks ?? nowTicks;
  }

  /** Once the caption has been read, shows the latest step since, or else the cluster's state. */
  #remarkOnRun(elapsedMs: number): void {
    const { cursor, run } = this.#player;
    this.#unreadMs -= elapsedMs;
    if (this.#unreadMs > 0 || cursor === this.#remarkedTo) return;
    const from = this.#course?.describesState ? Infinity : this.#remarkedTo;
    this.#remarkedTo = cursor;
    const step = run.spans
      .flatMap(({ first, end }, action) =>
        first < cursor && from < end ? this.#player.stepsOf(action) : [],
      )
      .filter(({ action, at }) => at || !idleTicksOf(run.history.actions[action]))
      .findLast(({ end }) => from < end && end <= cursor);
    this.remarkOn(step);
  }
}
