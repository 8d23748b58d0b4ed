// The player of a challenge. It tells the reader's own moves from a run that was given, by a share
// link or as the solution, and plays a given win as a short replay.

import type { History } from '../../kit/play/history.ts';
import { stepMsOf } from '../../kit/play/pace.ts';
import { Player } from '../../kit/play/player.svelte.ts';
import type { BankEvent } from './bank.ts';
import type { Clock } from './buttons.ts';
import type { Challenge } from './challenges.ts';
import type { Move } from './moves.ts';
import type { BankWorld, Recording } from './recording.ts';
import { challengeScenario, winOf } from './scenario.ts';
import type { BankState, Finding } from './state.ts';
import { withCode } from './step-code.ts';
import { summarizeMove } from './summary.ts';

/** A replay with too many moves for this time plays faster. */
const REPLAY_MS_MAX = 18_000;

export class ChallengePlayer extends Player<BankWorld, Move, BankState, BankEvent> {
  readonly #challenge: Challenge;
  #isOwn = $state(false);
  /** The run that the reader's latest move produced. */
  #ownRun: unknown;
  #rate = 1;

  constructor(challenge: Challenge, recording?: Recording) {
    const scenario = challengeScenario(challenge, recording);
    super({
      ...scenario,
      keepsPace: () => true, // a move interrupts the previous one at the moment of the press
      narrate: (passage) =>
        this.givenWin
          ? withCode(challenge.safeguard, passage, summarizeMove(passage))
          : scenario.narrate(passage),
    });
    this.#challenge = challenge;
  }

  /** The win that is on display. */
  get win(): Finding | undefined {
    return winOf(this.#challenge, this.state);
  }
  /** The win at the end of a run that the reader did not make. */
  get givenWin(): Finding | undefined {
    return this.#isOwn ? undefined : this.#finalWin;
  }
  get clock(): Clock {
    if (this.playing) return 'running';
    const { nextStep, state } = this;
    const isMidMove = nextStep && this.stateAt(nextStep.end).moves.length === state.moves.length;
    return isMidMove && state.moves.length > 0 ? 'paused' : 'stopped';
  }
  /** True if the reader's own latest move wins. */
  get hasEarnedWin(): boolean {
    const { run } = this;
    return run === this.#ownRun && this.#finalWin?.moves.length === run.history.actions.length;
  }

  override act(move: Move): void {
    const before = this.run;
    this.#isOwn = true;
    void super.act(move);
    if (this.run !== before) this.#ownRun = this.run;
  }
  override replace(history: History<Move>, name: string, cursor?: number): void {
    this.#isOwn = false;
    super.replace(history, name, cursor);
  }
  override play(): void {
    super.play();
    // Playback ends as soon as the last sentence appears.
    const timed = this.stepsAhead().filter(({ phrase }, nth, all) => phrase || all[nth + 1]);
    const plannedMs = timed.reduce((sum, step) => sum + stepMsOf(step), 0);
    this.#rate = Math.max(plannedMs / REPLAY_MS_MAX, 1);
  }

  protected override tick(elapsedMs: number): boolean {
    return super.tick(this.#isOwn ? elapsedMs : elapsedMs * this.#rate);
  }

  get #finalWin(): Finding | undefined {
    return winOf(this.#challenge, this.stateAt(this.length));
  }
}
