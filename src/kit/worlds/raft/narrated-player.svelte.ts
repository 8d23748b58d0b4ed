// A player for a chapter's opening drawing, which omits most of the events of a cluster.
//
// 1. The caption describes the situation instead of the latest event, so it lasts long enough to be
//    read during playback.
// 2. Playback slows down while the messages that matter are in flight.
//
// Neither applies while a detailed view is open. See Details.svelte.

import type { Caption } from '../../play/caption.ts';
import { Player } from '../../play/player.svelte.ts';
import type { AnyAction, AnyEvent, Scenario } from '../../play/scenario.ts';

export interface Narration<S, E extends AnyEvent> {
  /** Describes the situation at the cursor. */
  caption(moment: Moment<S, E>): Caption;
  /** Reports whether to play this state in slow motion. */
  isSlow?(state: S): boolean;
}

export type Moment<S, E extends AnyEvent> = Pick<
  Player<unknown, AnyAction, S, E>,
  'state' | 'entries' | 'cursor'
>;

/** At this rate, a 10 ms message is in flight for 0.7 seconds. */
const SLOW_TICKS_PER_MS = 14;

export class NarratedPlayer<W, A extends AnyAction, S, E extends AnyEvent> extends Player<
  W,
  A,
  S,
  E
> {
  override readonly scenario: Scenario<W, A, S, E>;
  /** The number of detailed views on display. */
  detailCount = $state(0);
  readonly #narration: Narration<S, E>;
  readonly #poster: { readonly cursor: number; readonly hash: string };

  constructor(scenario: Scenario<W, A, S, E>, narration: Narration<S, E>) {
    super(scenario);
    const isSlow = () => this.detailCount === 0 && narration.isSlow?.(this.state);
    this.scenario = {
      ...scenario,
      get ticksPerMs() {
        return isSlow() ? SLOW_TICKS_PER_MS : (scenario.ticksPerMs ?? 0);
      },
    };
    this.#narration = narration;
    this.#poster = { cursor: this.cursor, hash: this.run.hash };
  }

  override get caption(): Caption {
    const isPosed = this.cursor === this.#poster.cursor && this.run.hash === this.#poster.hash;
    if (isPosed || this.cursor === 0 || this.detailCount > 0) return super.caption;
    return this.#narration.caption(this);
  }
}
