// A simulated cluster with shortcuts for tests of the coordinator.

import { DATABASE_CODEC } from '../../../engine/distributed/codec.ts';
import type { CoordinatorView } from '../../../engine/distributed/coordinator/coordinator.ts';
import type { CoordinatorState } from '../../../engine/distributed/coordinator/state.ts';
import type { DatabaseView } from '../../../engine/distributed/coordinator/view.ts';
import type { DatabaseMessage, MessageOf } from '../../../engine/distributed/messages.ts';
import { TICKS_PER_MS, type WorldEvent } from '../../../engine/index.ts';
import { FIRST_CLIENT } from '../../../engine/sim/cluster-world.ts';
import type { DatabaseSetup } from '../../../engine/sim/database/database-world.ts';
import { databaseWorld } from '../../../engine/sim/database/database-world.ts';
import type { World } from '../../../engine/sim/world.ts';

export class TestCluster {
  readonly world: World;
  readonly #events: WorldEvent[] = [];
  readonly #messages: Uint8Array[] = [];

  constructor(setup: DatabaseSetup = {}, seed = 1) {
    this.world = databaseWorld({
      ...setup,
      seed,
      coordinator: { balances: false, silentTicks: 400 * TICKS_PER_MS, ...setup.coordinator },
      trace: (event) => this.#events.push(event),
      describe: (bytes) => {
        this.#messages.push(bytes.slice());
        return { name: '', note: '' };
      },
    });
    this.run(1_000);
  }

  get #leading(): CoordinatorView | undefined {
    return this.world.nodes
      .map((node) => this.world.node(node).program as CoordinatorView | undefined)
      .find((program) => program?.raft?.role === 'leader');
  }

  get leader(): number {
    return this.#leading?.raft?.leader ?? 0;
  }

  get state(): CoordinatorState {
    return this.#leading!.machine!.state;
  }

  get view(): DatabaseView {
    return this.#leading!.handler!.view(this.#leading!.raft!)!;
  }

  run(ms: number): void {
    this.world.run(ms * TICKS_PER_MS);
  }

  /** Runs until the condition holds, for at most 30 simulated seconds. */
  until(condition: () => boolean): void {
    for (let ms = 0; !condition(); ms += 10) {
      if (ms > 30_000) throw new Error(`timed out waiting for ${condition}`);
      this.run(10);
    }
  }

  send(command: object): void {
    this.world.act({ do: 'command', node: FIRST_CLIENT, command });
  }

  /** Runs a transaction or an administrative command, and returns the event that ends it. */
  call(command: object): { readonly outcome: string; readonly value?: unknown } {
    const from = this.#events.length;
    const end = () =>
      this.#events
        .slice(from)
        .find((event) => event.type === 'transaction.end' || event.type === 'database.change');
    this.send(command);
    this.until(() => end() !== undefined);
    return end()!;
  }

  events<T extends WorldEvent['type']>(type: T): Extract<WorldEvent, { type: T }>[] {
    return this.#events.filter((e): e is Extract<WorldEvent, { type: T }> => e.type === type);
  }

  messages<T extends DatabaseMessage['type']>(type: T): MessageOf<T>[] {
    const all = this.#messages.map((bytes) => DATABASE_CODEC.peek(bytes));
    return all.filter((message) => message?.type === type) as MessageOf<T>[];
  }
}
