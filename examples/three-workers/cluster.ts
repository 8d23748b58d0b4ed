// The main thread, which starts three workers, connects them with MessageChannels, and acts as
// their client.
//
//        worker 1 ─────── worker 2
//             \    \    /    /          each line is a MessageChannel
//              \   client   /
//               \    |     /
//                 worker 3

import { client, type Driven, drive, memoryFiles, type WorldEvent } from '../../engine/index.ts';
import { connect } from './channels.ts';
import type { Invitation } from './server.ts';

const SERVERS = [1, 2, 3] as const;
const CLIENT = 100;

/** Starts a worker and sends it the invitation, transferring the ports. */
export type Start = (invitation: Invitation, ports: MessagePort[]) => Stoppable;
export interface Stoppable {
  /** Resolves when the server is running, or rejects with the error that prevented it. */
  readonly ready: Promise<unknown>;
  stop(): void | Promise<void>;
}

/** Waits until every server is running. If one fails to start, stops them all and throws its error. */
export async function allReady(workers: readonly Stoppable[]): Promise<void> {
  try {
    await Promise.all(workers.map(({ ready }) => ready));
  } catch (error) {
    await Promise.all(workers.map((worker) => worker.stop()));
    throw error;
  }
}

/** The result of a request. */
export type Outcome = Extract<WorldEvent, { type: 'client.return' }>;

export class Cluster {
  readonly #workers = new Map<number, Stoppable>();
  readonly #waiting: ((outcome: Outcome) => void)[] = [];
  readonly #client: Driven;

  private constructor(workers: Map<number, Stoppable>, driven: (trace: Trace) => Driven) {
    this.#workers = workers;
    this.#client = driven((event) => {
      if (event.type === 'client.return') this.#waiting.shift()?.(event);
    });
  }

  /** @param place returns the location of a server's files */
  static async open(start: Start, place: (id: number) => string): Promise<Cluster> {
    const ports = connect([...SERVERS, CLIENT]);
    const workers = new Map<number, Stoppable>();
    for (const id of SERVERS) {
      const own = ports.get(id) as Map<number, MessagePort>;
      const role = { role: 'replica', voters: SERVERS } as const;
      const invitation = { id, ...role, ports: own, place: place(id) };
      workers.set(id, start(invitation, [...own.values()]));
    }
    await allReady([...workers.values()]);
    const volume = await memoryFiles().mount();
    const channels = ports.get(CLIENT) as Map<number, MessagePort>;
    const program = client({ servers: SERVERS, timeoutTicks: 200_000, giveUpTicks: 60_000_000 });
    return new Cluster(workers, (trace) => drive(program, { id: CLIENT, volume, channels, trace }));
  }

  put(key: string, value: string): Promise<Outcome> {
    return this.#call({ call: 'put', key, value });
  }

  get(key: string): Promise<Outcome> {
    return this.#call({ call: 'get', key });
  }

  /** Stops a server abruptly. */
  async kill(id: number): Promise<void> {
    await this.#workers.get(id)?.stop();
    this.#workers.delete(id);
  }

  async close(): Promise<void> {
    await this.#client.stop();
    for (const id of SERVERS) await this.kill(id);
  }

  #call(command: object): Promise<Outcome> {
    return new Promise((resolve) => {
      this.#waiting.push(resolve);
      this.#client.command(command);
    });
  }
}

type Trace = (event: WorldEvent) => void;
