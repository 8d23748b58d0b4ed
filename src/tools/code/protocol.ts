// The interface between a figure's Code panel and the instrumented engine in the sandbox.

import type { Breakpoints, CompiledBreakpoint, SymbolName } from '../../kit/play/breakpoint.ts';
import type { History, Run } from '../../kit/play/history.ts';
import type { AnyAction, AnyEvent } from '../../kit/play/scenario.ts';
import type { Failure } from '../../kit/play/trial.ts';

/** The source of a function, including its doc comment. */
export interface FunctionSource extends SymbolName {
  readonly text: string;
  /** The number of the text's first line in its file. */
  readonly firstLine: number;
}

/** Asks for a hit of a breakpoint between two cursors, inclusive. */
export interface CallRequest {
  readonly breakpoint: CompiledBreakpoint;
  readonly first: number;
  readonly last: number;
  /** The cursor after the step, beyond which no lines are marked. */
  readonly end: number;
  /** These restrict the hits to one action of the history, and to one node. */
  readonly action?: number;
  readonly node?: number | undefined;
  /** The texts that the hit's values must have, by label. */
  readonly values?: Failure['values'];
  /** The value of `$event`. */
  readonly event?: AnyEvent | undefined;
}

/** One call of a function. Lines are 0-based indexes into the function's text. */
export interface Call extends SymbolName {
  /** The server that made the call, or 0 in a figure without servers. */
  readonly node: number;
  readonly lines: readonly number[];
  readonly decidingLines: readonly number[];
  /** The value of each `if` statement's condition, by the line on which it ends. */
  readonly outcomes: Readonly<Record<number, boolean>>;
  readonly values: readonly { readonly label: string; readonly text: string }[];
}

export interface Replay {
  readonly hash: string;
  /** One for each request, or undefined where the breakpoint was not hit. */
  readonly calls: readonly (Call | undefined)[];
}

/** A fault in the reader's edit. */
export interface EditError {
  readonly kind: 'syntax' | 'exception' | 'endless loop';
  readonly message: string;
  /** The 0-based index of the line in the edited text. Absent if the fault is elsewhere. */
  readonly line?: number;
}

/** The reason that `openEngine` rejects an edit that cannot be loaded. */
export class EditRejected extends Error {
  override readonly name = 'EditRejected';
  readonly fault: EditError;

  constructor(fault: EditError) {
    super(fault.message);
    this.fault = fault;
  }
}

/** The outcome of a search. `runs` counts the histories tried, excluding those of shrinking. */
export type Verdict =
  | {
      readonly kind: 'failure';
      readonly runs: number;
      readonly run: Run<AnyAction, AnyEvent>;
      readonly failure: Failure;
    }
  | { readonly kind: 'error'; readonly runs: number; readonly error: EditError }
  /** `calls` counts the calls of the edited function, without which the runs show nothing. */
  | { readonly kind: 'nothing found'; readonly runs: number; readonly calls: number };

/** The part of a trial that the panel shows. */
export interface Editable extends FunctionSource {
  /** Names no line and no condition, so that it applies to any edit. */
  readonly breakpoint: CompiledBreakpoint;
  readonly checks: string;
  /** The file in `_code/` that holds the editor's completions. */
  readonly namesFile: string;
  /** Each experiment's replacement for `text`. */
  readonly experiments: readonly { readonly label: string; readonly text: string }[];
}

/** A run on the instrumented engine, with the trial's findings or the edit's fault, if any. */
export interface CheckedRun {
  readonly run: Run<AnyAction, AnyEvent>;
  readonly failure?: Failure;
  readonly error?: EditError;
}

/** One scenario on the instrumented engine, either as written or with one function replaced. */
export interface CodeEngine {
  /** Absent unless the scenario has a trial. */
  readonly editable: Editable | undefined;
  readonly breakpoints: Breakpoints<CompiledBreakpoint>;
  /** The function to show before the first step. */
  readonly opening: SymbolName | undefined;
  /** Returns a function's source, as edited. */
  sourceOf(name: SymbolName): Promise<FunctionSource>;
  run(history: History<AnyAction>): Promise<CheckedRun>;
  replay(history: History<AnyAction>, requests: readonly CallRequest[]): Promise<Replay>;
  /**
   * Searches for a failure, starting with the given history, and shrinks it.
   * @param runsMax replaces the time limit, so that the verdict is the same on every machine
   */
  search(
    history: History<AnyAction>,
    onprogress: (runs: number) => void,
    runsMax?: number,
  ): Promise<Verdict>;
  /** Stops the worker. Pending calls reject with an `AbortError`. */
  close(): void;
}
