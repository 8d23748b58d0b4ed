// The story of a figure, which consists of its first suggested presses. It stands between the
// playback controls and the player (docs/decisions/0077-stories.md).
//
//     start ──── prompt ──── press 1 ──── press 2 ──── end
//          script       step step    step step step
//
// 1. At the prompt and at the end of the run, Step makes the next press of the story.
// 2. Any other press leaves the story. Step then makes no press until the reader starts over.
// 3. After the reader has typed in a field, Step makes the press that submits it.
// 4. Step and Back stop at the prompt, from either side.
// 5. Back returns from the first step of a press to where that press was made, even in another run.

import { isScript } from './history.ts';
import type { AnyPlayer, Lineage } from './player.svelte.ts';
import { isSameStep, precedes, type Step } from './steps.ts';

/** Only a figure's elements know the suggested press and what the reader has typed. */
export interface Pressable {
  click(): void;
}

/** The position at which a press was made. */
interface Origin {
  readonly place: AnyPlayer['place'];
  readonly lineage: Lineage;
  readonly step: Step | undefined;
  readonly isPrompt: boolean;
}

/** A press of the story, by the reader or by Step. */
interface Press {
  readonly origin: Origin;
  readonly result: Lineage;
  /** True if the resulting run has the events that led to the origin. */
  readonly continues: boolean;
  /** Undefined if the press showed its result at once. */
  readonly first: Step | undefined;
}

/** A press whose handler has not changed the run yet. */
interface OpenPress {
  readonly origin: Origin;
  /** The presses that have led to the origin. Undefined if this one is not part of the story. */
  readonly earlier: readonly Press[] | undefined;
  readonly isStep: boolean;
}

const PREDICT_FIRST =
  'The next step would answer the prediction in the text. Make your choice first.';

export class Story {
  readonly #player: AnyPlayer;
  readonly #pressCount: number;
  readonly #suggestion: () => Pressable | undefined;
  /** The presses of the latest telling. */
  #told: readonly Press[] = $state.raw([]);
  #open: OpenPress | undefined;
  #restored: object | undefined;
  /** Returns the button that submits what the reader has typed since the last press. */
  #submission: (() => Pressable | undefined) | undefined = $state.raw();

  /**
   * @param pressCount the number of suggested presses after which the story ends
   * @param suggestion returns the suggested button, unless only the reader may press it
   */
  constructor(player: AnyPlayer, pressCount: number, suggestion: () => Pressable | undefined) {
    this.#player = player;
    this.#pressCount = pressCount;
    this.#suggestion = suggestion;
  }

  /** True if the story continues here with a suggested press, provided that there is one. */
  get awaitsPress(): boolean {
    const player = this.#player;
    const count = this.#presses?.length ?? Infinity;
    if (count >= this.#pressCount || player.ended || this.#isBeforePrompt) return false;
    return player.isAtPrompt ? count === 0 : player.isAtEnd;
  }
  /** True if Step has something to show without a suggested press. */
  get canGoForward(): boolean {
    const { isAtEnd, isEndless } = this.#player;
    return !isAtEnd || isEndless || this.#isBeforePrompt || this.#submission !== undefined;
  }
  get canGoBack(): boolean {
    const { cursor, start, step, hasPrompt } = this.#player;
    if (cursor > start || (start === 0 && step) || (hasPrompt && this.isPastPrompt)) return true;
    return this.#presses?.some(({ continues }) => !continues) ?? false;
  }
  get isPastPrompt(): boolean {
    const { currentStep: step, cursor, openedAt } = this.#player;
    return cursor > openedAt || (cursor === openedAt && !!step && this.#followsPrompt(step));
  }
  /** True if Back has restored the run on display, which a press had replaced. */
  get isRestored(): boolean {
    return this.#restored === this.#player.run;
  }
  /** A suggested press may produce the script's own history. */
  get hasActed(): boolean {
    const { scenario, run } = this.#player;
    return !!this.#presses?.length || !isScript(scenario, run.history);
  }

  // Reports from the figure.

  /** Reports a press on a control, before its handler runs. */
  notePress(isSuggested: boolean): void {
    this.#submission = undefined;
    this.#open = isSuggested ? this.#opened(false) : undefined;
  }
  noteInput(submission: (() => Pressable | undefined) | undefined): void {
    this.#submission = submission;
  }
  /** Reports that the player's run may have changed. */
  noteRun(): void {
    const open = this.#open;
    const { lineage: result, firstStep: first, isCued } = this.#player;
    if (isCued) this.#submission = undefined;
    if (!open || result === open.origin.lineage) return;
    this.#open = undefined;
    if (isCued) return;
    const { origin, earlier } = open;
    const press = { origin, result, first, continues: descendsFrom(result, origin) };
    if (earlier) this.#told = [...earlier, press];
    if (open.isStep) this.#showFirstStep();
  }

  // Commands of the playback controls.

  forward(): void {
    const player = this.#player;
    if (player.isPreloading || player.finishStep()) return;
    const submit = this.#submission?.();
    this.#submission = this.#open = undefined;
    if (submit) this.#stepInto(submit);
    else if (this.#wouldAnswer) player.notify(PREDICT_FIRST);
    else if (this.#isBeforePrompt) player.seek(player.openedAt, true);
    else this.#continue();
  }
  back(): void {
    const player = this.#player;
    const { previousStep: previous, hasPrompt } = player;
    const press = this.#pressLeftFor(previous);
    this.#submission = this.#open = undefined;
    if (press) this.#undo(press);
    else if (hasPrompt && this.isPastPrompt && !(previous && this.#followsPrompt(previous)))
      player.seek(player.openedAt, true);
    else player.back();
  }
  /** At the prompt, Play makes the suggested press. */
  toggle(): void {
    const { isAtPrompt, isEndless } = this.#player;
    const button = isAtPrompt && !isEndless && this.awaitsPress && this.#suggestion();
    if (button) button.click();
    else this.#player.toggle();
  }

  /** The presses that have led to the run on display, or undefined if it is not part of the story. */
  get #presses(): readonly Press[] | undefined {
    const { lineage, isCued, isEdited } = this.#player;
    const count = this.#told.findIndex(({ result }) => result === lineage) + 1;
    const isBeginning = isCued || (lineage.hasPrompt && !lineage.parent);
    return !isEdited && (count > 0 || isBeginning) ? this.#told.slice(0, count) : undefined;
  }

  #opened(isStep: boolean): OpenPress {
    const { place, lineage, step, isAtPrompt: isPrompt, isAtEnd, playing } = this.#player;
    const begun = this.#presses?.filter(
      ({ origin, continues }) =>
        isAtEnd || playing || !continues || origin.place.cursor < place.cursor,
    );
    const origin = { place, lineage, step, isPrompt };
    return { origin, earlier: isPrompt ? [] : begun, isStep };
  }

  /** Makes the next press, or repeats the one that the run already has, or else plays a step. */
  #continue(): void {
    const { cursor, step, isAtPrompt } = this.#player;
    const button = this.awaitsPress && this.#suggestion();
    const made = this.#comparablePresses.find(
      ({ continues, origin }) =>
        continues &&
        origin.place.cursor === cursor &&
        (origin.isPrompt ? isAtPrompt : step && isSameStep(origin.step, step)),
    );
    if (button) this.#stepInto(button);
    else if (made?.first) this.#player.playStep(this.#current(made.first));
    else this.#player.forward();
  }

  #stepInto(button: Pressable): void {
    this.#player.pause();
    const open = this.#opened(true);
    button.click();
    this.#open = open;
    this.noteRun();
    this.#showFirstStep();
  }

  /** Turns a press that has just begun to play into a single step. */
  #showFirstStep(): void {
    if (this.#player.playing) this.#player.playStep(this.#player.firstStep);
  }

  /** The presses whose steps belong to the run on display. */
  get #comparablePresses(): readonly Press[] {
    const presses = this.#presses ?? [];
    return presses.slice(
      Math.max(
        presses.findLastIndex(({ continues }) => !continues),
        0,
      ),
    );
  }

  /** Returns the press that going back to `previous`, or else to the start, would leave. */
  #pressLeftFor(previous: Step | undefined): Press | undefined {
    const { currentStep: current } = this.#player;
    return this.#comparablePresses.findLast(({ first, continues }) => {
      const isInside = first && current && !precedes(current, first);
      return previous ? isInside && precedes(previous, first) : isInside || !continues;
    });
  }

  /** Returns to the position before a press. A run that it continued remains on the slider. */
  #undo({ origin: { place, step, isPrompt }, continues }: Press): void {
    if (continues) this.#player.seek(place.cursor, true);
    else {
      this.#player.restore(place);
      this.#restored = this.#player.run;
    }
    if (!isPrompt && step?.end === place.cursor) this.#player.showStep(step);
  }

  /** Each run has its own objects for the same steps. */
  #current({ action, index }: Step): Step | undefined {
    return this.#player.stepsOf(action)[index];
  }

  /** True if Step would pass the end of a cue that is the premise of a prediction on the screen. */
  get #wouldAnswer(): boolean {
    const { premise, nextStep } = this.#player;
    if (!premise?.isAsked?.()) return false;
    const last = premise.steps.at(-1);
    return !nextStep || (last ? precedes(last, nextStep) : nextStep.end > premise.cursor);
  }

  /** True if the next stop of Step is the prompt. */
  get #isBeforePrompt(): boolean {
    const { hasPrompt, isAtPrompt, nextStep } = this.#player;
    if (!hasPrompt || isAtPrompt || this.isPastPrompt) return false;
    return !nextStep || this.#followsPrompt(nextStep);
  }

  /** The first step of an action may have no events, and then ends where the figure opens. */
  #followsPrompt({ action, end }: Step): boolean {
    const { run, openedAt } = this.#player;
    return end > openedAt || (run.spans[action]?.first ?? -1) >= openedAt;
  }
}

/** Reports whether only presses at or after the origin have led from its run to this one. */
function descendsFrom(lineage: Lineage, origin: Origin): boolean {
  const { parent, pressedAt = -1 } = lineage;
  if (lineage === origin.lineage) return true;
  return !!parent && pressedAt >= origin.place.cursor && descendsFrom(parent, origin);
}
