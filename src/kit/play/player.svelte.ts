// The player of a figure. It keeps the tree of the figure's histories, and changes the run that it
// plays (run-player.svelte.ts) for a press, a share link, a cue or an edit of the engine.
//
// On an `EditedEngine`, a run arrives asynchronously. The commands that follow a change of history
// are queued until it has arrived, so callers need not know which engine is in use.

import { shareLink } from '../engine.ts';
import { type Caption, type CaptionSource, captionOf } from '../text/caption.ts';
import {
  addBranch,
  type Branches,
  cueBranch,
  currentBranch,
  rootBranch,
  switchTo,
  withActions,
} from './branches.ts';
import {
  type History,
  isCut,
  isPrepared,
  isSame,
  isScript,
  prepare,
  type Run,
  run,
  scriptOf,
} from './history.ts';
import type { Refusal } from './link.ts';
import type { Moment } from './moment.ts';
import type { Mark } from './playback.svelte.ts';
import { type PressResult, press } from './press.ts';
import { settingsText } from './repeats.ts';
import { type EditedEngine, RunPlayer, type Subject } from './run-player.svelte.ts';
import type { AnyAction, AnyEvent, Scenario } from './scenario.ts';
import type { Step } from './steps.ts';

export interface Place<A extends AnyAction> {
  readonly branches: Branches<A>;
  readonly cursor: number;
}

/** The origin of a history. It stays the same while a clock lengthens the history. */
export interface Lineage {
  /** The lineage that a press has extended or forked, and the cursor position of that press. */
  readonly parent?: Lineage;
  readonly pressedAt?: number;
  /** True if the run has the script's events up to the position at which the figure opens. */
  readonly hasPrompt: boolean;
  /** The settings with which `actInstead` began this history or an ancestor. */
  readonly settings: string;
}

/** Not a field, because the constructor of the superclass already needs it. */
const lineages = new WeakMap<History<AnyAction>, Lineage>();

/** The cue that was shown last. */
interface Cued<A extends AnyAction> {
  readonly history: History<A>;
  /** The branch that the cues have set aside. */
  readonly asideId: number;
  readonly isPressed: boolean;
  readonly moment: Moment<A>;
}

export class Player<W, A extends AnyAction, S, E extends AnyEvent> extends RunPlayer<W, A, S, E> {
  /** The text of the button whose handler is running. It is the caption of a brief step. */
  pressLabel: string | undefined;
  /** Set in a lab, whose branches are the reader's work, so that a link does not replace them. */
  keepsBranches = false;
  #branches: Branches<A> = $state.raw() as Branches<A>;
  #refusal: Refusal | undefined = $state.raw();
  /** Identifies the press or link that is waiting for `Scenario.preload`. */
  #pending: symbol | undefined = $state.raw();
  /** Replaces the caption, as does the progress or failure of that wait. */
  #notice: Caption | undefined = $state.raw();
  /** The position to which the player returns when it leaves the edited engine. */
  #unedited: (Place<A> & { readonly run: Run<A, E> }) | undefined;
  /** The commands that are waiting for a run of the edited engine. */
  #queued: (() => void)[] | undefined = $state.raw();
  #cued: Cued<A> | undefined = $state.raw();
  #linked: History<A> | undefined;
  /** The history that `expectInstead` has named. */
  #expected: History<A> | undefined;

  constructor(scenario: Scenario<W, A, S, E>) {
    super(scenario);
    this.#branches = rootBranch(this.run.history, 'script', this.cursor);
  }

  /** Also runs the suggested press of a slow scenario in advance, so that it responds at once. */
  override mount(figure: HTMLElement): () => void {
    if (isPrepared(this.scenario) && !this.scenario.preload) {
      const history = this.#expected ?? this.#suggestedHistory;
      if (history) void prepare(this.scenario, history);
    }
    return super.mount(figure);
  }

  // Displayed state.

  override get caption(): Caption {
    return this.#notice ?? super.caption;
  }
  /** True if Play runs an endless clock, even at the prompt. */
  get isEndless(): boolean {
    return false;
  }
  /** True in the time that a clock has added, which belongs to no press. */
  get isIdling(): boolean {
    return this.isEndless;
  }
  get isPreloading(): boolean {
    return this.#pending !== undefined || this.#queued !== undefined;
  }
  /** True while the run on display is that of a cue, which the reader has not extended. */
  get isCued(): boolean {
    return this.#cued?.history === this.run.history;
  }
  /** The cue on display, if a prediction that the reader has not answered asks what follows it. */
  get premise(): Moment<A> | undefined {
    return this.isCued && this.#cued?.moment.isPremise?.() ? this.#cued.moment : undefined;
  }
  /** A failure's mark ahead of the cursor would answer a prediction. */
  override get marks(): readonly Mark[] {
    return this.premise ? super.marks.filter(({ cursor }) => cursor <= this.cursor) : super.marks;
  }
  get lineage(): Lineage {
    const { history } = this.run;
    const hasPrompt = !lineages.has(history) && isScript(this.scenario, history);
    if (!lineages.has(history)) lineages.set(history, { hasPrompt, settings: '' });
    return lineages.get(history) as Lineage;
  }
  get hasPrompt(): boolean {
    return !this.edited && this.lineage.hasPrompt;
  }
  /** The history that a link has last supplied, unless the figure already had it as a branch. */
  get linked(): History<A> | undefined {
    return this.#linked;
  }
  /** True while the figure shows a cue because of scrolling, and the reader has not moved it. */
  get isFollowing(): boolean {
    return (
      this.isCued && !this.#cued?.isPressed && this.cursor === currentBranch(this.#branches).cursor
    );
  }
  /** True if a cue or a link has set aside a run that the reader made. */
  get hasRunAside(): boolean {
    const aside = this.#branches.list.find(({ id }) => id === this.#asideId);
    return !!aside && !isScript(this.scenario, aside.history);
  }
  override get step(): Step | undefined {
    return this.#notice ? undefined : super.step;
  }
  get branches(): Branches<A> {
    return this.#branches;
  }
  /** The reason that the share link in the URL was rejected. */
  get refusal(): Refusal | undefined {
    return this.#refusal;
  }

  /** Shows a sentence instead of the caption, until the reader moves. */
  notify(sentence: CaptionSource): void {
    if (this.playing) this.seek(this.length);
    this.#notice = captionOf(sentence);
  }

  // Navigation.

  override seek(cursor: number, tween = false): void {
    if (!this.#queued?.push(() => this.seek(cursor, tween))) super.seek(cursor, tween);
  }
  override play(): void {
    if (!this.#queued?.push(() => this.play())) super.play();
  }

  // Actions and branches.

  /**
   * Applies `action` and plays its steps. press.ts decides where the action is inserted, before any
   * wait for `Scenario.preload`. The promise, if there is one, resolves when that wait has ended.
   */
  act(action: A): Promise<void> | void {
    if (this.#queued?.push(() => this.act(action))) return;
    const { at, branches } = this.#press(action);
    if (!branches) {
      if (!this.playing) this.seek(at, true);
      return;
    }
    const { history } = currentBranch(branches);
    const label = this.pressLabel ?? this.scenario.label(action);
    const isUrgent = isCut(action) || this.scenario.atOnce?.(action);
    const finishesAction = this.isAtPrompt && at > this.cursor && !isUrgent;
    return this.afterPreload(history.actions, () => {
      const { lineage: parent } = this;
      const hasPrompt = parent.hasPrompt && at >= this.openedAt;
      lineages.set(history, { parent, pressedAt: at, hasPrompt, settings: parent.settings });
      this.#showBranch(branches, this.cursor);
      this.#playPress(label, finishesAction);
    });
  }
  /**
   * Calls `proceed` when the scenario can apply these actions without blocking, which for most
   * scenarios is immediately. Another press or a change of branch cancels the wait.
   */
  afterPreload(actions: readonly A[], proceed: () => void): Promise<void> | void {
    if (!this.scenario.preload || this.edited) return proceed();
    const pending = Symbol();
    this.#pending = pending;
    const finish = (error?: Error): void => {
      if (this.#pending !== pending) return;
      this.#pending = undefined;
      this.#notice = error && [error.message];
      if (!error) proceed();
    };
    const preloaded = this.scenario.preload(actions, (progress) => {
      if (this.#pending === pending) this.#notice = [progress];
    });
    return preloaded ? preloaded.then(() => finish(), finish) : finish();
  }
  /** Replaces the run with these actions and plays the last one, as after a change of settings. */
  actInstead(actions: readonly A[]): void {
    const last = actions.at(-1);
    const label = last ? this.scenario.label(last) : '';
    const history = { ...scriptOf(this.scenario), actions };
    lineages.set(history, { hasPrompt: false, settings: settingsText(actions) });
    this.replace(history, label);
    this.#playPress(this.pressLabel ?? label, false);
  }
  /** Declares, before the figure mounts, that its suggested press calls `actInstead(actions)`. */
  expectInstead(actions: readonly A[]): void {
    this.#expected = { ...scriptOf(this.scenario), actions };
  }
  switchTo(id: number): void {
    this.pause();
    const branches = switchTo(this.#branches, id, this.cursor);
    this.#showBranch(branches, currentBranch(branches).cursor);
  }
  /** Discards all branches, and returns to the script at the initial position. */
  reset(): void {
    this.useOriginal();
    this.beginAttempt();
    this.#refusal = undefined;
    this.replace(scriptOf(this.scenario), 'script');
    this.showPoster();
  }
  /** Replaces all branches with one history, from a share link or an exercise. */
  replace(history: History<A>, name: string, cursor = 0): void {
    this.pause();
    this.#showBranch(rootBranch(history, name), cursor);
  }
  /** Returns the URL fragment for this history and position. @throws if no link can replay it */
  share(figure: string): string {
    if (this.edited) throw new Error('A link cannot carry an edit. Restore the original to share.');
    // Synchronous, because Safari denies clipboard access if a fetch follows the click.
    const { step, progress, ticks = 0 } = this.finePosition;
    return [
      shareLink(figure, { ...currentBranch(this.#branches).history, cursor: this.cursor }),
      step ? `.${step.action + 1}.${step.index}` : '',
      progress === undefined ? '' : `.p${Math.min(Math.round(progress * 1000), 999)}`,
      ticks >= 1 ? `.t${Math.floor(ticks)}` : '',
    ].join('');
  }
  /** Opens a share link. An invalid link sets `refusal` and changes nothing else. */
  async open(fragment: string): Promise<void> {
    const { decodeLink } = await import('./link.ts');
    const opened = decodeLink(fragment, this.scenario);
    this.#refusal = opened.ok ? undefined : opened.refusal;
    if (!opened.ok) return;
    this.useOriginal();
    const { history, cursor } = opened.shared;
    await this.afterPreload(history.actions, () => {
      this.visit(history, cursor);
      this.refine(opened.shared);
    });
  }
  /** Switches to the branch with this history, or else adds it. See `keepsBranches`. */
  visit(history: History<A>, cursor: number): void {
    this.useOriginal();
    const known = this.#branches.list.find((branch) => isSame(branch.history, history));
    if (known) this.#showBranch(switchTo(this.#branches, known.id, this.cursor), cursor);
    else if (this.keepsBranches) {
      const asideId = this.#asideId ?? this.#branches.currentId;
      this.#showBranch(addBranch(this.#branches, history, 'linked', this.cursor, asideId), cursor);
    } else if (isScript(this.scenario, history)) this.replace(history, 'script', cursor);
    else {
      this.#linked = history;
      this.replace(history, 'linked', cursor);
    }
  }
  /** Seeks to a position in the initial run. */
  show(cursor: number): void {
    this.visit(scriptOf(this.scenario), cursor);
  }
  /** The branches and the cursor, for `restore`. */
  get place(): Place<A> {
    return this.#unedited ?? { branches: this.#branches, cursor: this.cursor };
  }
  restore({ branches, cursor }: Place<A>): void {
    this.useOriginal();
    this.#showBranch(branches, cursor);
  }
  /** Runs a history in time slices, so that showing it later does not block the page. */
  prepare(history: History<A>): Promise<void> {
    return prepare(this.scenario, history);
  }
  /** Shows a cue's moment on the original engine, or plays its steps. Other branches remain. */
  showCue(moment: Moment<A>, isPressed: boolean): Promise<void> | void {
    this.useOriginal();
    return this.afterPreload(moment.history.actions, () => {
      const history = { ...moment.history };
      const saved = switchTo(this.#branches, this.#branches.currentId, this.cursor);
      const asideId = this.isCued ? (this.#cued?.asideId as number) : saved.currentId;
      const branches = cueBranch(saved, history, this.#cued?.history, this.scenario);
      this.#cued = { history, asideId, isPressed, moment };
      this.#showBranch(switchTo(branches, branches.currentId, moment.cursor), moment.cursor);
      if (isPressed && moment.steps[0]) this.playSteps(moment.steps[0], moment.steps.length);
      else this.narrate(this.endOf(moment));
    });
  }
  /** Returns to the run that the cues or a link have set aside. */
  leaveCue(): void {
    if (this.#asideId !== undefined) this.switchTo(this.#asideId);
  }
  /** Switches to an edited engine, and plays one of its runs. */
  useEdited(engine: EditedEngine<W, A, S, E>, first: Run<A, E>): void {
    this.#unedited ??= { ...this.place, run: this.run };
    this.#showBranch(rootBranch(first.history, 'edited'), 0, first);
    this.edited = engine;
    this.playAction(engine.startOf(first));
  }
  /** Returns to the engine as written, at the position that the reader had before any edit. */
  useOriginal(): void {
    if (!this.#unedited) return;
    const { branches, cursor, run: earlier } = this.#unedited;
    this.#showBranch(branches, cursor, earlier);
    this.edited = undefined;
    this.#unedited = undefined;
  }
  /** Replaces the branch's actions with others that produce the same events up to the cursor. */
  amend(actions: readonly A[]): void {
    this.#branches = withActions(this.#branches, actions, this.cursor);
    const { history } = currentBranch(this.#branches);
    lineages.set(history, this.lineage);
    this.swapRun(run(this.scenario, history, this.run));
  }

  protected get settings(): string | undefined {
    return this.edited || this.isCued ? undefined : this.lineage.settings;
  }

  protected override narrate(subject: Subject): void {
    super.narrate(subject);
    if (!this.#pending) this.#notice = undefined;
  }

  get #asideId(): number | undefined {
    return (this.isCued ? this.#cued : currentBranch(this.#branches))?.asideId;
  }

  get #suggestedHistory(): History<A> | undefined {
    const available = this.buttons.filter(({ unavailable }) => unavailable === undefined);
    const suggested = available.find(({ isSuggested }) => isSuggested) ?? available[0];
    const branches = suggested && this.#press(suggested.action).branches;
    return branches && currentBranch(branches).history;
  }

  #press(action: A): PressResult<A> {
    const position = {
      cursor: this.cursor,
      taken: this.taken,
      isPlaying: this.playing,
      stateAt: (cursor: number) => this.stateAt(cursor),
    };
    return press(this.rules, this.#branches, this.run, position, action);
  }

  /** @param known the run of the current branch, if the caller has it */
  #showBranch(branches: Branches<A>, cursor: number, known?: Run<A, E>): void {
    const { history } = currentBranch(branches);
    const shown = known ?? (history === this.run.history ? this.run : undefined);
    this.#pending = undefined;
    this.#queued = undefined;
    this.pause();
    if (!shown && this.edited) {
      void this.#showWhenRun(branches, cursor, this.edited.run(history));
      return;
    }
    this.showRun(shown ?? run(this.scenario, history, this.run), cursor);
    this.#branches = branches;
  }

  /** Queues commands until the run arrives. Another change of branch cancels the wait. */
  async #showWhenRun(
    branches: Branches<A>,
    cursor: number,
    coming: Promise<Run<A, E>>,
  ): Promise<void> {
    const queued: (() => void)[] = [];
    this.#queued = queued;
    const arrived = await coming;
    if (this.#queued !== queued) return;
    this.#showBranch(branches, cursor, arrived);
    for (const command of queued) command();
  }

  #playPress(label: string, finishesAction: boolean): void {
    const play = (): void => this.playPress(label, finishesAction);
    if (!this.#queued?.push(play)) play();
  }
}

/** A player of any scenario, for components that need only the cursor, events and captions. */
// biome-ignore lint/suspicious/noExplicitAny: a player is invariant in its world
export type AnyPlayer = Player<any, any, any, any>;

/** The player of a scenario: `PlayerOf<typeof disk>`. */
export type PlayerOf<T> =
  T extends Scenario<infer W, infer A, infer S, infer E> ? Player<W, A, S, E> : never;
