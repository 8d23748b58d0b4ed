// Runs an incident's script twice, on the real engine and on one without the fix, and captures a
// frame of each simulated cluster after every step.

import { Deployment, FIRST_STORAGE, TICKS_PER_MS } from '../../../kit/engine.ts';
import type { Frame, Incident, RequestFrame, ServerFrame, StepText } from './incident-scenario.ts';

export const [A, B, C] = [1, 2, 3];
export const SERVERS = [A, B, C];

/** Longer than any election timeout. */
const ELECTION_TICKS = 300 * TICKS_PER_MS;

export interface Step extends StepText {
  /** Performs the step, and returns the client's request if the figure should list it. */
  readonly run: (cluster: Deployment) => RequestFrame | undefined;
}

/** The state of one server after a step. */
export interface ServerObservation {
  readonly cluster: Deployment;
  readonly server: number;
  /** The read requests that were sent to the server during the step. */
  readonly reads: number;
}

export interface Script {
  readonly id: string;
  /** The version of its share links. Default: 1. */
  readonly version?: number;
  /** The engine in which a mutant undoes the fix. */
  readonly broken: typeof Deployment;
  /** Scales the tail's limit down, and shows the tail in the figure. */
  readonly tailBytesMax?: number;
  /** Labels a server's disk. Returning undefined keeps the previous label. */
  readonly label: (observation: ServerObservation) => string | undefined;
  /** The first step sets up the initial state. */
  readonly steps: readonly Step[];
}

export function record(script: Script, seed: number): Incident {
  const broken = new Recording(script.broken, script, seed);
  const fixed = new Recording(Deployment, script, seed);
  return {
    id: script.id,
    version: script.version ?? 1,
    steps: script.steps.map(({ run, ...text }) => ({
      type: 'incident.step',
      ...text,
      broken: broken.capture(run),
      fixed: fixed.capture(run),
    })),
  };
}

/** One run of a script. */
class Recording {
  readonly #script: Script;
  readonly #cluster: Deployment;
  readonly #reads = new Map<number, number>();
  readonly #evicted = new Set<number>();
  #frame: Frame = { servers: [], requests: [] };

  constructor(Engine: typeof Deployment, script: Script, seed: number) {
    const { tailBytesMax } = script;
    const cluster = new Engine({
      seed,
      coordinator: tailBytesMax === undefined ? {} : { tailBytesMax },
      trace: (event) => {
        if (event.type === 'coordinator.evict') this.#evicted.add(serverOf(event.node));
        if (event.type === 'net.send' && event.name === 'read') this.#countRead(serverOf(event.to));
      },
    });
    // Firing A's election timer first makes A the leader with any seed.
    cluster.waitUntil(() => SERVERS.every((server) => cluster.coordinator(server)?.raft));
    cluster.world.act({ do: 'clock', node: A, jumpTicks: ELECTION_TICKS });
    this.#script = script;
    this.#cluster = cluster;
  }

  /** Runs one step and returns the state after it. */
  capture(run: Step['run']): Frame {
    this.#reads.clear();
    const request = run(this.#cluster);
    const { requests } = this.#frame;
    const bytesMax = this.#script.tailBytesMax;
    const bytes = this.#cluster.coordinator(A)?.machine?.state.tail.bytes ?? 0;
    this.#frame = {
      servers: SERVERS.map((server) => ({
        status: this.#statusOf(server),
        label: this.#labelOf(server),
      })),
      requests: request === undefined ? requests : [...requests, request],
      ...(bytesMax !== undefined && { tail: { bytes, bytesMax } }),
    };
    return this.#frame;
  }

  #countRead(server: number): void {
    this.#reads.set(server, (this.#reads.get(server) ?? 0) + 1);
  }

  #statusOf(server: number): ServerFrame['status'] {
    if (this.#evicted.has(server)) return 'evicted';
    const admission = this.#cluster.admission(server);
    if (admission === 'running') return this.#cluster.leader === server ? 'leader' : 'follower';
    return admission === 'refused' ? 'rejected' : admission;
  }

  #labelOf(server: number): string {
    const reads = this.#reads.get(server) ?? 0;
    const label = this.#script.label({ cluster: this.#cluster, server, reads });
    return label ?? this.#frame.servers[server - A]?.label ?? '';
  }
}

function serverOf(storageNode: number): number {
  return storageNode - FIRST_STORAGE + A;
}
