// Drives a program on the real clock, with real files and a real network.
//
//     network ─────┐                       ┌──> network
//     timer, disk ─┴─> inputs ──> step ────┴──> timer
//                      one at a time
//
// The same program runs in engine/sim; see engine/env/program.ts for the contract. What
// carries its messages is a `Network` (network.ts): ports between threads, channels between
// tabs, sockets between processes.
//
// 1. One input at a time, in the order in which they came. Before the next one the files
//    have their upkeep, if they are due for it.
// 2. When the program throws, it is not called again: the network and the files are closed.

import { Random } from '../base/random.ts';
import type { Volume } from '../env/files.ts';
import { prefixedFiles } from '../env/prefixed-files.ts';
import type { NodeId, NodeInput, Program, RunningProgram } from '../env/program.ts';
import type { WorldTrace } from '../trace/events.ts';
import { type Channel, channelNetwork } from './channel-network.ts';
import type { Network } from './network.ts';

/** How its messages travel: one of the two. */
export type Connected =
  | { readonly network: Network; readonly channels?: undefined }
  /** A channel to each peer. What is sent to another node is lost. */
  | { readonly network?: undefined; readonly channels: ReadonlyMap<NodeId, Channel> };

export type DriveOptions = Connected & {
  readonly id: NodeId;
  /** Mounted files; the driver closes them. */
  readonly volume: Volume;
  readonly trace?: WorldTrace | undefined;
  /** Microseconds since 1970, never going back; the platform's clock by default. */
  readonly nowTicks?: (() => number) | undefined;
  /** By default from the platform's source of chance. */
  readonly random?: Random | undefined;
};

/** A program that is being driven. */
export interface Driven {
  /** What `env/program.ts` calls a command. */
  command(command: unknown): void;
  /** Ends it between two inputs; network and files are closed. */
  stop(): Promise<void>;
  /** When it has ended: what the program or its files threw, or undefined if it was stopped. */
  readonly ended: Promise<unknown>;
}

/** A timer can't wait longer than 2^31 ms; this is close enough to never, and it is set again. */
const WAIT_MS_MAX = 1e9;

/** Boots the program, and runs it until it throws or is stopped. */
export function drive(program: Program, options: DriveOptions): Driven {
  return new Driver(program, options);
}

class Driver implements Driven {
  readonly ended: Promise<unknown>;
  readonly #options: DriveOptions;
  readonly #network: Network;
  readonly #nowTicks: () => number;
  readonly #inputs: NodeInput[] = [{ type: 'start' }];
  #running: RunningProgram | undefined;
  #wakeAtTicks: number | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isStopping = false;
  /** Called when an input is there, or when it is time to stop. */
  #rouse: () => void = () => {};

  constructor(program: Program, options: DriveOptions) {
    this.#options = options;
    this.#network = options.network ?? channelNetwork(options.channels);
    this.#nowTicks = options.nowTicks ?? platformTicks;
    this.ended = this.#live(program).then(
      () => this.#close(undefined),
      (error: unknown) => this.#close(error),
    );
  }

  command(command: unknown): void {
    this.#hear({ type: 'command', command });
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    this.#rouse();
    await this.ended;
  }

  async #live(program: Program): Promise<void> {
    const { id, volume, trace, random = chance() } = this.#options;
    // A view of its own: a program that listens to its files, as a store does, must not deafen this.
    const files = prefixedFiles(volume.files, '');
    const wallClockMs = this.#options.nowTicks === undefined ? () => Date.now() : undefined;
    this.#running = program({ id, files, random, trace, wallClockMs });
    this.#listen();
    while (!this.#isStopping) {
      const input = this.#inputs.shift();
      if (input === undefined) await new Promise<void>((resolve) => (this.#rouse = resolve));
      else this.#step(input);
      if (volume.upkeepDue) await volume.upkeep();
    }
  }

  #listen(): void {
    const { files } = this.#options.volume;
    const programs = files.onDurable;
    files.onDurable = () => {
      programs?.();
      this.#hear({ type: 'durable' });
    };
    this.#network.listen(
      (from, bytes) => this.#hear({ type: 'message', from, bytes }),
      (node) => this.#hear({ type: 'unreachable', node }),
    );
  }

  #hear(input: NodeInput): void {
    this.#inputs.push(input);
    this.#rouse();
  }

  #step(input: NodeInput): void {
    const { failure } = this.#options.volume.files;
    if (failure !== undefined) throw failure;
    if (input.type === 'wake' && !this.#isTime()) return;
    const { send, wakeAtTicks } = (this.#running as RunningProgram).step(this.#nowTicks(), input);
    for (const { to, bytes } of send) this.#network.send(to, bytes);
    this.#wake(wakeAtTicks);
  }

  /** Timers may be early, and the program may have changed its mind since this one was set. */
  #isTime(): boolean {
    if (this.#wakeAtTicks === undefined) return false;
    if (this.#nowTicks() >= this.#wakeAtTicks) return true;
    this.#wake(this.#wakeAtTicks);
    return false;
  }

  #wake(wakeAtTicks: number | undefined): void {
    clearTimeout(this.#timer);
    this.#wakeAtTicks = wakeAtTicks;
    if (wakeAtTicks === undefined || !Number.isFinite(wakeAtTicks)) return;
    const waitMs = Math.ceil((wakeAtTicks - this.#nowTicks()) / 1000);
    const boundedMs = Math.min(Math.max(0, waitMs), WAIT_MS_MAX);
    this.#timer = setTimeout(() => this.#hear({ type: 'wake' }), boundedMs);
  }

  /** @returns why it ended */
  async #close(reason: unknown): Promise<unknown> {
    clearTimeout(this.#timer);
    this.#network.close();
    this.#options.volume.files.onDurable = undefined;
    try {
      await this.#options.volume.close();
    } catch (error) {
      return reason ?? error;
    }
    return reason;
  }
}

/** Since 1970, so that threads agree, and a program that starts again finds no time from the future. */
function platformTicks(): number {
  return Math.floor((performance.timeOrigin + performance.now()) * 1000);
}

function chance(): Random {
  const [seed = 0] = crypto.getRandomValues(new Uint32Array(1));
  return new Random(seed);
}
