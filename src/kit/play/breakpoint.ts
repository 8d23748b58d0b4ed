// Breakpoints. A step names the code that its caption is about as one would in a debugger: by a
// line, a condition and a few watched values. A replay of the run supplies the facts.
//
//     'raft.vote': {
//       path: 'engine/raft/candidate.ts',
//       symbol: 'decideVote',
//       values: [server('from'), 'message.term', server('core.vote')],
//     }
//
// 1. The files named `common-breakpoints.ts` apply to every scenario. A `breakpoints.ts` beside a
//    scenario adds to them, or overrides them.
// 2. An entry that is named after an event type is the default for a step `at` such an event.
// 3. The build compiles the expressions into the instrumented engine, so no page imports a table.

/** Names a declaration in the engine. */
export interface SymbolName {
  /** From the project's root, such as `engine/raft/candidate.ts`. */
  readonly path: string;
  readonly symbol: string;
}

export const VALUES_MAX = 3;

/** A value to show beside the deciding line. */
export interface Watch {
  /** JavaScript without side effects, in the scope of the line, or else `return`. */
  readonly expression: string;
  /** Default: the expression. */
  readonly label?: string;
  readonly format?: 'server' | 'checksum' | 'duration' | 'text';
}

export interface Breakpoint extends SymbolName {
  /**
   * Text that occurs once in the function. The innermost statement that contains it is the deciding
   * line. Default: the last statement that the call ran.
   */
  readonly line?: string;
  /**
   * Read before the line runs, or after it if it is a declaration. Without `line`, a variable that
   * the call did not reach is omitted.
   */
  readonly values: readonly (string | Watch)[];
  /** A condition that selects the call. In it and in `values`, `$event` is the step's event. */
  readonly when?: string;
  /**
   * By default, a step shows the last hit before its event, on the event's server. This selects the
   * first hit after the event instead or, if the step names no event, after the previous step.
   */
  readonly isNext?: boolean;
  /** A short sentence above the code, where the line alone does not connect it to the caption. */
  readonly note?: string;
  /** Restricts one of several alternatives to the events with these fields. */
  readonly for?: Readonly<Record<string, string | number | boolean>>;
}

/** An entry is a breakpoint, a list of alternatives, or a sentence that says why no code runs. */
export type Breakpoints<B = Breakpoint> = Readonly<Record<string, B | readonly B[] | string>>;

/** A breakpoint in the instrumented engine. */
export interface CompiledBreakpoint extends Breakpoint {
  readonly id: number;
  readonly values: readonly Watch[];
}

const formatted =
  (format: Watch['format']) =>
  (label: string, expression = label): Watch => ({ label, expression, ...(format && { format }) });

/** Shows `expression` under another label, such as a node's key instead of its address. */
export const labeled = formatted(undefined);
/** Shows a node ID, or a list of them, by the drawing's names. */
export const server = formatted('server');
export const checksum = formatted('checksum');
/** Shows ticks as milliseconds. */
export const duration = formatted('duration');
/** Shows a string without quotation marks, or bytes as such a string. */
export const plain = formatted('text');
