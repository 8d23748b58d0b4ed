// The player of the Raft lab. A press is narrated as in any figure, but Play runs the clock at a steady
// rate, and lengthens the run whenever the clock reaches its end (docs/decisions/0069-raft-lab.md).

import type { WorldEvent } from '../../kit/engine.ts';
import type { Caption } from '../../kit/play/caption.ts';
import { actionsAt } from '../../kit/play/history.ts';
import { readingMs } from '../../kit/play/pace.ts';
import { Player } from '../../kit/play/player.svelte.ts';
import type { Step } from '../../kit/play/steps.ts';
import type { ClusterState } from '../../kit/worlds/projections/cluster.ts';
import type { ClusterAction } from '../../kit/worlds/raft/actions.ts';
import { stateText } from '../../kit/worlds/raft/log-story.ts';
import type { ClusterWorld } from '../../kit/worlds/raft/world.ts';
import { ms } from '../../kit/worlds/time.ts';
import { arrivalText } from './messages.ts';
import { idleTicksOf, SLOWDOWN } from './scenario.ts';

/** The run grows in small pieces, so that no frame is late. */
const PIECE_TICKS = ms(10);
/** An action is narrated again whenever it grows, so a new one starts after this time. */
const IDLE_TICKS_MAX = ms(1000);
/** A cluster that has had no event or no message for this long will have none. */
const SILENCE_TICKS_MAX = ms(2000);
/** The time in which “Next message” reaches the arrival. */
const ARRIVAL_MS = 450;

/** The clock runs until it reaches a position. */
interface Clock {
  readonly ticksPerMs: number;
  readonly end: number;
  /** The caption at that position. */
  readonly caption?: Caption;
}

/** A caption that replaces the usual one. */
interface Remark {
  readonly caption: Caption;
  readonly step?: Step;
}

export class RaftPlayer extends Player<ClusterWorld, ClusterAction, ClusterState, WorldEvent> {
  #clock: Clock | undefined = $state.raw();
  /** Also remains while paused, so that the messages stay where they are. */
  #ticks = $state(0);
  #remark: Remark | undefined = $state.raw();
  /** The time for which the remark must stay, and the position up to which steps have had one. */
  #unreadMs = 0;
  #remarkedTo = 0;
  /** The position from which the run has only events that the clock has computed ahead. */
  #unseenFrom = Infinity;
  /** The position at which a press during Play has had its last narrated effect. */
  #pressEnd = 0;

  /** True while the clock runs without an end. */
  get isRunning(): boolean {
    return this.#clock?.end === Infinity;
  }
  override get playing(): boolean {
    return this.isRunning || super.playing;
  }
  override get isPlayingPress(): boolean {
    return this.isRunning ? this.cursor < this.#pressEnd : this.isMoving;
  }
  override get isMoving(): boolean {
    return this.#clock !== undefined || super.isMoving;
  }
  override get isAtEnd(): boolean {
    return this.ended !== undefined;
  }
  override get nowTicks(): number {
    return Math.max(this.#remark ? this.#ticks : 0, super.nowTicks);
  }
  override get caption(): Caption {
    return this.#remark?.caption ?? super.caption;
  }
  override get step(): Step | undefined {
    return this.#remark ? this.#remark.step : super.step;
  }

  override play(): void {
    if (this.ended) this.seek(this.start);
    this.#startClock({ ticksPerMs: ms(1) / SLOWDOWN, end: Infinity });
  }
  override seek(cursor: number, tween?: boolean): void {
    super.seek(cursor, tween);
    this.#remark = undefined;
  }
  /** A sentence stays for its reading time, so a pause replaces one that the run has passed. */
  override pause(): void {
    const isStale = this.isMoving && this.cursor > (this.step?.end ?? -1);
    this.#ticks = this.nowTicks;
    this.#clock = undefined;
    super.pause();
    if (isStale) this.#remark = { caption: stateText(this.state) };
  }
  /** Pauses, and leaves the messages where they are, even between two events. */
  hold(caption?: Caption): void {
    this.pause();
    this.#remark = { caption: caption ?? this.caption };
  }
  override toggle(): void {
    if (this.playing) this.hold();
    else this.play();
  }
  override forward(): void {
    if (this.nextStep || super.isMoving) {
      super.forward();
      this.#remark = undefined;
    } else this.nextMessage();
  }

  /** While the clock runs, the action takes effect at once, and the clock keeps running. */
  override act(action: ClusterAction): void {
    const { isRunning, cursor } = this;
    // A press discards what was only computed ahead, instead of keeping it as a branch.
    if (this.#unseenFrom <= cursor && cursor < this.length && !this.ended)
      this.amend(actionsAt(this.run, cursor, action, this.scenario.shorten).slice(0, -1));
    super.act(action);
    if (!isRunning || this.ended) return;
    this.play();
    this.#unseenFrom = this.cursor;
    this.#ticks = this.#nextTicks();
    const steps = this.stepsOf(this.run.spans.length - 1);
    this.#pressEnd = steps.at(-2)?.end ?? this.length; // the last step is a summary
    if (this.scenario.atOnce?.(action)) this.#remarkOn(steps[0]);
  }

  /** Returns to the start of an action, and repeats that action after another one. */
  repeatAfter(index: number, inserted: ClusterAction): void {
    const { events: _, ...repeated } = this.run.history.actions[index] as ClusterAction;
    this.seek(this.run.spans[index]?.first ?? 0);
    this.act(inserted);
    this.act(repeated);
  }

  /** Advances until a server or the client has handled one more message, or one has been lost. */
  nextMessage(): void {
    if (this.#clock && !this.isRunning) this.moveTo(this.#clock.end, false);
    const find = () =>
      this.entries
        .slice(this.cursor)
        .find(({ event }) => event.type === 'net.deliver' || event.type === 'net.drop');
    const arrival = this.#lengthenUntil(find);
    if (!arrival) {
      this.hold(['No server is sending messages.']);
      return;
    }
    const later = this.entries
      .slice(arrival.index + 1)
      .find(
        ({ timeTicks, event }) => timeTicks > arrival.timeTicks || event.type === 'net.deliver',
      );
    const end = later?.index ?? this.length;
    const ticksPerMs = Math.max(arrival.timeTicks - this.nowTicks, 1) / ARRIVAL_MS;
    this.#startClock({ ticksPerMs, end, caption: arrivalText(this, arrival, end) });
  }

  protected override tick(elapsedMs: number): boolean {
    const clock = this.#clock;
    if (!clock) return super.tick(elapsedMs);
    const endTicks = this.entries[clock.end - 1]?.timeTicks ?? Infinity;
    this.#ticks = Math.min(this.#ticks + elapsedMs * this.speed * clock.ticksPerMs, endTicks);
    while (this.cursor < clock.end && this.#lengthenUntil(() => this.cursor < this.length)) {
      if (this.#nextTicks() > this.#ticks) break;
      this.moveTo(this.cursor + 1, false);
    }
    this.#unseenFrom = Math.max(this.#unseenFrom, this.cursor);
    if (this.cursor >= Math.min(clock.end, this.length))
      this.hold(clock.caption ?? stateText(this.state));
    else if (this.isRunning) this.#remarkOnRun(elapsedMs * this.speed);
    return this.#clock !== undefined;
  }

  protected override onNewRun(): void {
    this.#remark = undefined;
    this.#unseenFrom = Infinity;
    this.#pressEnd = 0;
  }

  #nextTicks(): number {
    return this.entries[this.cursor]?.timeTicks ?? this.nowTicks;
  }

  #startClock(clock: Clock): void {
    const { nowTicks, caption, cursor } = this;
    this.seek(cursor);
    this.#ticks = nowTicks;
    this.#remark = { caption };
    this.#unreadMs = 0;
    this.#remarkedTo = cursor;
    this.#clock = clock;
    this.requestFrames();
  }

  /** Lets time pass at the end of the run until `find` succeeds, and returns its result. */
  #lengthenUntil<T>(find: () => T): T {
    for (let ticks = 0; !find() && ticks < SILENCE_TICKS_MAX; ticks += PIECE_TICKS) {
      if (this.run.error || this.stateAt(this.length).violation) break;
      const { actions } = this.run.history;
      const idleTicks = idleTicksOf(actions.at(-1)) ?? Infinity;
      this.#unseenFrom = Math.min(this.#unseenFrom, this.length);
      this.amend(
        idleTicks < IDLE_TICKS_MAX
          ? actions.with(-1, { do: 'run', ticks: idleTicks + PIECE_TICKS })
          : [...actions, { do: 'run', ticks: PIECE_TICKS }],
      );
    }
    return find();
  }

  /** Once the caption has been read, shows the latest step since, or else the cluster's state. */
  #remarkOnRun(elapsedMs: number): void {
    const { cursor, run } = this;
    this.#unreadMs -= elapsedMs;
    if (this.#unreadMs > 0 || cursor === this.#remarkedTo) return;
    const from = this.#remarkedTo;
    this.#remarkedTo = cursor;
    const step = run.spans
      .flatMap(({ first, end }, action) =>
        first < cursor && from < end ? this.stepsOf(action) : [],
      )
      .filter(({ action, at }) => at || !idleTicksOf(run.history.actions[action]))
      .findLast(({ end, describesMotion }, nth, steps) => {
        const start = describesMotion ? (steps[nth - 1]?.end ?? 0) : end;
        return from < end && start <= cursor;
      });
    this.#remarkOn(step);
  }

  #remarkOn(step: Step | undefined): void {
    const caption = step?.caption ?? stateText(this.state);
    if (JSON.stringify(caption) !== JSON.stringify(this.caption))
      this.#remark = { caption, ...(step && { step }) };
    if (step) this.#unreadMs = readingMs(caption);
  }
}
