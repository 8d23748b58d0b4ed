// The playback state of one figure: the current branch, the cursor, and whether it is playing.
//
//     branches --run--> entries --fold at cursor--> state --> stage, caption, lenses
//
// `cursor` counts events: at 0 nothing has happened, and at n the n-th event is current. All other
// state is derived, so a seek is one assignment. The frame loop runs only while the figure is
// visible and either playing or tweening.

import { Fold, type Recorded, shareLink } from '../../../engine/index.ts';
import { type Branches, currentBranch, rootBranch, switchTo } from './branches.ts';
import type { Caption } from './caption.ts';
import { type History, type Run, run, scriptOf } from './history.ts';
import type { Refusal } from './link.ts';
import { dwellMs, nextSpeed, type Speed } from './pace.ts';
import { press, whyEnded } from './press.ts';
import type { AnyAction, AnyEvent, Mark, Offer, Scenario } from './scenario.ts';
import { type HashMemory, stateHash } from './state-hash.ts';

const TWEEN_MS = 200;
/** Caps the playback time that one late frame can skip. */
const FRAME_MS_MAX = 100;

/** A scrubber mark with its cursor position. */
export interface PlacedMark extends Mark {
  readonly cursor: number;
}

export interface Place<A extends AnyAction> {
  readonly branches: Branches<A>;
  readonly cursor: number;
}

export class Player<W, A extends AnyAction, S, E extends AnyEvent> {
  readonly #hashes: HashMemory = new WeakMap();
  readonly scenario: Scenario<W, A, S, E>;
  #branches: Branches<A> = $state.raw() as Branches<A>;
  #run: Run<A, E> = $state.raw() as Run<A, E>;
  #cursor = $state(0);
  #playing = $state(false);
  #speed: Speed = $state(1);
  #t = $state(1);
  /** The playback position in virtual time, which may be between two events. */
  #clockTicks = $state(0);
  #frameMs = 0;
  #previous: S = $state.raw() as S;
  #refusal: Refusal | undefined = $state.raw();

  readonly #fold = $derived.by(
    () => new Fold(this.scenario.initial, this.scenario.project, this.#run.entries),
  );
  readonly #state = $derived.by(() => this.#fold.at(this.#cursor));
  readonly #caption = $derived.by(() => {
    const { posed } = this.scenario;
    const isPosed =
      posed &&
      this.#cursor === this.#openedAt &&
      isSame(this.#run.history, scriptOf(this.scenario));
    return isPosed ? posed(this.#state) : this.#captionAt(this.#cursor, this.#state);
  });
  readonly #ended = $derived.by(() =>
    whyEnded(this.scenario, this.#run, this.#cursor, this.#state),
  );
  readonly #offers = $derived.by(() => {
    const offers = this.scenario.offers(this.#state);
    const unavailable = this.#ended;
    return unavailable ? offers.map((offer) => ({ unavailable, ...offer })) : offers;
  });
  readonly #marks = $derived.by(() => placeMarks(this.scenario, this.#run.entries));

  /** Cursor position at which playback stops. */
  #playEnd = 0;
  /** Cursor position at which the last press took effect, or 0 once the reader has moved. */
  #taken = 0;
  /** The initial cursor position. */
  readonly #openedAt: number;
  #dwellMs = 0;
  #dueMs = 0;
  #tweenFromMs = 0;
  #frame = 0;
  #visible = true;
  #reducedMotion = false;

  constructor(scenario: Scenario<W, A, S, E>) {
    this.scenario = scenario;
    const history = scriptOf(scenario);
    this.#run = run(scenario, history);
    this.#cursor = this.posterCursor;
    this.#openedAt = this.#cursor;
    this.#previous = this.#state;
    this.#branches = rootBranch(history, 'script', this.#cursor);
  }

  // Displayed state.

  /** Number of events applied. Equals `length` at the end. */
  get cursor(): number {
    return this.#cursor;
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
  /** Returns the state at any cursor position, for drawings that show several states. */
  stateAt(cursor: number): S {
    return this.#fold.at(cursor);
  }
  get caption(): Caption {
    return this.#caption;
  }
  captionAt(cursor: number): Caption {
    return this.#captionAt(cursor, this.#fold.at(cursor));
  }
  get offers(): readonly Offer<A>[] {
    return this.#offers;
  }
  /**
   * The reason that no action is possible at this position, if any. Earlier positions may allow
   * one.
   */
  get ended(): string | undefined {
    return this.#ended;
  }
  get marks(): readonly PlacedMark[] {
    return this.#marks;
  }
  get branches(): Branches<A> {
    return this.#branches;
  }
  /** Virtual time of the current event, or slightly later during playback. */
  get nowTicks(): number {
    const atTicks = this.entry?.timeTicks ?? 0;
    return this.#playing && !this.#reducedMotion ? Math.max(this.#clockTicks, atTicks) : atTicks;
  }
  get playing(): boolean {
    return this.#playing;
  }
  get speed(): Speed {
    return this.#speed;
  }
  /** The reason that the share link in the URL was rejected. */
  get refusal(): Refusal | undefined {
    return this.#refusal;
  }
  get posterCursor(): number {
    const { poster } = this.scenario;
    return poster ? clamp(poster(this.#run.entries), this.length) : this.length;
  }
  stateHash(): string {
    return stateHash(this.#state, this.#hashes);
  }

  // Navigation.

  /** Pauses and jumps to `cursor`. If `tween` is set, animates the transition. */
  seek(cursor: number, tween = false): void {
    this.pause();
    this.#taken = 0;
    this.#moveTo(cursor, tween);
  }
  forward(): void {
    this.seek(this.#cursor + 1, true);
  }
  back(): void {
    this.seek(this.#cursor - 1, true);
  }
  nextMark(): void {
    const mark = this.#marks.find(({ cursor }) => cursor > this.#cursor);
    this.seek(mark ? mark.cursor : this.length, true);
  }
  previousMark(): void {
    const mark = this.#marks.findLast(({ cursor }) => cursor < this.#cursor);
    this.seek(mark ? mark.cursor : 0, true);
  }
  /** Plays to the end. If already at the end, restarts from the beginning. */
  play(): void {
    if (this.#cursor >= this.length) this.#moveTo(0, false);
    this.#taken = 0;
    this.#startPlaying(this.length, dwellMs(this.length, false));
  }
  pause(): void {
    this.#playing = false;
  }
  toggle(): void {
    if (this.#playing) this.pause();
    else this.play();
  }
  changeSpeed(): void {
    this.#speed = nextSpeed(this.#speed);
  }

  // Actions and branches.

  /** Applies `action` and plays its events. press.ts decides where the action is inserted. */
  act(action: A): void {
    const standing = {
      cursor: this.#cursor,
      taken: this.#taken,
      isPlaying: this.#playing,
      stateAt: (cursor: number) => this.#fold.at(cursor),
    };
    const { at, branches } = press(this.scenario, this.#branches, this.#run, standing, action);
    if (!branches) {
      if (!this.#playing) this.#moveTo(at, true);
      return;
    }
    this.#show(branches, this.#cursor);
    const begins = this.#run.spans.at(-1)?.first ?? this.length;
    this.#cursor = begins;
    this.#taken = Math.min(begins + 1, this.length);
    this.#startPlaying(this.length, dwellMs(this.length - begins, true));
  }
  switchTo(id: number): void {
    this.pause();
    const branches = switchTo(this.#branches, id, this.#cursor);
    this.#show(branches, currentBranch(branches).cursor);
  }
  /** Discards all branches, and returns to the script at the initial position. */
  reset(): void {
    this.pause();
    this.#refusal = undefined;
    this.replace(scriptOf(this.scenario), 'script');
    this.#moveTo(this.posterCursor, false);
  }
  /** Replaces all branches with one history, from a share link or an exercise. */
  replace(history: History<A>, name: string, cursor = 0): void {
    this.pause();
    this.#show(rootBranch(history, name), cursor);
  }
  /** Returns the URL fragment for this history and cursor. @throws FERRIS_TOO_LARGE */
  share(figure: string): string {
    // Synchronous, because Safari denies clipboard access if a fetch follows the click.
    return shareLink(figure, { ...currentBranch(this.#branches).history, cursor: this.#cursor });
  }
  /** Opens a share link. An invalid link sets `refusal` and changes nothing else. */
  async open(fragment: string): Promise<void> {
    const { decodeLink } = await import('./link.ts');
    const opened = decodeLink(fragment, this.scenario);
    this.#refusal = opened.ok ? undefined : opened.refusal;
    if (opened.ok) this.visit(opened.shared.history, opened.shared.cursor);
  }
  /** Switches to the branch with this history, or replaces all branches if there is none. */
  visit(history: History<A>, cursor: number): void {
    const known = this.#branches.list.find((branch) => isSame(branch.history, history));
    if (known) this.#show(switchTo(this.#branches, known.id, this.#cursor), cursor);
    else
      this.replace(history, isSame(history, scriptOf(this.scenario)) ? 'script' : 'linked', cursor);
  }
  /** A snapshot of the branches and cursor, for `restore`. */
  get place(): Place<A> {
    return { branches: this.#branches, cursor: this.#cursor };
  }
  restore({ branches, cursor }: Place<A>): void {
    this.#show(branches, cursor);
  }

  // Lifecycle calls from the page.

  setVisible(visible: boolean): void {
    this.#visible = visible;
    if (visible) this.#requestFrame();
  }
  setReducedMotion(reduced: boolean): void {
    this.#reducedMotion = reduced;
  }
  /** Stops the frame loop permanently. */
  destroy(): void {
    this.pause();
    this.#visible = false;
    if (this.#frame) cancelAnimationFrame(this.#frame);
  }

  #captionAt(cursor: number, state: S): Caption {
    const entry = this.#run.entries[cursor - 1];
    return entry ? this.scenario.caption(entry, state) : this.scenario.opening;
  }

  #show(branches: Branches<A>, cursor: number): void {
    this.#playing = false;
    this.#taken = 0;
    this.#branches = branches;
    this.#previous = this.#state;
    const { history } = currentBranch(branches);
    if (history !== this.#run.history) this.#run = run(this.scenario, history);
    this.#cursor = clamp(cursor, this.length);
    this.#t = 1;
  }

  #moveTo(cursor: number, tween: boolean): void {
    const target = clamp(cursor, this.length);
    if (target === this.#cursor) return;
    this.#previous = this.#state;
    this.#cursor = target;
    const moves = tween && !this.#reducedMotion;
    this.#t = moves ? 0 : 1;
    this.#tweenFromMs = moves ? performance.now() : 0;
    if (moves) this.#requestFrame();
  }

  #startPlaying(end: number, eachMs: number): void {
    if (this.#cursor >= end) return;
    this.#playEnd = end;
    this.#dwellMs = eachMs;
    this.#dueMs = performance.now();
    this.#frameMs = this.#dueMs;
    this.#clockTicks = this.entry?.timeTicks ?? 0;
    this.#playing = true;
    this.#requestFrame();
  }

  #requestFrame(): void {
    if (this.#frame || !this.#visible || !(this.#playing || this.#t < 1)) return;
    this.#frame = requestAnimationFrame((nowMs) => {
      this.#frame = 0;
      this.#tick(nowMs);
      this.#requestFrame();
    });
  }

  #tick(nowMs: number): void {
    if (this.#t < 1) this.#t = ease((nowMs - this.#tweenFromMs) / TWEEN_MS);
    if (!this.#playing) return;
    const { ticksPerMs } = this.scenario;
    if (ticksPerMs) this.#advanceClock(nowMs, ticksPerMs);
    else if (nowMs < this.#dueMs) return;
    else {
      this.#dueMs = nowMs + this.#dwellMs / this.#speed;
      this.#moveTo(this.#cursor + 1, true);
    }
    if (this.#cursor >= this.#playEnd) this.pause();
  }

  /** Advances virtual time, and applies all events that become due. */
  #advanceClock(nowMs: number, ticksPerMs: number): void {
    const elapsedMs = Math.min(nowMs - this.#frameMs, FRAME_MS_MAX);
    this.#frameMs = nowMs;
    this.#clockTicks += elapsedMs * ticksPerMs * this.#speed;
    let cursor = this.#cursor;
    while (cursor < this.#playEnd && this.#ticksOf(cursor) <= this.#clockTicks) cursor++;
    this.#moveTo(cursor, false);
  }

  #ticksOf(index: number): number {
    return (this.#run.entries[index] as Recorded<E>).timeTicks;
  }
}

/** A player of any scenario, for components that need only the cursor, events and captions. */
// biome-ignore lint/suspicious/noExplicitAny: a player is invariant in its world
export type AnyPlayer = Player<any, any, any, any>;

/** The player of a scenario: `PlayerOf<typeof disk>`. */
export type PlayerOf<T> =
  T extends Scenario<infer W, infer A, infer S, infer E> ? Player<W, A, S, E> : never;

/** Histories are plain JSON. */
function isSame<A extends AnyAction>(one: History<A>, other: History<A>): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}

function placeMarks<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  entries: readonly Recorded<E>[],
): PlacedMark[] {
  return entries.flatMap((entry) => {
    const mark = scenario.mark?.(entry);
    return mark ? [{ ...mark, cursor: entry.index + 1 }] : [];
  });
}

function clamp(cursor: number, length: number): number {
  return Math.min(Math.max(Math.trunc(cursor), 0), length);
}

function ease(progress: number): number {
  const left = 1 - Math.min(Math.max(progress, 0), 1);
  return 1 - left * left * left;
}
