// Computes the window functions that share one PARTITION BY and ORDER BY. Unlike GROUP BY, it keeps
// every row: it sorts the rows, and appends the result of each call to each of them.

import { invalid } from '../errors.ts';
import {
  aggregateFrames,
  type Partition,
  WINDOW_FUNCTIONS,
} from '../expression/window-functions.ts';
import type { PlanNode } from '../plan/explain/plan-node.ts';
import { PAUSE, type Steps } from '../requests.ts';
import type { Frame, WindowCall } from '../syntax/ast.ts';
import { applyAffinity } from '../values/affinity.ts';
import { ascending, compareRows } from '../values/order.ts';
import type { Row, SqlValue } from '../values/value.ts';
import { evaluateArguments } from './aggregate.ts';
import { type Execution, MemoryAccount, rowBytes, valueBytes } from './execution.ts';
import {
  collationsOf,
  collectRows,
  nullRow,
  Operator,
  type PlannedExpression,
  project,
  type Sink,
} from './operator.ts';
import type { SortKey } from './sort.ts';
import { type Distances, equalRuns, Frames } from './window-frames.ts';

export interface PlannedWindowCall {
  readonly call: WindowCall['call'];
  readonly args: readonly PlannedExpression[];
  readonly filter: readonly PlannedExpression[];
  readonly frame: Frame;
  readonly distances: Record<keyof Distances, PlannedExpression | undefined>;
  /** The position of the result in a row. */
  readonly slot: number;
  format(): string;
}

export interface PlannedWindow {
  readonly partitionBy: readonly PlannedExpression[];
  /** The values of these keys follow those of `partitionBy`. */
  readonly orderBy: readonly SortKey[];
  readonly calls: PlannedWindowCall[];
}

export class WindowAggregate extends Operator {
  readonly #input: Operator;
  readonly #window: PlannedWindow;
  readonly #keys: readonly PlannedExpression[];
  readonly #width: number;
  readonly #execution: Execution;
  readonly #memory: MemoryAccount;
  readonly #argumentMemory: MemoryAccount;

  /** @param width the number of values in a row, including the results of all windows */
  constructor(input: Operator, window: PlannedWindow, width: number, execution: Execution) {
    super();
    this.#input = input;
    this.#window = window;
    this.#keys = [...window.partitionBy, ...window.orderBy.map(({ expression }) => expression)];
    this.#width = width;
    this.#execution = execution;
    const remedy = 'filter the rows with WHERE';
    this.#memory = new MemoryAccount(execution, 'the window', remedy);
    this.#argumentMemory = new MemoryAccount(execution, 'the window', remedy);
  }

  run(sink: Sink): Steps<void> {
    return this.#memory.releaseAfter(this.#computeAll(sink));
  }

  *#computeAll(sink: Sink): Steps<void> {
    const { partitionBy, orderBy, calls } = this.#window;
    const partitionOrder = ascending(collationsOf(partitionBy));
    const order = [...partitionOrder, ...orderBy];
    const entries: { row: Row; key: Row }[] = [];
    for (const row of yield* collectRows(this.#input, this.#memory)) {
      const key = (yield* project(this.#keys, [row]))[0]!;
      this.#memory.add(rowBytes(key) + 8 * this.#width);
      entries.push({ row: row.concat(nullRow(this.#width - row.length)), key });
    }
    entries.sort((a, b) => compareRows(order, a.key, b.key));
    const rows = entries.map(({ row }) => row);
    const keys = entries.map(({ key }) => key);

    for (const { start, end } of equalRuns(keys, partitionOrder)) {
      const frames = new Frames(keys.slice(start, end), orderBy);
      for (const call of calls) yield* this.#compute(call, rows.slice(start, end), frames);
    }
    yield* this.emitAll(rows, sink);
  }

  /** Stores the results of one call in the rows of one partition. */
  *#compute(planned: PlannedWindowCall, rows: Row[], frames: Frames): Steps<void> {
    const distances = yield* evaluateDistances(planned);
    const args: (Row | undefined)[] = [];
    for (const row of rows) {
      const [values] = yield* evaluateArguments(planned, [row]);
      this.#argumentMemory.add(rowBytes(values ?? []));
      args.push(values);
    }
    const resultFor = resultsOf(planned, {
      args,
      peers: frames.peers,
      frameOf: (row) => frames.of(row, planned.frame, distances),
    });
    for (const [position, row] of rows.entries()) {
      row[planned.slot] = resultFor(position);
      this.#memory.add(valueBytes(row[planned.slot]!));
      if (this.#execution.isPauseDue()) yield PAUSE;
    }
    this.#argumentMemory.release();
  }

  explain(execution: Execution): PlanNode {
    const { calls } = this.#window;
    return this.planNode(execution, {
      operator: 'WindowAgg',
      detail: calls.map((call) => call.format()).join(', '),
      inputs: [this.#input],
      expressions: [...this.#keys, ...calls.flatMap(({ args, filter }) => [...args, ...filter])],
    });
  }
}

/** Returns a function that computes the call for each row of the partition, in order. */
function resultsOf(
  { call, args, frame }: PlannedWindowCall,
  partition: Partition,
): (row: number) => SqlValue {
  if (call.kind === 'call') {
    const [, compute] = WINDOW_FUNCTIONS.get(call.name)!;
    return (row) => compute(row, partition, call.span);
  }
  const isAnchored = frame.start.side === 'PRECEDING' && frame.start.distance === undefined;
  const aggregation = { call, collation: args[0]?.compiled.collation, order: [] };
  return aggregateFrames(aggregation, partition, !isAnchored && frame.exclude === undefined);
}

function* evaluateDistances({ frame, distances }: PlannedWindowCall): Steps<Distances> {
  const values: Distances = {};
  const allowsReal = frame.unit === 'RANGE';
  for (const edge of ['start', 'end'] as const) {
    const expression = distances[edge];
    if (expression === undefined) continue;
    const value = applyAffinity((yield* project([expression], [[]]))[0]![0]!, 'NUMERIC');
    const isNumber = typeof value === 'bigint' || (allowsReal && typeof value === 'number');
    if (!isNumber || value < 0) {
      const expected = `a non-negative ${allowsReal ? 'number' : 'integer'}`;
      throw invalid(`the offset of a window frame must be ${expected}`, frame[edge].distance!.span);
    }
    values[edge] = value;
  }
  return values;
}
