// Plans the window calls of a query. Calls with the same PARTITION BY and ORDER BY share one sort.

import { invalid, unsupported } from '../errors.ts';
import { argumentsOf } from '../expression/aggregates.ts';
import { WINDOW_FUNCTIONS } from '../expression/window-functions.ts';
import type { PlannedExpression } from '../query/operator.ts';
import type { PlannedWindow } from '../query/window.ts';
import type { Call, Expression, Frame, FrameBound, Name, Select, Window } from '../syntax/ast.ts';
import { formatExpression } from '../syntax/format-expression.ts';
import { checkLimit, SYNTAX_LIMITS } from '../syntax/parser.ts';
import { findNode, windowOperands } from '../syntax/walk.ts';
import { type QueryScope, sortKey } from './resolve/scope.ts';

/** Everything up to the last peer of the current row. Without ORDER BY, all rows are peers. */
const DEFAULT_FRAME: Frame = {
  unit: 'RANGE',
  start: { side: 'PRECEDING' },
  end: { side: 'CURRENT ROW' },
};

/** Reports whether a call so far makes the query an aggregate, as `sum(count(*)) OVER ()` does. */
export function hasAggregateInWindow({ windows }: Select, { windowCalls }: QueryScope): boolean {
  return windowCalls
    .flatMap(({ node }) => [node, ...windowOperands(resolveWindow(node.over, windows))])
    .some((expression) => findNode(expression, ({ kind }) => kind === 'aggregate'));
}

/** Returns the windows of `scope.windowCalls`, in the order of their first calls. */
export function planWindows(select: Select, scope: QueryScope): PlannedWindow[] {
  if (scope.windowCalls.length === 0) return [];
  const windows = new Map<string, PlannedWindow>();
  const planDistance = ({ distance }: FrameBound): PlannedExpression | undefined =>
    distance && scope.planConstant(distance, 'a window frame');

  for (const [position, { node, clause }] of scope.windowCalls.entries()) {
    const inside = { ...clause, name: 'another window function', allowsWindows: false };
    const plan = (expression: Expression): PlannedExpression => scope.plan(expression, inside);
    const { call, over } = node;
    if (call.kind === 'call') checkCall(call);
    const { partitionBy, orderBy, frame = DEFAULT_FRAME } = resolveWindow(over, select.windows);
    if (
      frame.unit === 'RANGE' &&
      (frame.start.distance || frame.end.distance) &&
      orderBy.length !== 1
    )
      throw invalid('RANGE with an offset requires exactly one ORDER BY expression', over.span);

    const key = scope.fingerprint([partitionBy, orderBy]);
    if (!windows.has(key))
      checkLimit(++scope.execution.windowCount, SYNTAX_LIMITS.windows, 'windows', over.span);
    const window: PlannedWindow = windows.get(key) ?? {
      partitionBy: partitionBy.map(plan),
      orderBy: orderBy.map((term, at) =>
        sortKey(term, plan(term.expression), partitionBy.length + at),
      ),
      calls: [],
    };
    windows.set(key, window);
    window.calls.push({
      call,
      args: (call.kind === 'call' ? call.args : argumentsOf(call)).map(plan),
      filter: call.kind === 'aggregate' && call.filter ? [plan(call.filter)] : [],
      frame,
      distances: { start: planDistance(frame.start), end: planDistance(frame.end) },
      get slot() {
        return scope.windowSlot(position);
      },
      format: () => formatExpression(node, scope),
    });
  }
  return [...windows.values()];
}

function checkCall({ name, args, span }: Call): void {
  const [argumentCounts] = WINDOW_FUNCTIONS.get(name) ?? [];
  if (argumentCounts === undefined) throw unsupported(`${name}() as a window function`, span);
  if (!argumentCounts.includes(args.length))
    throw invalid(`wrong number of arguments to ${name}()`, span);
}

/** Looks up a window's name, and merges a window with the one that it extends. */
function resolveWindow(window: Window | Name, named: Select['windows']): Window {
  if ('key' in window) {
    const position = named.findLastIndex(({ name }) => name.key === window.key);
    if (position < 0) throw invalid(`no such window: ${window.text}`, window.span);
    return resolveWindow(named[position]!.window, named.slice(0, position));
  }
  if (window.base === undefined) return window;
  const { partitionBy, orderBy, frame } = resolveWindow(window.base, named);
  if (frame || window.partitionBy.length > 0 || (orderBy.length > 0 && window.orderBy.length > 0))
    throw invalid(
      `cannot override the PARTITION BY, ORDER BY or frame of window ${window.base.text}`,
      window.span,
    );
  return { ...window, partitionBy, orderBy: [...orderBy, ...window.orderBy] };
}
