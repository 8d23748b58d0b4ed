// Plays one finite run. It holds the cursor and the step being narrated.
//
//     entries --fold at cursor--> state --> stage, tabs
//        \----narrate----------> steps --> caption, highlights
//
// `cursor` counts events: at 0 nothing has happened, and at n the n-th event is current. All other
// state is derived, so a seek is one assignment. During playback, and while the player rests inside
// a step, the caption is that step's phrase. At the end of a step, it is the sentence, and anywhere
// else it describes the current event.

import { Fold, type Recorded } from '../engine.ts';
import { markOf } from '../events/marks.ts';
import { type Caption, captionOf, captionText, GLANCE_MS } from '../text/caption.ts';
import { type ActionSpan, type History, isScript, type Run, run, scriptOf } from './history.ts';
import type { FinePosition } from './link.ts';
import { type Moment, poseOf } from './moment.ts';
import { type Manner, Motion } from './motion.ts';
import { Narration } from './narration.ts';
import { type Mark, Playback } from './playback.svelte.ts';
import { whyEnded } from './press.ts';
import { type Brief, Repeats } from './repeats.ts';
import type { ActionButton, AnyAction, AnyEvent, Scenario } from './scenario.ts';
import { type HashMemory, stateHash } from './state-hash.ts';
import type { Step, StepId } from './steps.ts';

const TWEEN_MS = 200;
const RECENT_STATES_MAX = 16;
/** The Step button answers promptly. Its events have played before the sentence has been read. */
const MANUAL_STEP: Manner = { motionMs: 800 };

/** A continuous step that is partway. A drawing that ignores it draws `state`. */
export interface Between<S> {
  readonly step: Step;
  readonly before: S;
  readonly after: S;
  /** Linear, from 0 up to but not including 1. */
  readonly progress: number;
}

/** Moves the cursor in place of the steps, as an endless clock does (src/systems/raft/). */
export interface Driver {
  tick(elapsedMs: number): void;
  /** Called when the player pauses. */
  stop(): void;
}

/** A caption that replaces the usual one until the reader moves. */
interface Remark {
  readonly caption: Caption;
  readonly step?: Step | undefined;
}

/** An engine that the reader has edited (src/tools/code/panel/). */
export interface EditedEngine<W, A extends AnyAction, S, E extends AnyEvent> {
  /** A copy of the scenario that tolerates any events. */
  readonly scenario: Scenario<W, A, S, E>;
  /** Never rejects. */
  run(history: History<A>): Promise<Run<A, E>>;
  narrate(run: Run<A, E>, stateAt: (cursor: number) => S): Narration<W, A, S, E>;
  marksOf(run: Run<A, E>): readonly Mark[];
  /** Returns the index of the action at which a replay of the run starts. */
  startOf(run: Run<A, E>): number;
  /** Returns the ID of the tab that shows the run's failure, if it has one. */
  tabOf(run: Run<A, E>): string | undefined;
}

/** The caption's subject. `cursor` selects the step that ends there, or else the event. */
export type Subject = Step | 'event' | 'cursor';

export abstract class RunPlayer<W, A extends AnyAction, S, E extends AnyEvent> extends Playback {
  readonly scenario: Scenario<W, A, S, E>;
  /** Set if a press plays the steps that the reader has already seen in brief (repeats.ts). */
  shortensRepeats = false;
  protected edited: EditedEngine<W, A, S, E> | undefined = $state.raw();
  /** Cursor position at which the last press took effect, or 0 once the reader has moved. */
  protected taken = 0;
  readonly #hashes: HashMemory = new WeakMap();
  #run: Run<A, E> = $state.raw() as Run<A, E>;
  #cursor = $state(0);
  #t = $state(1);
  /** The position in virtual time if it is between two events, and otherwise 0. */
  #clockTicks = $state(0);
  #narrated: Subject = $state.raw('cursor');
  #motion: Motion<A> | undefined = $state.raw();
  #driver: Driver | undefined = $state.raw();
  #partway: Pick<Between<S>, 'step' | 'progress'> | undefined = $state.raw();
  #remark: Remark | undefined = $state.raw();
  #previous: S = $state.raw() as S;
  /** Set once a link or a cue has led into the setup of this run. */
  #showsSetup = $state(false);
  /** The latest fold, and the list of entries that it reads. */
  #folded: { entries: Recorded<E>[]; rules: object; fold: Fold<S, Recorded<E>> } | undefined;

  readonly #rules = $derived.by(() => this.edited?.scenario ?? this.scenario);
  readonly #fold = $derived.by(() => this.#foldOf(this.#run.entries, this.#rules));
  /** A drawing asks for the same states on every frame, and must get the same objects. */
  readonly #recentStates = $derived.by(() => this.#fold && new Map<number, S>());
  readonly #state = $derived.by(() => this.#fold.at(this.#cursor));
  readonly #narration = $derived.by(() => {
    const fold = this.#fold;
    const stateAt = (cursor: number): S => fold.at(cursor);
    return (
      this.edited?.narrate(this.#run, stateAt) ?? new Narration(this.scenario, this.#run, stateAt)
    );
  });
  /** The controls depend on this, because `#partway` itself changes on every frame. */
  readonly #isPartway = $derived.by(() => this.#partway !== undefined);
  readonly #isAtPrompt = $derived.by(
    () => this.#narrated === 'cursor' && this.#cursor === this.openedAt && this.hasPrompt,
  );
  readonly #isPrompting = $derived.by(() => this.scenario.prompt !== undefined && this.#isAtPrompt);
  readonly #step = $derived.by(() => {
    const narrated = this.#narrated;
    if (typeof narrated === 'object') return narrated;
    if (narrated === 'event' || this.#isPrompting || this.#cursor === 0) return undefined;
    return this.#narration.endingAt(this.#cursor);
  });
  /** The step that has begun but not ended, while nothing moves. */
  readonly #restingIn = $derived.by(() => {
    if (this.isMoving || this.#isAtPrompt || this.#narrated === 'event') return undefined;
    if (!this.#step) return this.#narration.around(this.#cursor);
    return this.#step === this.nextStep || this.#isBetweenEvents ? this.nextStep : undefined;
  });
  readonly #restingPhrase = $derived.by(() => {
    const phrase = this.#restingIn && this.#narration.playedFrom(this.#restingIn).phrase;
    return phrase ? captionOf(phrase) : undefined;
  });
  readonly #caption = $derived.by(
    () =>
      this.#motion?.cover ??
      this.#motion?.step.caption ??
      this.#remark?.caption ??
      this.#restingPhrase ??
      (this.#isPrompting ? this.#prompt : this.#step?.caption) ??
      (this.#isBeforeActions ? this.#opening : this.captionAt(this.#cursor)),
  );
  readonly #ended = $derived.by(() => whyEnded(this.#rules, this.#run, this.#cursor, this.#state));
  readonly #buttons = $derived.by(() => {
    const buttons = this.#rules.buttons(this.#state);
    const unavailable = this.#ended;
    return unavailable ? buttons.map((button) => ({ unavailable, ...button })) : buttons;
  });
  readonly #marks = $derived.by(() => [
    ...(this.edited?.marksOf(this.#run) ?? []),
    ...marksOf(this.#run),
  ]);

  /** The initial cursor position. */
  readonly openedAt: number;
  readonly #repeats = new Repeats();
  /** The familiar steps of the press that is playing. */
  #brief: Brief | undefined;
  #firstStep: Step | undefined;
  #tweenMs = 0;
  /** The number of steps that playback may still begin. A cue limits it. */
  #stepsLeft = Infinity;
  /** Set if the step in motion continues from one of its details. */
  #followsDetail = false;

  constructor(scenario: Scenario<W, A, S, E>) {
    super();
    this.scenario = scenario;
    const pose = poseOf(scenario.id);
    this.#run = (pose?.run as Run<A, E> | undefined) ?? run(scenario, scriptOf(scenario));
    this.#cursor = pose?.cursor ?? this.posterCursor;
    this.openedAt = pose ? -1 : this.#cursor;
    this.#previous = this.#state;
    if (pose) this.#narrated = this.endOf(pose);
  }

  // Displayed state.

  /** Number of events applied. Equals `length` at the end. */
  get cursor(): number {
    return this.#cursor;
  }
  /** The position after the setup, at which Back and the slider stop. */
  override get start(): number {
    return this.#showsSetup ? 0 : this.#setupEnd;
  }
  get length(): number {
    return this.#run.entries.length;
  }
  get run(): Run<A, E> {
    return this.#run;
  }
  get entries(): readonly Recorded<E>[] {
    return this.#run.entries;
  }
  /** The actions that a press would follow: all during playback, and otherwise those that have begun. */
  get begun(): readonly ActionSpan[] {
    return this.#run.spans.filter(({ first }) => this.playing || first < this.#cursor);
  }
  /** The state after those actions. */
  get stateAfterBegun(): S {
    return this.stateAt(this.begun.at(-1)?.end ?? this.#cursor);
  }
  /** The current event, or undefined before the first. */
  get entry(): Recorded<E> | undefined {
    return this.#run.entries[this.#cursor - 1];
  }
  get state(): S {
    return this.#state;
  }
  /** The previously displayed state, for interpolation. */
  get previous(): S {
    return this.#previous;
  }
  /** Eased progress from `previous` (0) to `state` (1). Always 1 with reduced motion. */
  get t(): number {
    return this.#t;
  }
  /** Undefined at the end of a step, and therefore in a still and in playback with reduced motion. */
  get between(): Between<S> | undefined {
    if (!this.#partway) return undefined;
    const { step, progress } = this.#partway;
    const before = this.stateAt(this.#narration.startOf(step));
    return { step, before, after: this.stateAt(step.end), progress };
  }
  /** Defined while objects travel to their places in `state`: in a leg, or after a single event. */
  get leg(): Pick<Between<S>, 'before' | 'progress'> | undefined {
    if (this.#narrated === 'event' && this.#t < 1)
      return { before: this.#previous, progress: this.#t };
    const { step, progress = 0 } = this.#partway ?? {};
    const position = progress * (step?.legs?.length ?? 0);
    const nth = Math.floor(position);
    if (step?.legs?.[nth] !== this.#cursor) return undefined;
    const first = step.legs[nth - 1] ?? step.from ?? this.#narration.startOf(step);
    return { before: this.stateAt(first), progress: position - nth };
  }
  /** Returns the state at any cursor position, for drawings that show several states. */
  stateAt(cursor: number): S {
    const recent = this.#recentStates;
    if (recent.has(cursor)) return recent.get(cursor) as S;
    if (recent.size === RECENT_STATES_MAX) recent.clear();
    return recent.set(cursor, this.#fold.at(cursor)).get(cursor) as S;
  }
  get caption(): Caption {
    return this.#caption;
  }
  /** True while a step plays, as opposed to a jump. */
  get isMoving(): boolean {
    return this.#motion !== undefined || this.#driver !== undefined;
  }
  /** True at the position at which the figure opens, even if the scenario has no `prompt`. */
  get isAtPrompt(): boolean {
    return this.#isAtPrompt && !this.isMoving;
  }
  /** True while the caption asks for the first press. */
  get isPrompting(): boolean {
    return this.#isPrompting;
  }
  /** True while the run on display comes from an edited engine. */
  get isEdited(): boolean {
    return this.edited !== undefined;
  }
  /** The ID of the tab that shows the failure of an edited engine's run. */
  get failureTab(): string | undefined {
    return this.edited?.tabOf(this.#run);
  }
  /** The step that the caption belongs to, if any. */
  get step(): Step | undefined {
    return this.#remark ? this.#remark.step : this.#step;
  }
  /** The step that is playing, or that the cursor has reached or is inside. */
  get currentStep(): Step | undefined {
    const isOutside = this.#isAtPrompt || this.#cursor <= this.start;
    const inside = this.#motion?.step ?? this.#restingIn;
    const step = inside ?? (this.#isAtPrompt ? undefined : this.#step);
    return step ?? (isOutside ? undefined : this.nextStep);
  }
  /** The step, or the detail, with which the latest playback of this run began. */
  get firstStep(): Step | undefined {
    return this.#firstStep;
  }
  /** The step at which Back stops, unless the start comes first. */
  get previousStep(): Step | undefined {
    // The prompt covers the sentence of the step that ends there.
    const covered = this.#isPrompting && this.#narration.endingAt(this.#cursor);
    const isDistinct = covered && captionText(covered.caption) !== captionText(this.#prompt);
    if (isDistinct && covered.end > this.start) return covered;
    const position = this.#position;
    const isStep = typeof position === 'object';
    const isInside = this.nextStep === position;
    const isPast = isStep && !isInside && (this.#cursor > position.end || this.#isBetweenEvents);
    let step = isPast ? position : this.#narration.before(position);
    // Playback passes over details, so those of an unfinished step may still lie ahead.
    if (isStep && isInside && !position.isDetail)
      while (step?.isDetail && (this.#isPartway || step.end >= this.#cursor))
        step = this.#narration.before(step);
    return step && step.end >= this.start ? step : undefined;
  }
  /** True if the run passes through the position at which the figure opens. */
  abstract get hasPrompt(): boolean;
  /** The step that follows the current position, if any. */
  get nextStep(): Step | undefined {
    const position = this.#position;
    const isUnfinished =
      typeof position === 'object' && (this.#cursor < position.end || this.#isPartway);
    return isUnfinished ? position : this.#narration.after(position);
  }
  /** True if Step has nothing more to show, so that Play replays. */
  get isAtEnd(): boolean {
    return this.nextStep === undefined;
  }
  stepsOf(action: number): readonly Step[] {
    return this.#narration.stepsOf(action);
  }
  /** Returns the steps that playback would show from the current position to the end of the run. */
  stepsAhead(): Step[] {
    return this.#stepsFrom(this.#motion?.step ?? this.nextStep);
  }
  sentencesAhead(): string[] {
    return this.stepsAhead().map(({ caption }) => captionText(caption));
  }
  /** Returns the caption of the event at a cursor position. */
  captionAt(cursor: number): Caption {
    return this.#narration.captionAt(cursor);
  }
  get buttons(): readonly ActionButton<A>[] {
    return this.#buttons;
  }
  /**
   * The reason that no action is possible at this position, if any. Earlier positions may allow
   * one.
   */
  get ended(): string | undefined {
    return this.#ended;
  }
  get marks(): readonly Mark[] {
    return this.#marks;
  }
  /** Virtual time of the current event, or slightly later during playback. */
  get nowTicks(): number {
    return Math.max(this.#clockTicks, this.#eventTicks);
  }
  get posterCursor(): number {
    const { poster } = this.scenario;
    return poster ? clamp(poster(this.#run.entries), this.length) : this.length;
  }
  /** Hash of all events in the run. */
  get hash(): string {
    return this.#run.hash;
  }
  stateHash(): string {
    return stateHash(this.#state, this.#hashes);
  }

  // Navigation.

  /** Pauses and jumps to `cursor`. If `tween` is set, animates the transition. */
  seek(cursor: number, tween = false): void {
    this.pause();
    this.#leaveStep();
    this.moveTo(cursor, tween);
  }
  /** Pauses at the end of a step. */
  showStep(step: Step): void {
    this.seek(step.end, true);
    this.narrate(step);
  }
  /** Pauses inside a continuous step. */
  restInside(step: Step, progress: number): void {
    const first = this.#narration.startOf(step);
    const motion = new Motion(this.scenario, this.#run, step, first, {});
    motion.elapsedMs = progress * motion.motionMs;
    this.seek(motion.dueFrom(first));
    this.narrate(step);
    this.#partway = { step, progress };
    this.#clockTicks = motion.nowTicks;
  }
  /** Plays the next step and pauses. If a step is still in motion, it completes first. */
  forward(): void {
    if (!this.finishStep()) this.playStep(this.nextStep);
  }
  /** Completes the step in motion, and reports whether that has brought its sentence into view. */
  finishStep(): boolean {
    const motion = this.#motion;
    if (!motion) return false;
    const isUnseen = this.playing && (motion.cover !== undefined || motion.step !== this.#narrated);
    this.showStep(motion.step);
    return isUnseen;
  }
  /** Plays one step from the current position, and pauses. */
  playStep(step: Step | undefined): void {
    const followsDetail = this.#step?.isDetail === true && !step?.isDetail;
    this.pause();
    this.taken = 0;
    if (!step) return;
    this.moveTo(Math.max(this.#cursor, this.#run.spans[step.action]?.first ?? 0), false);
    this.#begin(step, MANUAL_STEP);
    this.#followsDetail = followsDetail;
    this.#noteShown(step);
  }
  /** Pauses at the end of the previous step. */
  back(): void {
    const step = this.previousStep;
    if (step) this.showStep(step);
    else this.seek(this.start, true);
  }
  /** Moves by single events, and shows the event's own caption. */
  moveByEvents(count: number): void {
    this.seek(Math.max(this.#cursor + count, this.start), true);
    this.narrate('event');
  }
  override nudge(direction: 1 | -1): void {
    this.moveByEvents(direction);
  }
  /** Plays to the end. At the end, replays the reader's last action, or else the whole script. */
  override play(): void {
    this.taken = 0;
    const step = this.#motion?.step ?? this.nextStep;
    if (step) this.#playFrom(step);
    else if (this.edited) this.playAction(this.edited.startOf(this.#run));
    else if (isScript(this.scenario, this.#run.history)) this.#playScript();
    else this.playAction(this.#run.spans.length - 1);
  }
  override pause(): void {
    const driver = this.#driver;
    const step = this.#motion && this.#step;
    super.pause();
    this.#stepsLeft = Infinity;
    this.#motion = this.#driver = this.#brief = undefined;
    // Without a phrase, the current event's caption replaces a sentence that is not true yet.
    if (step && !step.phrase && !this.#partway && this.#cursor < step.end) this.narrate('cursor');
    driver?.stop();
  }

  // Commands for a driver.

  /** Gives the frames to a driver until the next pause. `playing` is true if it has no end. */
  drive(driver: Driver, isEndless: boolean): void {
    this.#driver = driver;
    if (isEndless) super.play();
    else this.requestFrames();
  }
  /** Shows a position and a time, which may be before the next event. */
  glide(cursor: number, ticks: number): void {
    this.moveTo(cursor, false);
    this.#clockTicks = ticks;
  }
  /** Replaces the caption until the reader moves. */
  remark(caption: Caption, step?: Step): void {
    this.#remark = { caption, step };
  }

  // Commands for the player that changes the run.

  /** The scenario that projects the run and offers its buttons. */
  protected get rules(): Scenario<W, A, S, E> {
    return this.#rules;
  }

  /** The settings under which the reader has made this run, or undefined if it is not theirs. */
  protected abstract get settings(): string | undefined;

  /** Shows a position in another run, without a transition. */
  protected showRun(shown: Run<A, E>, cursor: number): void {
    this.#leaveStep();
    this.#firstStep = undefined;
    this.#previous = this.#state;
    this.#run = shown;
    this.#cursor = clamp(cursor, this.length);
    this.#showsSetup = this.#cursor < this.#setupEnd;
    this.#t = 1;
  }

  /** Replaces the run with one that has the same events up to the cursor. */
  protected swapRun(shown: Run<A, E>): void {
    this.#run = shown;
  }

  /** Returns to the position at which the figure opens. */
  protected showPoster(): void {
    this.moveTo(this.posterCursor, false);
    this.#showsSetup = false;
  }

  protected moveTo(cursor: number, tween: boolean): void {
    const target = clamp(cursor, this.length);
    if (target === this.#cursor) return;
    this.#previous = this.#state;
    this.#cursor = target;
    this.#showsSetup ||= target < this.#setupEnd;
    const moves = tween && !this.isStill;
    this.#t = moves ? 0 : 1;
    this.#tweenMs = 0;
    if (moves) this.requestFrames();
  }

  protected narrate(subject: Subject): void {
    this.#narrated = subject;
    this.#remark = undefined;
  }

  /** The parts of the position that the cursor alone does not determine. */
  protected get finePosition(): FinePosition {
    const { step, cursor } = this;
    const isPrompt = cursor === this.openedAt && isScript(this.scenario, this.#run.history);
    const isNamed = isPrompt || this.#isPartway || step !== this.#narration.endingAt(cursor);
    return {
      step: step && cursor <= step.end && isNamed ? step : undefined,
      progress: this.#partway?.progress,
      ticks: this.nowTicks - this.#eventTicks,
    };
  }

  /** Applies those parts of a link's position that agree with the cursor. */
  protected refine({ step: named, progress, ticks = 0 }: FinePosition): void {
    const step = named && this.stepsOf(named.action)[named.index];
    const first = step ? this.#narration.startOf(step) : Infinity;
    const nextTicks = this.entries[this.#cursor]?.timeTicks ?? Infinity;
    this.#clockTicks = Math.min(this.#eventTicks + ticks, nextTicks);
    if (!step || this.#cursor < first || this.#cursor > step.end) return;
    progress ??= (this.#cursor - first) / (step.end - first);
    this.narrate(step);
    if (step.isContinuous && progress < 1) this.#partway = { step, progress };
  }

  /** Several steps can end at one position, so a moment names its own. Inside one, it means the event. */
  protected endOf({ steps, cursor }: Moment): Subject {
    const last = steps.at(-1);
    const isEvent = cursor !== this.openedAt && this.#narration.around(cursor);
    return (last && this.stepsOf(last.action)[last.index]) ?? (isEvent ? 'event' : 'cursor');
  }

  /** Plays `count` steps, starting with one step of an action. */
  protected playSteps({ action, index }: StepId, count: number): void {
    const step = this.#narration.playedFrom(this.stepsOf(action)[index] as Step);
    this.seek(this.#narration.startOf(step));
    this.#stepsLeft = count;
    this.#playFrom(step);
  }

  /** Plays from the start of an action. */
  protected playAction(action: number): void {
    const step = this.#rewindTo(action);
    if (step) this.#playFrom(step);
  }

  /**
   * Plays the last action as the reader's press, which the next press follows. Its `label` is the
   * caption of familiar steps.
   * @param finishesAction set to play the rest of the action at the cursor first
   */
  protected playPress(label: string, finishesAction: boolean): void {
    const { spans, history } = this.#run;
    const step = finishesAction ? this.nextStep : this.#rewindTo(spans.length - 1);
    this.taken = Math.min((spans.at(-1)?.first ?? this.length) + 1, this.length);
    if (!step) return;
    const caption = [`Playing “${label}”…`];
    const action = history.actions.at(-1);
    const isShortened = this.shortensRepeats && !(action && this.scenario.keepsPace?.(action));
    if (isShortened && this.settings !== undefined)
      this.#brief = this.#repeats.plan(this.settings, history, this.#stepsFrom(step), caption);
    this.#playFrom(step);
  }

  /** Moves to the start of an action, and returns the first step from there. */
  #rewindTo(action: number): Step | undefined {
    this.#leaveStep();
    this.moveTo(this.#run.spans[action]?.first ?? 0, false);
    return this.#narration.firstFrom(action);
  }

  #leaveStep(): void {
    this.taken = this.#clockTicks = 0;
    this.#partway = undefined;
    this.narrate('cursor');
  }

  /** Returns the steps that playback shows from this one to the end of the run. */
  #stepsFrom(first: Step | undefined): Step[] {
    const steps: Step[] = [];
    for (let step = first; step; step = this.#narration.after(step)) steps.push(step);
    return steps.filter(({ isDetail }) => !isDetail);
  }

  #noteShown(step: Step): void {
    if (this.settings !== undefined) this.#repeats.note(this.settings, this.#run.history, step);
  }

  /** A run that continues the previous one (history.ts) also continues its fold. */
  #foldOf(all: readonly Recorded<E>[], rules: Scenario<W, A, S, E>): Fold<S, Recorded<E>> {
    const known = this.#folded;
    if (known?.rules === rules && known.entries.at(-1) === all[known.entries.length - 1]) {
      for (const entry of all.slice(known.entries.length)) known.entries.push(entry);
      return known.fold;
    }
    const entries = [...all];
    this.#folded = { entries, rules, fold: new Fold(rules.initial, rules.project, entries) };
    return this.#folded.fold;
  }

  get #eventTicks(): number {
    return this.entry?.timeTicks ?? 0;
  }

  get #isBetweenEvents(): boolean {
    return this.#clockTicks > this.#eventTicks;
  }

  get #position(): Step | number {
    return this.#step ?? this.#cursor;
  }

  /**
   * The setup includes the creation of the world. A figure that opens before its first action, or on
   * its first event, needs no `setupCount`.
   */
  get #setupEnd(): number {
    const { spans, history } = this.#run;
    const openedAt = clamp(this.openedAt, this.length);
    const createdAt = spans[0]?.first ?? this.length;
    if (openedAt <= Math.max(createdAt, 1)) return openedAt;
    const setup = this.scenario.script.slice(0, this.scenario.setupCount ?? 0);
    const hasSetup = setup.every((action, index) => action.do === history.actions[index]?.do);
    return Math.min((hasSetup && spans[setup.length - 1]?.end) || createdAt, openedAt);
  }

  get #isBeforeActions(): boolean {
    const createdAt = this.#run.spans[0]?.first ?? this.length;
    return this.#narrated === 'cursor' && this.#cursor === createdAt;
  }

  /** Any run that has no action yet shows the same picture as a figure that opens there. */
  get #opening(): Caption {
    return this.#cursor === this.openedAt && this.scenario.prompt
      ? this.#prompt
      : this.captionAt(0);
  }

  get #prompt(): Caption {
    const { prompt = '' } = this.scenario;
    return captionOf(typeof prompt === 'function' ? prompt(this.#state) : prompt);
  }

  #playScript(): void {
    const step = this.#narration.after(this.start);
    if (!step) return;
    this.seek(this.start);
    this.#playFrom(step);
  }

  #playFrom(step: Step): void {
    this.#firstStep = step;
    super.play();
    this.#playOn(step);
  }

  #playOn(next: Step): void {
    const step = this.#narration.playedFrom(next);
    const endMs = this.#brief?.steps.get(step);
    this.#stepsLeft--;
    if (endMs) this.#begin(step, { endMs, cover: this.#brief?.label });
    else if (step.phrase) this.#begin(step, { cover: captionOf(step.phrase) });
    else this.#begin(step, { motionMs: GLANCE_MS });
  }

  #begin(step: Step, manner: Manner): void {
    const resumed = this.#partway?.step === step ? this.#partway.progress : 0;
    const from = resumed > 0 ? this.#narration.startOf(step) : this.#cursor;
    const ticks = resumed > 0 ? 0 : this.#clockTicks;
    const fitted = this.isStill ? { ...manner, motionMs: 0 } : manner;
    const motion = new Motion(this.scenario, this.#run, step, from, fitted, ticks);
    motion.elapsedMs = resumed * motion.motionMs;
    this.#motion = motion;
    this.#followsDetail = false;
    this.#clockTicks = motion.nowTicks;
    this.requestFrames();
  }

  protected tick(elapsedMs: number): boolean {
    this.#tweenMs += elapsedMs;
    if (this.#t < 1) this.#t = ease(this.#tweenMs / TWEEN_MS);
    if (this.#motion) this.#advance(this.#motion, elapsedMs * this.speed);
    this.#driver?.tick(elapsedMs * this.speed);
    return this.isMoving || this.#t < 1;
  }

  #advance(motion: Motion<A>, elapsedMs: number): void {
    motion.elapsedMs += elapsedMs;
    const { step, progress } = motion;
    const isBrief = this.#brief?.steps.has(step);
    const isPartway = step.isContinuous && progress < 1 && (step.legs || !this.#followsDetail);
    this.#clockTicks = motion.nowTicks;
    this.#partway = isPartway ? { step, progress: motion.stepProgress } : undefined;
    this.moveTo(motion.dueFrom(this.#cursor), !motion.isInVirtualTime);
    this.narrate(step);
    if (progress < 1) return;
    const next = this.playing && this.#stepsLeft > 0 ? this.#narration.after(step) : undefined;
    if ((next || (motion.cover && !isBrief)) && motion.elapsedMs < motion.endMs) return;
    this.#noteShown(step);
    if (next) this.#playOn(next);
    else this.pause();
    if (!next && isBrief && step.recap) this.remark(captionOf(step.recap), step);
  }
}

/** Marks the first event of each action, and the events that are notable in any figure. */
function marksOf({ entries, spans }: Run<AnyAction, AnyEvent>): Mark[] {
  const starts = new Set(spans.map(({ first }) => first));
  return entries.flatMap(({ event, index }) => {
    const kind = markOf(event) ?? (starts.has(index) ? 'action' : undefined);
    return kind ? [{ kind, cursor: index + 1 }] : [];
  });
}

function clamp(cursor: number, length: number): number {
  return Math.min(Math.max(Math.trunc(cursor), 0), length);
}

function ease(progress: number): number {
  const left = 1 - Math.min(Math.max(progress, 0), 1);
  return 1 - left * left * left;
}
