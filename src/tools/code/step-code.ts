// Finds the code that a step names: it turns the step's `code` into a request for a call, and has
// the instrumented engine replay the run.

import type { Recorded } from '../../kit/engine.ts';
import type { CompiledBreakpoint } from '../../kit/play/breakpoint.ts';
import type { Run } from '../../kit/play/history.ts';
import type { AnyAction, AnyEvent } from '../../kit/play/scenario.ts';
import type { Step } from '../../kit/play/steps.ts';
import type { Call, CallRequest, CodeEngine } from './protocol.ts';

type AnyRun = Run<AnyAction, AnyEvent>;
type Entry = Recorded<AnyEvent>;

/** A step, or a single event. */
export type CodeStep = Pick<Step, 'action' | 'end' | 'at' | 'code'>;

export type StepCode =
  | { readonly kind: 'call'; readonly call: Call; readonly breakpoint: CompiledBreakpoint }
  /** The engine decides nothing in the step, for this reason. */
  | { readonly kind: 'idle'; readonly reason: string }
  | { readonly kind: 'unnamed' }
  /** The step names a breakpoint that does not exist or was not hit, which the tests reject. */
  | { readonly kind: 'missed'; readonly name: string };

const DIFFERS =
  'The replay of this run differs from the figure, so the lines that ran are unknown.';

/** Returns the code of consecutive steps, which takes at most one replay. */
export async function codeOfSteps(
  engine: CodeEngine,
  run: AnyRun,
  steps: readonly CodeStep[],
): Promise<StepCode[]> {
  const wanted = steps.map((step, nth) => requestOf(engine, run, step, steps[nth - 1]));
  const requests = wanted.filter((one): one is CallRequest => !('kind' in one));
  const calls = await callsIn(engine, run, requests);
  return wanted.map((one) => {
    if ('kind' in one) return one;
    const { breakpoint } = one;
    const call = calls[requests.indexOf(one)];
    return call ? { kind: 'call', call, breakpoint } : { kind: 'missed', name: breakpoint.symbol };
  });
}

export async function callsIn(
  engine: CodeEngine,
  run: AnyRun,
  requests: readonly CallRequest[],
): Promise<readonly (Call | undefined)[]> {
  if (requests.length === 0) return [];
  const { hash, calls } = await engine.replay(run.history, requests);
  if (hash !== run.hash) throw new Error(DIFFERS);
  return calls;
}

function requestOf(
  { breakpoints }: CodeEngine,
  run: AnyRun,
  step: CodeStep,
  previous: CodeStep | undefined,
): CallRequest | StepCode {
  const { name, entry } = subjectOf(step);
  const found = breakpoints[name] ?? [];
  if (typeof found === 'string') return { kind: 'idle', reason: found };
  const breakpoint = [found].flat().find((one) => isFor(one, entry));
  if (!breakpoint) return step.code ? { kind: 'missed', name } : { kind: 'unnamed' };

  const { action, end } = step;
  const span = run.spans[action] ?? { first: 0, end: run.spans[0]?.first ?? run.entries.length };
  const request = { breakpoint, action, end, event: entry?.event, node: entry?.node };
  if (breakpoint.isNext) {
    const first = entry ? entry.index + 1 : Math.max(previous?.end ?? 0, span.first);
    return { ...request, first, last: span.end };
  }
  // Code that runs after the last event of an action belongs to its last step.
  const last = entry?.index ?? (end === span.end ? end : end - 1);
  // A call that preceded an earlier event of the same type explains that event, and not this one.
  const isEarlier = ({ index, node, event }: Entry) =>
    index < last && node === entry?.node && event.type === name;
  const isDefault = name === entry?.event.type && !breakpoint.when;
  const earlier = isDefault ? run.entries.findLastIndex(isEarlier) : -1;
  return { ...request, first: Math.max(earlier + 1, span.first), last };
}

/** Returns the name of the step's breakpoint, and the event that selects the call. */
function subjectOf({ code, at }: CodeStep): { name: string; entry: Entry | undefined } {
  if (typeof code === 'object' && 'name' in code)
    return { name: code.name, entry: code.at as Entry | undefined };
  const entry = [code, at].find((one) => typeof one === 'object') as Entry | undefined;
  return { name: typeof code === 'string' ? code : (entry?.event.type ?? ''), entry };
}

function isFor(breakpoint: CompiledBreakpoint, entry: Entry | undefined): boolean {
  const fields: Readonly<Record<string, unknown>> = { ...entry?.event };
  return Object.entries(breakpoint.for ?? {}).every(([name, value]) => fields[name] === value);
}
