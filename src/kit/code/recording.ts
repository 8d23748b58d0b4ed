// Records what the instrumented functions do during a window of a run's events.
//
//     events            10        11        12        13
//     onVoteRequest   ├─ran─saw─────ran────────ran──┤          a frame, and its marks
//     decideVote        ├ran─saw┤
//
// 1. Every mark has a cursor, so one recording serves every step in its window.
// 2. A call that begins before the window has a frame too, because it may still be in progress.
// 3. Between two events, only the first calls of a function and a sample of the rest are recorded,
//    and of those that take the same path, only the last is kept.

import { brief } from './brief.ts';
import type { SymbolName } from './symbols.ts';

/** A probe's site is its line times this number, plus its position among the line's probes. */
export const SITES_PER_LINE = 64;

const CALLS_PER_EVENT_MAX = 8;
const PREFERRED_CALLS_PER_EVENT_MAX = 2_000;
/** Limits the memory of a recording. The preferred function has the same allowance again. */
const MARKS_MAX = 1_000_000;

/** An instrumented function. */
export interface Probed extends SymbolName {
  readonly id: number;
  calls: number;
}

/** A statement began, a loop's body began, or an expression had a value. */
export interface Mark {
  readonly kind: 'statement' | 'round' | 'value';
  readonly site: number;
  readonly cursor: number;
  readonly node: number;
  /** Increases with time. */
  order: number;
  /** The last line of a statement or of a loop's body. */
  readonly lastLine: number;
  /** Empty for the outcome of a comparison. */
  readonly expression: string;
  /** A primitive, or the description of an object. */
  value: unknown;
}

/** The position of a replay, which the session advances. */
export interface Position {
  cursor: number;
  node: number;
  /** True from a power cut to the end of its action, while the simulated process is dead. */
  isMuted: boolean;
}

/** The number of calls of a function since the last event. */
interface Tally {
  cursor: number;
  count: number;
  readonly isPreferred: boolean;
}

export class Recording {
  readonly position: Position = { cursor: 0, node: 0, isMuted: false };
  /** The window is `[first, end]`, in cursors. */
  readonly first: number;
  readonly end: number;
  /** The frames that have marks. */
  readonly frames = new Set<Frame>();
  /** Advances with each call and each mark. */
  clock = 0;
  markCount = 0;
  readonly preferred: SymbolName | undefined;
  /** By the function's ID. */
  readonly #tallies: Tally[] = [];
  readonly #paths = new Map<string, Frame>();

  constructor(first: number, end: number, preferred: SymbolName | undefined) {
    this.first = first;
    this.end = end;
    this.preferred = preferred;
  }

  get isInWindow(): boolean {
    const { cursor, isMuted } = this.position;
    return cursor >= this.first && cursor <= this.end && !isMuted;
  }

  isPreferred({ path, symbol }: SymbolName): boolean {
    return symbol === this.preferred?.symbol && path === this.preferred.path;
  }

  enter(probed: Probed, canPause: boolean, outer: Frame | undefined): Frame | undefined {
    if (outer?.isOpen) return outer.reenter();
    const { cursor } = this.position;
    if (cursor > this.end) return undefined;
    this.#tallies[probed.id] ??= { cursor, count: 0, isPreferred: this.isPreferred(probed) };
    const tally = this.#tallies[probed.id] as Tally;
    tally.count = tally.cursor === cursor ? tally.count + 1 : 1;
    tally.cursor = cursor;
    const { count, isPreferred } = tally;
    const isSampled = (count & (count - 1)) === 0;
    const countMax = isPreferred ? PREFERRED_CALLS_PER_EVENT_MAX : CALLS_PER_EVENT_MAX;
    const hasRoom = this.markCount < (isPreferred ? 2 : 1) * MARKS_MAX;
    return hasRoom && (count <= countMax || isSampled)
      ? new Frame(this, probed, canPause)
      : undefined;
  }

  /** Replaces an earlier call that took the same path between the same two events. */
  merge(frame: Frame): void {
    const key = `${frame.probed.id} ${frame.start} ${pathOf(frame.marks)}`;
    const earlier = this.#paths.get(key);
    this.#paths.set(key, frame);
    if (!earlier || !this.frames.delete(earlier)) return;
    frame.count += earlier.count;
    this.markCount -= earlier.marks.length;
  }
}

/** Returns a text that is equal for calls that took the same branches. */
export function pathOf(marks: readonly Mark[]): string {
  const steps = marks.map(({ site, value }) => (value === false ? -site : site));
  return [...new Set(steps)].join();
}

/** One call. */
export class Frame {
  readonly probed: Probed;
  /** True for a generator, which is not running all the time between its start and its end. */
  readonly canPause: boolean;
  /** Increases from call to call. */
  readonly ordinal: number;
  readonly start: number;
  /** The cursor at which the call returned. */
  end = Number.POSITIVE_INFINITY;
  /** The number of calls that this one stands for. */
  count = 1;
  readonly marks: Mark[] = [];
  readonly #recording: Recording;
  /** The marks from this index on have the latest cursor. */
  #recent = 0;
  /** The number of calls in progress, including those of nested functions. */
  #depth = 1;
  /** The last statement that began before the window. */
  #earlySite = -1;
  #earlyLastLine = 0;

  constructor(recording: Recording, probed: Probed, canPause: boolean) {
    this.#recording = recording;
    this.probed = probed;
    this.canPause = canPause;
    this.ordinal = ++recording.clock;
    this.start = recording.position.cursor;
  }

  get isOpen(): boolean {
    return this.#depth > 0;
  }

  reenter(): this {
    this.#depth++;
    return this;
  }

  exit(): void {
    if (--this.#depth > 0) return;
    const { position, first } = this.#recording;
    this.end = position.cursor;
    if (this.end > first) this.#keepEarlyStatement();
    if (this.end === this.start && this.marks.length > 0) this.#recording.merge(this);
  }

  ran(site: number, lastLine: number): void {
    if (this.#recording.position.cursor >= this.#recording.first) {
      this.#mark('statement', site, lastLine, '', undefined);
      return;
    }
    this.#earlySite = site;
    this.#earlyLastLine = lastLine;
  }

  repeated(site: number, lastLine: number): void {
    this.#mark('round', site, lastLine, '', undefined);
  }

  returned(site: number): void {
    this.#mark('value', site, 0, 'return', { text: '' });
  }

  /** An object is described at once, because it may change. */
  saw(site: number, expression: string, value: unknown): void {
    if (!this.#recording.isInWindow) return;
    const isObject = typeof value === 'object' && value !== null;
    const kept = expression === 'if' ? Boolean(value) : isObject ? { text: brief(value) } : value;
    this.#mark('value', site, 0, expression, kept);
  }

  #keepEarlyStatement(): void {
    const site = this.#earlySite;
    if (site < 0) return;
    this.#earlySite = -1;
    const { first, position, frames } = this.#recording;
    const early = { site, cursor: first - 1, node: position.node, lastLine: this.#earlyLastLine };
    this.marks.push({ kind: 'statement', ...early, order: 0, expression: '', value: undefined });
    frames.add(this);
  }

  /** A loop overwrites its marks, unless an event separates its rounds. */
  #mark(kind: Mark['kind'], site: number, lastLine: number, expression: string, value: unknown) {
    const recording = this.#recording;
    if (!recording.isInWindow) return;
    this.#keepEarlyStatement();
    const { marks } = this;
    const { cursor, node } = recording.position;
    const order = ++recording.clock;
    if (marks.at(-1)?.cursor !== cursor) this.#recent = marks.length;
    for (let at = this.#recent; at < marks.length; at++) {
      const mark = marks[at] as Mark;
      if (mark.site !== site) continue;
      mark.order = order;
      mark.value = value;
      return;
    }
    if (marks.length === 0) recording.frames.add(this);
    recording.markCount++;
    marks.push({ kind, site, cursor, node, order, lastLine, expression, value });
  }
}
