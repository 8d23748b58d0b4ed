// The player of the Raft lab. A press is narrated as in any figure, but Play runs the endless clock
// (docs/decisions/0069-raft-lab.md).

import type { WorldEvent } from '../../kit/engine.ts';
import { Player } from '../../kit/play/player.svelte.ts';
import { ms } from '../../kit/text/time.ts';
import type { RaftAction } from '../../systems/raft/actions.ts';
import { Clock, type Course } from '../../systems/raft/clock.svelte.ts';
import { idleTicksOf } from '../../systems/raft/idle.ts';
import { stateText } from '../../systems/raft/log-story.ts';
import type { RaftState } from '../../systems/raft/projection/state.ts';
import type { RaftWorld } from '../../systems/raft/world.ts';
import { arrivalText } from './messages.ts';
import { SLOWDOWN } from './scenario.ts';
import { untilResponse } from './waiting-request.ts';

const ENDLESS: Course = { ticksPerMs: ms(1) / SLOWDOWN, end: Infinity };
/** The time in which “Next message” reaches the arrival. */
const ARRIVAL_MS = 450;

export class RaftPlayer extends Player<RaftWorld, RaftAction, RaftState, WorldEvent> {
  readonly clock = new Clock(this, stateText);
  /** The position at which a press during Play has had its last narrated effect. */
  #pressEnd = 0;

  override get isPlayingPress(): boolean {
    return this.clock.isRunning ? this.cursor < this.#pressEnd : this.isMoving;
  }
  override get isEndless(): boolean {
    return !this.ended;
  }
  override get isAtEnd(): boolean {
    return this.ended !== undefined;
  }
  /** True while the clock runs, or if the cursor is in a stretch of time that it has added. */
  override get isIdling(): boolean {
    const action = this.run.spans.findLastIndex(({ first }) => first < this.cursor);
    const isIdle = action >= this.scenario.script.length && !this.isPlayingPress;
    return !!this.clock.course || (isIdle && !!idleTicksOf(this.run.history.actions[action]));
  }

  override play(): void {
    if (this.ended) this.seek(this.start);
    this.#pressEnd = 0;
    this.clock.start(ENDLESS);
  }
  override toggle(): void {
    if (this.playing) this.clock.hold();
    else this.play();
  }
  override forward(): void {
    if (this.nextStep) super.forward();
    else this.nextMessage();
  }

  /** While the clock runs, the action takes effect at once, and the clock keeps running. */
  override act(action: RaftAction): void {
    const { isRunning } = this.clock;
    this.clock.discardUnseen(action);
    super.act(isRunning ? action : untilResponse(this, action));
    if (!isRunning || this.ended) return;
    const steps = this.stepsOf(this.run.spans.length - 1);
    this.#pressEnd = steps.at(-2)?.end ?? this.length; // the last step is a summary
    this.clock.follow(ENDLESS, this.scenario.atOnce?.(action) ? steps[0] : undefined);
  }

  /** Returns to the start of an action, and repeats that action after another one. */
  repeatAfter(index: number, inserted: RaftAction): void {
    const { events: _, ...repeated } = this.run.history.actions[index] as RaftAction;
    this.seek(this.run.spans[index]?.first ?? 0);
    this.act(inserted);
    this.act(repeated);
  }

  /** Advances until a server or the client has handled one more message, or one has been lost. */
  nextMessage(): void {
    const { course, isRunning } = this.clock;
    if (course && !isRunning) this.moveTo(course.end, false);
    const find = () =>
      this.entries
        .slice(this.cursor)
        .find(({ event }) => event.type === 'net.deliver' || event.type === 'net.drop');
    const arrival = this.clock.lengthenUntil(find);
    if (!arrival) {
      this.clock.hold(['No server is sending messages.']);
      return;
    }
    const later = this.entries
      .slice(arrival.index + 1)
      .find(
        ({ timeTicks, event }) => timeTicks > arrival.timeTicks || event.type === 'net.deliver',
      );
    const end = later?.index ?? this.length;
    const ticksPerMs = Math.max(arrival.timeTicks - this.nowTicks, 1) / ARRIVAL_MS;
    this.clock.start({ ticksPerMs, end, caption: arrivalText(this, arrival, end) });
  }
}
