// A simulated cluster deployed like a real one: three servers and no spare, each running a
// coordinator and a storage server behind the identity checks of `ferrisdb serve`.
//
//     const cluster = new Deployment({ seed: 1 });
//     cluster.kill(3);
//     cluster.request({ run: 'put', key: 'k', value: 'v' });   // runs until the client has a result
//
// Server N consists of the nodes N and 10 + N. Unlike the two halves of a real server, they have
// separate disks and clocks, so the methods below apply each fault to both.

import type { AdminCall } from '../../distributed/client/admin.ts';
import type { CoordinatorView } from '../../distributed/coordinator/coordinator.ts';
import { type GatedOptions, gated, payloadOf } from '../../distributed/identity/gated-program.ts';
import { nameDatabaseMessage } from '../../distributed/name-message.ts';
import type { StorageView } from '../../distributed/storage/view.ts';
import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import type { WorldEvent } from '../../trace/events.ts';
import type { WorldAction } from '../actions.ts';
import { FIRST_CLIENT } from '../cluster-world.ts';
import type { ProgramCall } from '../workload/programs.ts';
import type { World } from '../world.ts';
import { databaseNodes, databaseWorld, FIRST_STORAGE, programOf } from './database-world.ts';

export type DeploymentOptions = Parameters<typeof databaseWorld>[0];

/** The result of a transaction, as its client saw it. */
export interface RequestResult {
  readonly isCommitted: boolean;
  /** The transaction's return value, or the reason for its failure. */
  readonly value: string;
  readonly latencyMs: number;
}

type Gate = ReturnType<ReturnType<typeof gated>>;

export const SERVERS: readonly NodeId[] = [1, 2, 3];

const WAIT_MS_MAX = 30_000;
const ADMIN_ATTEMPTS_MAX = 20;
const HANDSHAKE = { name: 'handshake', note: '' };

/** The coordinator node and the storage node of a server. */
export function nodesOf(server: NodeId): [coordinator: NodeId, storage: NodeId] {
  return [server, FIRST_STORAGE + server - 1];
}

/** Suspends a node until it is resumed. Its wall clock advances by `ticks`; its timers do not. */
export function sleepActions(node: NodeId, ticks: number): WorldAction[] {
  return [
    { do: 'pause', node },
    { do: 'clock', node, jumpTicks: -ticks, wallStepTicks: ticks },
  ];
}

function roleOf(node: NodeId): GatedOptions['role'] {
  if (node < FIRST_STORAGE) return 'coordinator';
  return node < FIRST_CLIENT ? 'storage' : 'client';
}

export class Deployment {
  readonly world: World;
  /** The last client is reserved for `request`. */
  readonly #client: NodeId;
  readonly #results: Extract<WorldEvent, { type: 'transaction.end' }>[] = [];
  readonly #eventCounts = new Map<WorldEvent['type'], number>();
  readonly #latest = new Map<WorldEvent['type'], WorldEvent>();

  constructor(options: DeploymentOptions) {
    const { trace, stamp, describe = nameDatabaseMessage } = options;
    const founders = SERVERS.slice(0, options.founders);
    this.#client = databaseNodes(options).clients.at(-1) as NodeId;
    let source: NodeId = 0;
    this.world = databaseWorld({
      wrap: (program, node) => gated(program, { founders, role: roleOf(node) }),
      ...options,
      describe: (bytes) => {
        const payload = payloadOf(bytes);
        return payload === undefined ? HANDSHAKE : describe(payload);
      },
      stamp: (node, timeTicks) => {
        source = node;
        stamp?.(node, timeTicks);
      },
      trace: (event) => {
        this.#record(event, source);
        trace?.(event);
      },
    });
  }

  /** The server that leads the newest term, if any server is a leader. */
  get leader(): NodeId | undefined {
    const termOf = (server: NodeId) => this.coordinator(server)?.raft?.term ?? 0;
    const leaders = SERVERS.filter((server) => this.coordinator(server)?.raft?.role === 'leader');
    return leaders.sort((a, b) => termOf(b) - termOf(a))[0];
  }

  coordinator(server: NodeId): CoordinatorView | undefined {
    return programOf(this.world, server);
  }

  storage(server: NodeId): StorageView | undefined {
    return programOf(this.world, nodesOf(server)[1]);
  }

  /** Whether a node has passed the identity checks. */
  admission(node: NodeId): Gate['state'] | 'down' {
    const gate = this.world.node(node).program as Partial<Gate> | undefined;
    return gate === undefined ? 'down' : (gate.state ?? 'running');
  }

  /** What a running node knows about itself and its peers. */
  identity(node: NodeId): Gate['identity'] | undefined {
    return (this.world.node(node).program as Partial<Gate> | undefined)?.identity;
  }

  /** The number of events of this type so far, on all nodes. */
  count(type: WorldEvent['type']): number {
    return this.#eventCounts.get(type) ?? 0;
  }

  /** The most recent event of this type on the client that `request` uses. */
  latest<T extends WorldEvent['type']>(type: T): Extract<WorldEvent, { type: T }> | undefined {
    return this.#latest.get(type) as Extract<WorldEvent, { type: T }> | undefined;
  }

  kill(server: NodeId): void {
    for (const node of nodesOf(server)) this.world.act({ do: 'crash', node });
  }

  start(server: NodeId): void {
    for (const node of nodesOf(server)) this.world.act({ do: 'restart', node });
  }

  /** Deletes the directory of a stopped server. */
  wipe(server: NodeId): void {
    for (const node of nodesOf(server)) this.world.act({ do: 'disk', node, fault: 'empty' });
  }

  /** Sets every server's wall clock to `offsetMs` ahead of the true time. */
  setWallClocks(offsetMs: number): void {
    const { world } = this;
    for (const node of SERVERS.flatMap(nodesOf)) {
      const errorTicks = world.node(node).clock.readWall(world.nowTicks) - world.nowTicks;
      world.act({ do: 'clock', node, wallStepTicks: offsetMs * TICKS_PER_MS - errorTicks });
    }
  }

  /** Suspends all nodes for `ms`, as closing a laptop's lid would. */
  sleep(ms: number): void {
    const { world } = this;
    for (const node of world.nodes)
      for (const action of sleepActions(node, ms * TICKS_PER_MS)) world.act(action);
    this.wait(ms);
    for (const node of world.nodes) world.act({ do: 'resume', node });
  }

  wait(ms: number): void {
    this.world.run(ms * TICKS_PER_MS);
  }

  /** Runs until the condition holds. Returns false after a timeout or an invariant violation. */
  waitUntil(condition: () => boolean, timeoutMs: number = WAIT_MS_MAX): boolean {
    const deadlineMs = this.world.nowMs + timeoutMs;
    while (!condition()) if (this.world.nowMs > deadlineMs || !this.world.step()) return false;
    return true;
  }

  /** Runs one transaction until it commits or its client gives up. */
  request(call: ProgramCall): RequestResult {
    const startMs = this.world.nowMs;
    this.#results.length = 0;
    this.world.act({ do: 'command', node: this.#client, command: call });
    this.waitUntil(() => this.#results.length > 0);
    const [result] = this.#results;
    return {
      isCommitted: result?.outcome === 'committed',
      value: result?.value || 'no response',
      latencyMs: this.world.nowMs - startMs,
    };
  }

  /** Repeats an administrative request until it takes effect. Returns false if it never does. */
  administer(call: AdminCall): boolean {
    for (let attempt = 0; attempt < ADMIN_ATTEMPTS_MAX; attempt++) {
      this.#latest.delete('database.change');
      this.world.act({ do: 'command', node: this.#client, command: call });
      this.waitUntil(() => this.#latest.has('database.change'));
      if (this.latest('database.change')?.outcome === 'done') return true;
      this.wait(500);
    }
    return false;
  }

  #record(event: WorldEvent, node: NodeId): void {
    this.#eventCounts.set(event.type, this.count(event.type) + 1);
    if (node === this.#client) this.#latest.set(event.type, event);
    // The client retries after a conflict, so a conflict is not a result.
    if (node === this.#client && event.type === 'transaction.end' && event.outcome !== 'conflict')
      this.#results.push(event);
  }
}
