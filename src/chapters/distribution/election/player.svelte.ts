// The player of the election figure, in which time keeps running after the reader has acted.
//
// 1. Playback narrates a plain failover or a preset state up to its result. The clock plays the rest.
// 2. The clock's caption describes the state on display, so it changes only with the situation.
// 3. Step, cues, links, an edited engine and reduced motion never start the clock.

import { shareLink, type WorldEvent } from '../../../kit/engine.ts';
import { fullCaption } from '../../../kit/play/full.ts';
import { EVENTS_MAX } from '../../../kit/play/history.ts';
import type { FinePosition } from '../../../kit/play/link.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import type { Step } from '../../../kit/play/steps.ts';
import { captionOf } from '../../../kit/text/caption.ts';
import { grouped } from '../../../kit/text/format.ts';
import { ms } from '../../../kit/text/time.ts';
import type { RaftAction } from '../../../systems/raft/actions.ts';
import { Clock } from '../../../systems/raft/clock.svelte.ts';
import { actionsUntil, idleTicksOf } from '../../../systems/raft/idle.ts';
import { leadersOf, type RaftState } from '../../../systems/raft/projection/state.ts';
import type { RaftWorld } from '../../../systems/raft/world.ts';
import { resultOf, ticksPerMsIn } from './story.ts';

/** Leaves room for the events of any action, so that no run stops in the middle of one. */
const CURSOR_MAX = EVENTS_MAX - 2000;
const FULL = fullCaption(`${grouped(EVENTS_MAX)} events`, 'raft');

export class ElectionPlayer extends Player<RaftWorld, RaftAction, RaftState, WorldEvent> {
  readonly #clock = new Clock(this, (state) => captionOf(resultOf(state).caption));

  override get isPlayingPress(): boolean {
    return this.#clock.isRunning ? this.step !== undefined : this.playing;
  }
  /** True in the time that the clock has added. */
  override get isEndless(): boolean {
    const action = this.#action;
    return this.#mayRun && action > 0 && this.run.history.actions[action]?.do === 'run';
  }
  /** The clock computes events ahead, which must not keep Step from making the next press. */
  override get isAtEnd(): boolean {
    const next = this.nextStep;
    return !next || (this.isEndless && next.end === this.length && this.#isLast(this.#action));
  }

  override play(): void {
    if (this.isEndless || this.#yields(this.nextStep)) this.#runOn();
    else super.play();
  }
  /** After the last step, shows one round of heartbeats, or else the next timeout. */
  override forward(): void {
    if (this.cursor >= CURSOR_MAX) this.notify(FULL);
    else if (this.isEndless && this.isAtEnd) {
      const untilTicks = this.nowTicks + ms(leadersOf(this.state).length > 0 ? 50 : 300);
      this.amend(actionsUntil(this.run, this.cursor, untilTicks));
      this.seek(this.run.spans.at(-1)!.first);
      this.#clock.remarkOn(undefined);
      this.playStep(this.nextStep);
    } else super.forward();
  }
  override seek(cursor: number, tween = false): void {
    super.seek(cursor, tween);
    const isRewinding = this.isScrubbing && idleTicksOf(this.run.history.actions.at(-1));
    if (isRewinding && !this.step && !this.isAtPrompt) this.#clock.remarkOn(undefined);
  }
  override act(action: RaftAction): Promise<void> | void {
    if (this.cursor >= CURSOR_MAX) return this.notify(FULL);
    if (this.#isOnClock) this.amend(actionsUntil(this.run, this.cursor, this.nowTicks));
    return super.act(action);
  }
  override share(figure: string): string {
    if (!this.#isOnClock) return super.share(figure);
    const actions = actionsUntil(this.run, this.cursor, this.nowTicks);
    return shareLink(figure, { ...this.run.history, actions, cursor: this.cursor });
  }

  /** A link from the clock ends with the time that had passed since the last event. */
  protected override refine(position: FinePosition): void {
    const { run, cursor, length, nowTicks } = this;
    const ticks = run.spans.at(-1)?.first === length && idleTicksOf(run.history.actions.at(-1));
    if (ticks && cursor === length) {
      this.glide(cursor, nowTicks + ticks);
      this.#clock.remarkOn(undefined);
    } else super.refine(position);
  }
  protected override tick(elapsedMs: number): boolean {
    const isMoving = super.tick(elapsedMs);
    const { isRunning } = this.#clock;
    if (isRunning && this.cursor >= CURSOR_MAX) this.notify(FULL);
    else if (isRunning && this.isStill) this.pause();
    else if (!isRunning && this.playing && this.#yields(this.currentStep)) this.#runOn();
    return isMoving;
  }

  get #action(): number {
    return this.run.spans.findLastIndex(({ first }) => first < this.cursor);
  }
  get #mayRun(): boolean {
    return !this.isCued && !this.isEdited && !this.isStill && !this.ended;
  }
  /** True if the clock, whether it runs or not, stands between two events after the last press. */
  get #isOnClock(): boolean {
    const isBetween = this.nowTicks > (this.entry?.timeTicks ?? Infinity);
    const isNarrated = !this.#clock.isRunning && (this.isMoving || !!this.step);
    return isBetween && !isNarrated && this.#isLast(this.#action) && this.#mayRun;
  }

  /** Reports whether only time passes after this action. */
  #isLast(action: number): boolean {
    return this.run.history.actions.slice(action + 1).every((later) => later.do === 'run');
  }

  /** Reports whether the clock plays this step. Only a plain election has a step for the requests. */
  #yields(step: Step | undefined): boolean {
    if (!step || !this.#mayRun || !this.#isLast(step.action)) return false;
    const isNarrated =
      this.run.history.actions[step.action]?.do === 'tell' ||
      this.stepsOf(step.action).some(({ name }) => name === 'Request');
    return !isNarrated || step.index === step.count - 1;
  }

  /** Starts the clock. The immediate effect of a press, such as a crash, is its first caption. */
  #runOn(): void {
    const first = this.taken > 0 && this.currentStep?.index === 0 ? this.currentStep : undefined;
    const isCause = first?.at && this.entries[first.end - 1]?.timeTicks === this.nowTicks;
    // Otherwise the clock would skip the start of a step with `from`.
    if (!isCause && this.isMoving) this.seek(this.cursor);
    this.#clock.start({ ticksPerMs: ticksPerMsIn, end: Infinity, describesState: true });
    this.#clock.remarkOn(isCause ? first : undefined);
  }
}
