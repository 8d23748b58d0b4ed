// The world of the comparison figure, which applies each step of a workload to both an LSM
// tree and a B-tree.
//
// 1. Every event is stamped with its source: node 0 is the client, 1 the store and 2 the B-tree.
// 2. Only structural changes and reads of pages and blocks are traced. The client reports the I/O
//    counts after each batch or scan, and after every few point reads.

import type { EngineEvent } from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import type { Counted } from '../../../systems/store/counted-files.ts';
import { BTreeSide, LsmSide, type Side, type Sizes } from './sides.ts';
import { type Load, SCAN_KEYS, type Step, Workload } from './workload.ts';

export type BothAction = ({ readonly do: 'open' } & Sizes) | ({ readonly do: 'load' } & Load);

export type ClientEvent =
  | ({ readonly type: 'client.open' } & Sizes)
  | ({ readonly type: 'client.load' } & Load)
  | { readonly type: 'client.write'; readonly keys: number; readonly names: readonly string[] }
  | { readonly type: 'client.get'; readonly key: string }
  | { readonly type: 'client.scan'; readonly from: string; readonly limit: number }
  | {
      readonly type: 'client.measure';
      /** The total so far of keys written, keys read and scans. */
      readonly operations: number;
      readonly keys: number;
      readonly counted: readonly [lsm: Counted, btree: Counted];
    };

export type BothEvent = EngineEvent | ClientEvent;

const TRACED_TYPES: ReadonlySet<string> = new Set<EngineEvent['type']>([
  'btree.page.read',
  'btree.page.write',
  'btree.split',
  'btree.merge',
  'btree.commit',
  'btree.vacuum',
  'table.finish',
  'table.block.read',
  'manifest.edit',
  'compaction.begin',
  'compaction.move',
  'compaction.end',
  'store.flush.begin',
  'store.flush.end',
]);

/** The number of point reads between two measurements. */
const READS_MEASURED = 8;

export class BothWorld {
  readonly #context: Context<BothEvent>;
  readonly #workload: Workload;
  #sides: readonly [Side, Side] | undefined;
  #operations = 0;

  constructor(context: Context<BothEvent>) {
    this.#context = context;
    this.#workload = new Workload(context.seed);
  }

  apply(action: BothAction): void | Iterator<void> {
    if (action.do === 'open') {
      if (this.#sides === undefined) this.#open(action);
    } else if (this.#sides !== undefined) return this.#load(this.#sides, action);
  }

  #open({ do: _, ...sizes }: { readonly do: 'open' } & Sizes): void {
    this.#emit({ type: 'client.open', ...sizes });
    this.#sides = [
      new LsmSide(sizes, this.#tracerFor(1)),
      new BTreeSide(sizes, this.#tracerFor(2)),
    ];
    this.#measure(this.#sides);
  }

  *#load(
    sides: readonly [Side, Side],
    { do: _, ...load }: { readonly do: 'load' } & Load,
  ): Generator<void> {
    this.#emit({ type: 'client.load', ...load });
    let unmeasured = 0;
    for (const step of this.#workload.steps(load)) {
      this.#emit(eventOf(step));
      for (const [index, side] of sides.entries()) {
        this.#context.stamp(index + 1, this.#operations);
        applyStep(side, step);
      }
      yield;
      this.#operations += step.do === 'write' ? step.operations.length : 1;
      unmeasured++;
      if (step.do === 'get' && unmeasured < READS_MEASURED) continue;
      this.#measure(sides);
      unmeasured = 0;
    }
    if (unmeasured > 0) this.#measure(sides);
  }

  #measure([lsm, btree]: readonly [Side, Side]): void {
    this.#emit({
      type: 'client.measure',
      operations: this.#operations,
      keys: this.#workload.keys,
      counted: [lsm.counted, btree.counted],
    });
  }

  #emit(event: ClientEvent): void {
    this.#context.stamp(0, this.#operations);
    this.#context.trace(event);
  }

  #tracerFor(node: number): (event: EngineEvent) => void {
    return (event) => {
      if (!TRACED_TYPES.has(event.type)) return;
      this.#context.stamp(node, this.#operations);
      this.#context.trace(event);
    };
  }
}

function eventOf(step: Step): ClientEvent {
  if (step.do === 'get') return { type: 'client.get', key: step.key };
  if (step.do === 'scan') return { type: 'client.scan', from: step.from, limit: SCAN_KEYS };
  const names = step.operations.map(([key]) => key);
  return { type: 'client.write', keys: names.length, names };
}

/** Applies a step to one structure. */
export function applyStep(side: Side, step: Step): void {
  if (step.do === 'write') side.write(step.operations);
  else if (step.do === 'get') side.get(step.key);
  else side.scan(step.from, SCAN_KEYS);
}
