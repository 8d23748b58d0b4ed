// Records the calls that a replay was asked for.
//
//     events            10        11        12
//     a frame         ├─ran─ran─────ran─ran─────ran─┤     one call, and its marks
//     a hit                          ^                    the breakpoint's line, with its values
//
// A later hit in a request's window replaces an earlier one, unless the request wants the first.

import type { SymbolName, Watch } from '../../kit/play/breakpoint.ts';
import type { Call, CallRequest } from './protocol.ts';
import { valueText } from './value-text.ts';

/** A compiled expression of a breakpoint. */
type Reader = (event: unknown) => unknown;

/** A statement or a round of a loop began. Lines count from the function's first, which is 0. */
interface Mark {
  readonly isRound: boolean;
  readonly line: number;
  readonly lastLine: number;
  readonly cursor: number;
  /** The value of an `if` statement's condition. */
  outcome?: boolean;
}

interface Hit {
  readonly frame: Frame;
  readonly mark: Mark;
  readonly node: number;
  /** One for each of the breakpoint's values, or undefined where it could not be read. */
  readonly texts: (string | undefined)[];
}

export class Recording {
  /** The number of events so far, which the replay advances. */
  cursor = 0;
  node = 0;
  /** True while the simulated process is dead, and while a watched value is being read. */
  isMuted = false;
  readonly #requests: readonly CallRequest[];
  readonly #nodeName: (node: number) => string;
  readonly #hits = new Map<CallRequest, Hit>();
  /** The requests whose action has ended. */
  readonly #closed = new Set<CallRequest>();

  constructor(requests: readonly CallRequest[], nodeName: (node: number) => string) {
    this.#requests = requests;
    this.#nodeName = nodeName;
  }

  get isInWindow(): boolean {
    return this.#requests.some((request) => this.#covers(request, this.cursor));
  }

  /** One call for each request, or undefined where the breakpoint was not hit. */
  get calls(): (Call | undefined)[] {
    return this.#requests.map((request) => {
      const hit = this.#hits.get(request);
      return hit && callOf(request, hit);
    });
  }

  /** Separates the end of one action from the start of the next, which have the same cursor. */
  beginAction(action: number): void {
    this.isMuted = false;
    for (const request of this.#requests) {
      if (request.action === action) this.#hits.delete(request);
      if ((request.action ?? action) < action) this.#closed.add(request);
    }
  }

  enter({ path, symbol }: SymbolName, outer: Frame | undefined): Frame | undefined {
    if (outer?.isOpen) return outer.reenter();
    const isWanted = ({ breakpoint, last }: CallRequest) =>
      breakpoint.symbol === symbol && breakpoint.path === path && this.cursor <= last;
    return !this.isMuted && this.#requests.some(isWanted) ? new Frame(this) : undefined;
  }

  reach(frame: Frame, mark: Mark, id: number, when: Reader, readers: readonly Reader[]): void {
    for (const request of this.#requests) {
      const { breakpoint, event, node = this.node } = request;
      if (breakpoint.id !== id || node !== this.node || !this.#covers(request, mark.cursor))
        continue;
      const earlier = this.#hits.get(request);
      if (breakpoint.isNext && earlier && (breakpoint.line || earlier.frame !== frame)) continue;
      if (!this.#read(() => when(event))) continue;
      const texts = breakpoint.values.map((watch, at) => {
        const reader = readers[at];
        return reader && this.#read(() => this.#textOf(reader(event), watch));
      });
      const hit = { frame, mark, node, texts };
      const found = valuesOf(request, hit);
      const isWanted = Object.entries(request.values ?? {}).every(([label, text]) =>
        found.some((value) => value.label === label && value.text === text),
      );
      if (isWanted) this.#hits.set(request, hit);
    }
  }

  returned(frame: Frame, value: unknown): void {
    for (const [{ breakpoint }, hit] of this.#hits)
      for (const [at, watch] of breakpoint.values.entries())
        if (hit.frame === frame && watch.expression === 'return')
          hit.texts[at] = this.#textOf(value, watch);
  }

  #covers(request: CallRequest, cursor: number): boolean {
    if (this.isMuted || this.#closed.has(request)) return false;
    return request.first <= cursor && cursor <= request.last;
  }

  #textOf(value: unknown, { format }: Watch): string {
    return valueText(value, format, this.#nodeName);
  }

  /** Returns undefined if the expression throws, as a variable does before its declaration. */
  #read<T>(evaluate: () => T): T | undefined {
    this.isMuted = true;
    try {
      return evaluate();
    } catch {
      return undefined;
    } finally {
      this.isMuted = false;
    }
  }
}

/** One call. The probes of instrument.ts call its methods. */
export class Frame {
  readonly marks: Mark[] = [];
  /** The cursor at which the call returned. */
  end = Number.POSITIVE_INFINITY;
  readonly #recording: Recording;
  /** The number of calls in progress, including those of nested functions. */
  #depth = 1;

  constructor(recording: Recording) {
    this.#recording = recording;
  }

  get isOpen(): boolean {
    return this.#depth > 0;
  }

  reenter(): this {
    this.#depth++;
    return this;
  }

  exit(): void {
    if (--this.#depth === 0) this.end = this.#recording.cursor;
  }

  ran(line: number, lastLine: number, isRound = false): void {
    const { cursor, isMuted } = this.#recording;
    if (!isMuted) this.marks.push({ isRound, line, lastLine, cursor });
  }

  tested(line: number, value: unknown): void {
    const mark = this.#markOf(line);
    if (mark) mark.outcome = Boolean(value);
  }

  returned(_line: number, value: unknown): void {
    this.#recording.returned(this, value);
  }

  reach(line: number, id: number, when: Reader, readers: readonly Reader[]): void {
    const mark = this.#markOf(line);
    if (mark) this.#recording.reach(this, mark, id, when, readers);
  }

  #markOf(line: number): Mark | undefined {
    return this.marks.findLast((mark) => mark.line === line);
  }
}

function valuesOf({ breakpoint }: CallRequest, { texts }: Hit): Call['values'] {
  return breakpoint.values.flatMap(({ expression, label = expression }, at) => {
    const text = texts[at];
    return text === undefined ? [] : [{ label, text }];
  });
}

function callOf(request: CallRequest, hit: Hit): Call {
  const { path, symbol } = request.breakpoint;
  const marks = marksOf(hit, request.end);
  const linesOf = ({ line, lastLine }: Mark) =>
    Array.from({ length: lastLine - line + 1 }, (_, offset) => line + offset);
  return {
    path,
    symbol,
    node: hit.node,
    lines: [...new Set(marks.flatMap(linesOf))],
    decidingLines: linesOf(hit.mark),
    outcomes: outcomesOf(marks, hit.mark),
    values: valuesOf(request, hit),
  };
}

/** A condition that had both values, in a loop or a callback, has an outcome only at the hit. */
function outcomesOf(marks: readonly Mark[], deciding: Mark): Call['outcomes'] {
  const outcomes = new Map<number, boolean | undefined>();
  for (const { lastLine, outcome } of marks) {
    if (outcome === undefined) continue;
    const hasVaried = outcomes.has(lastLine) && outcomes.get(lastLine) !== outcome;
    outcomes.set(lastLine, hasVaried ? undefined : outcome);
  }
  if (deciding.outcome !== undefined) outcomes.set(deciding.lastLine, deciding.outcome);
  return Object.fromEntries(
    [...outcomes].filter((one): one is [number, boolean] => one[1] !== undefined),
  );
}

/**
 * Returns the statements that ran up to the end of the step, or to the end of a call that emits
 * nothing later. A loop around the deciding line contributes only the round with the hit.
 */
function marksOf({ frame, mark: deciding }: Hit, end: number): Mark[] {
  let marks: Mark[] = [];
  let isPast = false;
  for (const mark of frame.marks) {
    const isInside = ({ line }: Mark) => mark.line <= line && line <= mark.lastLine;
    if (isPast && mark.cursor >= end && frame.end > end) break;
    if (isPast && mark.isRound && isInside(deciding)) break;
    if (!mark.isRound) marks.push(mark);
    else if (isInside(deciding)) marks = marks.filter((earlier) => !isInside(earlier));
    isPast ||= mark === deciding;
  }
  return marks;
}
