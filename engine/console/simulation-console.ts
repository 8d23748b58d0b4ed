// The controls that both simulated clusters have in the devtools console: time, faults, events and
// files. Each control that changes the cluster is a simulator action, which a subclass records.

import { type NodeId, TICKS_PER_MS } from '../env/program.ts';
import type { Survival, WorldAction } from '../sim/actions.ts';
import { FIRST_CLIENT } from '../sim/cluster-world.ts';
import { FIRST_STORAGE, programOf } from '../sim/database/database-world.ts';
import type { NodeView, World, WorldOptions } from '../sim/world.ts';
import type { ReplicaView } from '../teaching/raft-kv/replica.ts';
import type { WorldEvent } from '../trace/events.ts';
import { printEvent } from '../trace/print.ts';
import { type Recorded, Recorder } from '../trace/recorder.ts';
import {
  checkGroups,
  checkMs,
  checkSeed,
  checkServer,
  checkSurvival,
  checkText,
  nameOf,
  RUN_MS_MAX,
  type Server,
} from './cluster-arguments.ts';
import { printHelp } from './help.ts';
import {
  type DumpOptions,
  type FileCopy,
  type FileRow,
  filesOfDisk,
  findFile,
  printDump,
  printFiles,
} from './print-files.ts';

export interface SimulationOptions {
  /** The seed for all randomness in the simulation. Default 1. */
  readonly seed?: number;
  /** Prints every event as it happens. */
  readonly watch?: boolean;
}

/** The owner of a world. */
type Host = { readonly world: World };
type Setup = Pick<WorldOptions, 'seed' | 'trace' | 'stamp'>;

const RUN_MS = 1000;
const EVENTS_SHOWN = 20;

export abstract class SimulationConsole<H extends Host = Host> {
  protected readonly simulation: Simulation<H>;

  constructor(simulation: Simulation<H>) {
    this.simulation = simulation;
  }

  /** Applies any simulator action, such as `act({ do: 'clock', node: 1, ratePpm: 50000 })`. */
  abstract act(action: WorldAction): string;

  // Time.

  /** Milliseconds of virtual time since the start. */
  get nowMs(): number {
    return this.simulation.world.nowMs;
  }

  /** Advances virtual time by `ms` and returns a summary of the cluster's state. */
  run(ms: number = RUN_MS): string {
    return this.act({ do: 'run', ticks: Math.round(checkMs(ms) * TICKS_PER_MS) });
  }

  /** Runs until the next event and returns it as text. */
  step(): string {
    const { world, recorder } = this.simulation;
    const before = world.events;
    this.act({ do: 'run', ticks: RUN_MS_MAX * TICKS_PER_MS, events: 1 });
    const added = recorder.entries.filter(({ index }) => index >= before);
    return added.map(lineOf).join('\n');
  }

  // Faults.

  /** Cuts a server's power. `survive` selects how much unsynced data its disk keeps. */
  crash(server: Server, survive?: Survival): string {
    const kept = checkSurvival(survive);
    return this.act({ do: 'crash', node: this.#nodeOf(server), ...(kept && { survive: kept }) });
  }

  restart(server: Server): string {
    return this.act({ do: 'restart', node: this.#nodeOf(server) });
  }

  /** Suspends a server until `resume`. Its incoming messages are queued. */
  pause(server: Server): string {
    return this.act({ do: 'pause', node: this.#nodeOf(server) });
  }

  resume(server: Server): string {
    return this.act({ do: 'resume', node: this.#nodeOf(server) });
  }

  /**
   * Partitions the network, as in `partition([1, 2], [3, 4, 5])`. Servers can reach only their own
   * group, but clients can reach every server. A single group is separated from all other servers.
   */
  partition(...groups: (readonly Server[])[]): string {
    return this.act({ do: 'partition', groups: checkGroups(this.simulation.servers, groups) });
  }

  /** Restores all network links. */
  heal(): string {
    return this.act({ do: 'heal' });
  }

  // Inspection.

  /** Prints and returns the voter that leads in the highest term, or 0 if there is none. */
  leader(): number {
    const { node = 0 } = this.simulation.leader ?? {};
    console.info(node === 0 ? 'There is no leader.' : `${nameOf(node)} (node ID ${node}) leads.`);
    return node;
  }

  /** Prints and returns the latest events, `events(50)`, or one type, `events('raft.vote')`. */
  events(what: number | string = EVENTS_SHOWN): readonly Recorded<WorldEvent>[] {
    const { entries } = this.simulation.recorder;
    const found =
      typeof what === 'number'
        ? entries.slice(Math.max(0, entries.length - what))
        : entries.filter(({ event }) => event.type.startsWith(checkText('type', what)));
    const none = `None of the ${entries.length} events matches; events() prints the latest.`;
    console.info(found.map(lineOf).join('\n') || none);
    return found;
  }

  /** A hash of all events so far. The same run has the same hash on every platform. */
  get hash(): string {
    return this.simulation.recorder.hash;
  }

  /** Prints and returns the files on a server's disk. */
  files(server: Server): FileRow[] {
    return printFiles(this.#filesOf(server));
  }

  /** Prints the bytes of the file with this name, or of the last one whose name contains it. */
  dump(server: Server, name: string, options?: DumpOptions): void {
    printDump(findFile(this.#filesOf(server), name), options);
  }

  help(): void {
    printHelp(this.simulation.name);
  }

  #nodeOf(server: Server): NodeId {
    return checkServer(this.simulation.servers, server);
  }

  #filesOf(server: Server): FileCopy[] {
    return filesOfDisk(this.simulation.world.node(this.#nodeOf(server)).disk);
  }
}

/** A recorded world, and the descriptions of its state. */
export class Simulation<H extends Host> {
  /** The usual name of the console's variable. */
  readonly name: 'c' | 'd';
  readonly recorder = new Recorder<WorldEvent>();
  readonly host: H;
  readonly world: World;
  readonly servers: readonly NodeId[];
  /** The servers that run Raft. */
  readonly voters: readonly NodeId[];

  constructor(
    name: 'c' | 'd',
    { seed = 1, watch }: SimulationOptions,
    create: (setup: Setup) => H,
  ) {
    const { recorder } = this;
    this.name = name;
    this.host = create({
      seed: checkSeed(seed),
      trace(event) {
        recorder.trace(event);
        if (watch) console.log(lineOf(recorder.entries.at(-1) as Recorded<WorldEvent>));
      },
      stamp: (node, timeTicks) => Object.assign(recorder, { node, timeTicks }),
    });
    this.world = this.host.world;
    this.servers = this.world.nodes.filter((node) => node < FIRST_CLIENT);
    this.voters = this.servers.filter((node) => node < FIRST_STORAGE);
  }

  /** The voter that considers itself leader in the highest term. */
  get leader(): { node: NodeId; term: number } | undefined {
    const leaders = this.voters.flatMap((node) => {
      const status = programOf<Partial<ReplicaView>>(this.world, node)?.raft?.status();
      return status?.role === 'leader' ? [{ node, term: status.term }] : [];
    });
    return leaders.sort((a, b) => b.term - a.term)[0];
  }

  /** Summarizes the state, as in `1200 ms: C leads in term 2; A is down`. */
  summary(progress: string): string {
    const { violation, nowMs } = this.world;
    if (violation) return `${violation.invariant} was violated: ${violation.message}`;
    const states = this.#stopped(this.servers).map(({ id, state }) => `${nameOf(id)} is ${state}`);
    return [`${nowMs} ms: ${progress}`, ...states].join('; ');
  }

  /** Explains why a request has not succeeded. */
  failure(): string {
    const { name, voters } = this;
    const remedies = this.#stopped(voters).map(
      ({ id, state }) => `${name}.${state === 'paused' ? 'resume' : 'restart'}('${nameOf(id)}')`,
    );
    const running = voters.length - remedies.length;
    return running * 2 > voters.length
      ? `The request timed out. A majority is running, but a server that it needs is down or cut off, or an election is in progress. Try ${name}.status(), ${name}.heal() or ${name}.run(1000).`
      : `The request timed out, because reads and writes need a majority of the ${voters.length} Raft servers, and ${running} ${running === 1 ? 'is' : 'are'} running. Try ${remedies.join(', ')}.`;
  }

  #stopped(nodes: readonly NodeId[]): NodeView[] {
    return nodes.map((node) => this.world.node(node)).filter(({ state }) => state !== 'up');
  }
}

/** Formats an event, as in `  812.4 ms  C  raft.vote ...`. */
function lineOf({ timeTicks, node, event }: Recorded<WorldEvent>): string {
  return `${(timeTicks / TICKS_PER_MS).toFixed(1).padStart(8)} ms  ${nameOf(node)}  ${printEvent(event)}`;
}
