// Keeps a figure's controls from changing while an action is unfinished, whether it is playing,
// paused, or reached by Step, Back or the slider.
//
// 1. Between two actions, and at the prompt, a value is current.
// 2. Inside an action, it is the value from before that action, in either direction.
// 3. If the reader has not been there, as after a link or a cue, it is the value on arrival.

import type { AnyPlayer, Lineage } from '../play/player.svelte.ts';

/** The reason that disables a held button which no longer applies. */
export const UNFINISHED = 'Step or play to the end of this action first.';

/** Returns the index of the action that has begun, and whose last step has not ended. */
function unfinishedAction(player: AnyPlayer): number | undefined {
  const { nextStep: next, step, cursor, run } = player;
  if (player.isAtPrompt || (player.isIdling && !player.isPlayingPress)) return undefined;
  if (player.isMoving) return (player.currentStep ?? next)?.action;
  const first = run.spans[next?.action ?? -1]?.first ?? 0;
  return next && (next.index > 0 || next === step || cursor > first) ? next.action : undefined;
}

export class Steady<T> {
  protected readonly player: AnyPlayer;
  protected readonly read: () => T;
  readonly #isReleased: () => boolean;
  /** The value from before each action, by the history up to that action. */
  readonly #before = new Map<string, T>();
  #last: { readonly value: T; readonly lineage: Lineage } | undefined;

  protected readonly action = $derived.by(() => unfinishedAction(this.player));
  readonly #key = $derived.by(() => {
    const index = this.action ?? this.player.nextStep?.action ?? -1;
    return JSON.stringify(this.player.run.history.actions.slice(0, index + 1));
  });

  readonly value: T = $derived.by(() => {
    const { lineage, isCued, isMoving } = this.player;
    const [key, last, isReleased] = [this.#key, this.#last, this.#isReleased()];
    const isNewRun = lineage !== last?.lineage;
    if (isReleased || (isNewRun && isCued)) this.#before.clear();
    else if (last && isMoving && (isNewRun || !this.#before.has(key)))
      this.#before.set(key, last.value);
    if (this.action === undefined || !this.#before.has(key)) this.#before.set(key, this.read());
    this.#last = { value: this.#before.get(key) as T, lineage };
    return this.#last.value;
  });

  /** @param isReleased true while the reader changes something else that `read` depends on */
  constructor(player: AnyPlayer, read: () => T, isReleased = () => false) {
    this.player = player;
    this.read = read;
    this.#isReleased = isReleased;
  }
}

/** The label of a button that makes each press of a lesson in turn. */
export class LessonButton extends Steady<string> {
  /** The run that its latest press has made. */
  #made: Lineage | undefined = $state.raw();

  /** True if another control has begun an action that outdates the label. */
  get isDisabled(): boolean {
    return this.value !== this.read() && this.#made !== this.player.lineage;
  }

  /** Makes the next press or, while the label names the unfinished one, skips to its end. */
  press({ detail }: Pick<MouseEvent, 'detail'>, next: () => void): void {
    if (detail > 1 && this.player.playing) return; // a double click is one press
    const last = this.player.stepsOf(this.action ?? -1).at(-1);
    if (last && this.value !== this.read()) this.player.showStep(last);
    else next();
    this.#made = this.player.lineage;
  }
}
