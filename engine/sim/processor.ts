// A simulated CPU. It charges each step for the work that the step has done, and the nodes that
// share it wait for each other, as the roles of one server process share a thread.
//
//     node 1     |receive, decide, send|               |append|
//     node 11                          |write, append  |
//
// 1. The machine observes system calls and bytes. Programs report other work through `meter`.
// 2. Consecutive messages from one peer share their system calls, as they do on a socket. Messages
//    between nodes of one processor need none.
// 3. Compaction and garbage collection are part of the prices per key, so they cause no pauses.

import type { Files } from '../env/files.ts';
import { tracedFiles } from '../env/files-traced.ts';
import type { NodeEffects, NodeId, NodeInput, Work } from '../env/program.ts';

export type Cost = Work | 'receive' | 'send' | 'step' | 'append' | 'sync' | 'byte';

/** The CPU time of one unit of each kind of work, in ticks. */
export type Prices = Readonly<Record<Cost, number>>;

/** Calibrated against Node servers on a 2 GHz Xeon. Decision 0055 has the method and the error. */
export const SERVER_PRICES: Prices = {
  receive: 14,
  send: 24,
  step: 8,
  append: 20,
  sync: 40,
  byte: 0.01,
  admit: 3,
  entry: 2,
  decide: 4,
  index: 5,
  check: 5,
  filter: 0.3,
  feed: 3.5,
  write: 10,
  read: 20,
};

export class Processor {
  /** The time at which the step in progress ends. */
  freeAtTicks = 0;
  /** The time spent on each kind of work so far. */
  readonly spentTicks: Partial<Record<Cost, number>> = {};
  readonly nodes: readonly NodeId[];
  readonly #prices: Prices;
  #stepTicks = 0;
  /** The sender of the latest input, and the peers that have been written to since it changed. */
  #sender: NodeId = 0;
  readonly #written = new Set<NodeId>();

  constructor(nodes: readonly NodeId[], prices: Prices = SERVER_PRICES) {
    this.nodes = nodes;
    this.#prices = prices;
  }

  readonly charge = (cost: Cost, count: number): void => {
    const ticks = count * this.#prices[cost];
    this.#stepTicks += ticks;
    this.spentTicks[cost] = (this.spentTicks[cost] ?? 0) + ticks;
  };

  /** Returns a view of `files` that charges for appends. */
  meterFiles(files: Files): Files {
    return tracedFiles(files, (event) => {
      if (event.type !== 'file.append') return;
      this.charge('append', 1);
      this.charge('byte', event.bytes.length);
    });
  }

  /** Charges for the input and the effects of a step that began now, and returns its duration. */
  finishStep(nowTicks: number, input: NodeInput, { send }: NodeEffects): number {
    const sender = input.type === 'message' ? input.from : 0;
    if (sender === 0 || sender !== this.#sender || nowTicks > this.freeAtTicks) {
      this.#written.clear();
      if (sender !== 0 && !this.nodes.includes(sender)) this.charge('receive', 1);
    }
    this.#sender = sender;
    this.charge('step', 1);
    if (input.type === 'durable') this.charge('sync', 1);
    if (input.type === 'message') this.charge('byte', input.bytes.length);
    for (const { to, bytes } of send) {
      this.charge('byte', bytes.length);
      if (!this.nodes.includes(to) && !this.#written.has(to)) this.charge('send', 1);
      this.#written.add(to);
    }
    const ticks = Math.round(this.#stepTicks);
    this.#stepTicks = 0;
    this.freeAtTicks = Math.max(this.freeAtTicks, nowTicks) + ticks;
    return ticks;
  }
}
