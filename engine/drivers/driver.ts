// Drives a program on the real clock, with real files and a real network.
//
//     network ─────┐                       ┌──> network
//     timer, disk ─┴─> inputs ──> step ────┴──> timer
//                      one at a time
//
// The same program runs in engine/sim; engine/env/program.ts has the contract. A `Network`
// (network.ts) carries its messages between threads, tabs or processes.
//
// 1. Inputs are handled one at a time, in order of arrival. File upkeep runs between inputs.
// 2. Except during upkeep, the driver empties its queue before it returns to the event loop, so a
//    slow program delays reads from its sockets instead of buffering without limit.
// 3. A program that throws is not called again, and its network and files are closed.

import { Random } from '../base/random.ts';
import type { Volume } from '../env/files.ts';
import { prefixedFiles } from '../env/prefixed-files.ts';
import {
  type NodeId,
  type NodeInput,
  type Program,
  type RunningProgram,
  TICKS_PER_MS,
} from '../env/program.ts';
import type { WorldTrace } from '../trace/events.ts';
import { type Channel, channelNetwork } from './channel-network.ts';
import type { Network } from './network.ts';

/** The transport: either a network or message channels. */
export type Connected =
  | { readonly network: Network; readonly channels?: undefined }
  /** A channel to each peer. Messages to other nodes are dropped. */
  | { readonly network?: undefined; readonly channels: ReadonlyMap<NodeId, Channel> };

export type DriveOptions = Connected & {
  readonly id: NodeId;
  /** Mounted files; the driver closes them. */
  readonly volume: Volume;
  readonly trace?: WorldTrace | undefined;
  /** Microseconds since 1970, never going back; the platform's clock by default. */
  readonly nowTicks?: (() => number) | undefined;
  /** Seeded from the platform's random source by default. */
  readonly random?: Random | undefined;
};

/** A program that is being driven. */
export interface Driven {
  /** Queues a `command` input. */
  command(command: unknown): void;
  /** Stops the program between two inputs, and closes its network and files. */
  stop(): Promise<void>;
  /** Resolves with the error that ended the program, or undefined if it was stopped. */
  readonly ended: Promise<unknown>;
}

/** A timer cannot wait longer than 2^31 ms, so longer waits use several timers. */
const WAIT_MS_MAX = 1e9;
/** A timer takes at least 1 ms, so shorter waits than this poll the clock on each event-loop tick. */
const POLL_TICKS_MAX = 200;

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
  /** When the pending timer is due; Infinity if there is none. */
  #timerAtTicks = Number.POSITIVE_INFINITY;
  #isStopping = false;
  /** Resumes the loop when an input arrives or the driver is stopped. */
  #resume: () => void = () => {};

  constructor(program: Program, options: DriveOptions) {
    this.#options = options;
    this.#network = options.network ?? channelNetwork(options.channels);
    this.#nowTicks = options.nowTicks ?? platformTicks;
    this.ended = this.#run(program).then(
      () => this.#close(undefined),
      (error: unknown) => this.#close(error),
    );
  }

  command(command: unknown): void {
    this.#enqueue({ type: 'command', command });
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    this.#resume();
    await this.ended;
  }

  async #run(program: Program): Promise<void> {
    const { id, volume, trace, random = platformRandom() } = this.#options;
    // The program gets its own view, so that setting `onDurable` does not replace the driver's.
    const files = prefixedFiles(volume.files, '');
    const wallClockMs = this.#options.nowTicks === undefined ? () => Date.now() : undefined;
    this.#running = program({ id, files, random, trace, wallClockMs });
    this.#listen();
    while (!this.#isStopping) {
      if (this.#inputs.length === 0) {
        await new Promise<void>((resolve) => (this.#resume = resolve));
        if (volume.upkeepDue) await volume.upkeep();
      }
      // Taking the whole queue avoids `shift`, which is linear in the length of a large array.
      for (const input of this.#inputs.splice(0)) {
        if (this.#isStopping) return;
        this.#step(input);
        if (volume.upkeepDue) await volume.upkeep();
      }
    }
  }

  #listen(): void {
    const { files } = this.#options.volume;
    const previous = files.onDurable;
    files.onDurable = () => {
      previous?.();
      this.#enqueue({ type: 'durable' });
    };
    this.#network.listen(
      (from, bytes) => this.#enqueue({ type: 'message', from, bytes }),
      (node) => this.#enqueue({ type: 'unreachable', node }),
      (node) => this.#enqueue({ type: 'progress', node }),
    );
  }

  #enqueue(input: NodeInput): void {
    if (this.#isStopping) return;
    this.#inputs.push(input);
    this.#resume();
  }

  #step(input: NodeInput): void {
    const { failure } = this.#options.volume.files;
    if (failure !== undefined) throw failure;
    if (input.type === 'wake' && !this.#isWakeDue()) return;
    const { send, wakeAtTicks } = (this.#running as RunningProgram).step(this.#nowTicks(), input);
    for (const { to, bytes, isUrgent } of send) this.#network.send(to, bytes, isUrgent);
    this.#scheduleWake(wakeAtTicks);
  }

  /** A timer may fire early, and the program may have asked for a later time since it was set. */
  #isWakeDue(): boolean {
    if (this.#wakeAtTicks === undefined) return false;
    if (this.#nowTicks() >= this.#wakeAtTicks) return true;
    this.#scheduleWake(this.#wakeAtTicks);
    return false;
  }

  /**
   * Keeps a pending timer unless it would fire too late. Restarting the timer after every step would
   * let a steady stream of inputs postpone it indefinitely.
   */
  #scheduleWake(wakeAtTicks: number | undefined): void {
    this.#wakeAtTicks = wakeAtTicks;
    if (wakeAtTicks === undefined || !(wakeAtTicks < this.#timerAtTicks)) return;
    clearTimeout(this.#timer);
    this.#timerAtTicks = wakeAtTicks;
    const waitTicks = Math.max(0, wakeAtTicks - this.#nowTicks());
    // A clock that the caller supplied may stand still, so it is never polled.
    const canPoll = typeof setImmediate === 'function' && this.#nowTicks === platformTicks;
    const waitMs = Math.min(Math.ceil(waitTicks / TICKS_PER_MS), WAIT_MS_MAX);
    if (canPoll && waitTicks <= POLL_TICKS_MAX) this.#fire();
    else this.#timer = setTimeout(() => this.#fire(), waitMs);
  }

  /**
   * Node runs timers before it reads sockets. Deferring the wake lets a program that was stalled see
   * the messages that arrived meanwhile, instead of timing out on them.
   */
  #fire(): void {
    const wake = (): void => {
      this.#timerAtTicks = Number.POSITIVE_INFINITY;
      this.#enqueue({ type: 'wake' });
    };
    this.#timerAtTicks = Number.NEGATIVE_INFINITY;
    if (typeof setImmediate === 'function') setImmediate(wake);
    else wake();
  }

  /** @returns the error that ended the program, if any */
  async #close(reason: unknown): Promise<unknown> {
    this.#isStopping = true;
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

/** A monotonic clock that starts from the wall clock, so that threads roughly agree. */
function platformTicks(): number {
  return Math.floor((performance.timeOrigin + performance.now()) * 1000);
}

function platformRandom(): Random {
  const [seed = 0] = crypto.getRandomValues(new Uint32Array(1));
  return new Random(seed);
}
