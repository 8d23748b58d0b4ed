// Carries out changes to the range map that take several steps, as an operator's script would.

import { FIRST_CLIENT, TICKS_PER_MS, type WorldEvent } from '../../../kit/engine.ts';
import type { DatabaseWorld } from '../../../systems/database/world.ts';

type Change =
  | { readonly split: string }
  /** Moves all replicas of the range that contains the key. */
  | { readonly move: string; readonly to: readonly number[] };

/** A command that got no response is repeated after this long. */
const TIMEOUT_TICKS = 1_000 * TICKS_PER_MS;

export class Mover {
  readonly #world: DatabaseWorld;
  readonly #changes: Change[] = [];
  #busyUntilTicks = 0;

  constructor(world: DatabaseWorld) {
    this.#world = world;
  }

  get isIdle(): boolean {
    return this.#changes.length === 0;
  }

  /** Queues a change. Changes are made in order. */
  add(change: Change): void {
    this.#changes.push(change);
  }

  observe({ type }: WorldEvent): void {
    if (type === 'database.change') this.#busyUntilTicks = 0;
  }

  /** Sends the next command, unless the previous one is still in flight. */
  work(nowTicks: number): void {
    const [change] = this.#changes;
    if (change === undefined || nowTicks < this.#busyUntilTicks) return;
    const command = this.#commandFor(change);
    if (command === 'done') this.#changes.shift();
    if (typeof command === 'string') return;
    this.#busyUntilTicks = nowTicks + TIMEOUT_TICKS;
    this.#world.act({ do: 'command', node: FIRST_CLIENT, command });
  }

  #commandFor(change: Change): object | 'done' | 'wait' {
    const key = 'split' in change ? change.split : change.move;
    const range = this.#world.rangeOf(key);
    if (range === undefined) return 'wait';
    if ('split' in change) return range.start === key ? 'done' : { admin: 'split', at: key };
    const { copies } = range;
    const isReplaced = (node: number) => copies.some(({ replaces }) => replaces === node);
    const from = copies.find(({ node }) => !change.to.includes(node) && !isReplaced(node))?.node;
    const to = change.to.find((node) => !copies.some((copy) => copy.node === node));
    if (from === undefined || to === undefined) return 'done';
    // A server that is down would hold up every later change.
    if (this.#world.simulator.node(to).state === 'down') return 'done';
    return { admin: 'move', key, from, to };
  }
}
