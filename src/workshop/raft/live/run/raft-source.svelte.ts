// The source of the frames of the reader's Raft. The run is in a worker, and this class follows it.
//
// 1. Until the reader plays or acts, the source shows the poster and runs no code.
// 2. Commands are queued, and the worker receives one at a time.

import { TICKS_PER_MS } from '../../../../kit/engine.ts';
import type { ActionMark, LiveSource } from '../../../../kit/play/live-player.svelte.ts';
import type { Property } from '../../judge/replay.ts';
import type { ClusterView } from './cluster-view.ts';
import type { Connection } from './connection.ts';
import type { Frame } from './live-run.ts';
import type { Poster } from './poster.ts';
import type { Command, Explanation, Response, Update } from './session.ts';
import { type Action, SAMPLE_MS, SAMPLES_MAX } from './setup.ts';

/** The reason that a run has stopped. */
export interface Ending {
  /** Undefined if the run reached a limit, or the code could not run. */
  readonly violated?: Property;
  /** Undefined while a violation is being shrunk. */
  readonly message?: string;
  readonly line?: number | undefined;
  readonly replay?: Explanation['replay'];
}

/** Simulated time passes this many times slower than real time. */
const SLOWDOWN = 20;
/** The displayed time runs at most this far ahead of a busy worker. */
const LEAD_MS_MAX = 10;

export class RaftSource implements LiveSource {
  readonly ticksPerMs = TICKS_PER_MS / SLOWDOWN;
  readonly sampleTicks = SAMPLE_MS * TICKS_PER_MS;
  frame = $state.raw() as { readonly atTicks: number; readonly view: ClusterView };
  samples: readonly Frame[] = $state.raw([]);
  actions: readonly ActionMark[] = $state.raw([]);
  ending: Ending | undefined = $state.raw();
  phase: 'poster' | 'starting' | 'rewinding' | 'ready' = $state('poster');
  readonly #connect: () => Connection;
  /** Returns the code for the next run. */
  readonly #codeOf: () => Promise<string>;
  #connection: Connection | undefined;
  #queue: Promise<void> = Promise.resolve();
  #pendingCount = 0;
  /** The time of the run in the worker. */
  #workerMs = 0;

  constructor(poster: Poster, codeOf: () => Promise<string>, connect: () => Connection) {
    this.#codeOf = codeOf;
    this.#connect = connect;
    this.open(poster);
  }

  get hasEnded(): boolean {
    return this.ending !== undefined;
  }

  /** Discards the run, and shows a poster. The next run has as many servers as the poster. */
  open({ atTicks, view, samples }: Poster): void {
    this.destroy();
    this.frame = { atTicks, view };
    this.samples = samples.map((sample) => ({ ...sample, view }));
    this.actions = [];
    this.ending = undefined;
    this.phase = 'poster';
  }

  advance(ticks: number): void {
    if (this.phase !== 'ready') return;
    const { atTicks, view } = this.frame;
    const atMs = Math.min((atTicks + ticks) / TICKS_PER_MS, this.#workerMs + LEAD_MS_MAX);
    this.frame = { atTicks: atMs * TICKS_PER_MS, view };
    if (this.#pendingCount === 0 && atMs >= this.#workerMs + 1)
      this.#enqueue(() => ({ do: 'seek', toMs: Math.floor(atMs) }));
  }

  moveTo(atTicks: number): void {
    if (this.phase === 'poster') this.#start();
    if (this.#connection === undefined) return;
    this.ending = undefined;
    this.phase = 'rewinding';
    this.#enqueue(() => ({ do: 'seek', toMs: Math.round(atTicks / TICKS_PER_MS) }));
  }

  act(action: Action): void {
    this.#enqueue(() => ({ do: 'act', action }));
  }

  settle(): Promise<void> {
    if (this.phase === 'poster') this.#start();
    return this.#queue;
  }

  destroy(): void {
    this.#connection?.close();
    this.#connection = undefined;
  }

  #start(): void {
    const servers = this.frame.view.servers.length;
    this.phase = 'starting';
    this.#connection = this.#connect();
    const connection = this.#connection;
    this.#enqueue(async () => {
      const written = await Promise.all([
        import('../../../../tools/runner/program-text.ts'),
        this.#codeOf(),
      ]).then(
        ([{ programText }, code]) => programText(code, 'start'),
        () => ({ message: 'Part of this page could not be loaded.', line: undefined }),
      );
      if ('text' in written) return { do: 'open', text: written.text, servers };
      if (connection === this.#connection) this.#fail(written.message, written.line);
      return undefined;
    });
  }

  /** `commandOf` runs when all earlier commands have their responses, and may cancel this one. */
  #enqueue(commandOf: () => Command | undefined | Promise<Command | undefined>): void {
    const connection = this.#connection;
    const isCurrent = (): boolean => connection === this.#connection;
    this.#pendingCount++;
    this.#queue = this.#queue.then(async () => {
      const command = isCurrent() ? await commandOf() : undefined;
      // Sending on a closed connection would start another worker.
      const response = command && isCurrent() && (await connection?.send(command));
      this.#pendingCount--;
      if (command && response && isCurrent()) this.#receive(command, response);
    });
  }

  #receive(command: Command, response: Response): void {
    if (response.kind === 'failed') this.#fail(response.message);
    else if (response.kind === 'update') this.#update(command, response);
    else if (this.ending?.violated) this.ending = { ...this.ending, ...response };
  }

  #update(command: Command, update: Update): void {
    const { nowMs, view = this.frame.view, frames, marks, violated, limit } = update;
    const nowTicks = nowMs * TICKS_PER_MS;
    // During playback, the displayed time may be ahead of the worker's.
    const isLeading = this.phase === 'ready' && !violated && !limit;
    this.frame = { atTicks: isLeading ? Math.max(this.frame.atTicks, nowTicks) : nowTicks, view };
    if (command.do === 'open') this.samples = frames;
    else if (frames.length > 0 || nowMs < this.#workerMs) {
      // The samples before a rewind are kept, because the worker does not send them again.
      const endTicks = frames[0]?.atTicks ?? nowTicks;
      const kept = this.samples.filter(({ atTicks }) => atTicks < endTicks);
      this.samples = [...kept, ...frames].slice(-SAMPLES_MAX);
    }
    this.#workerMs = nowMs;
    if (command.do === 'act' || marks.length > this.actions.length) this.actions = [...marks];
    // A response that precedes a rewind in the queue must not end the rewound run.
    if (this.phase === 'rewinding' && this.#pendingCount > 0) return;
    this.phase = 'ready';
    if (this.ending || !(violated || limit)) return;
    this.ending = violated ? { violated } : { message: limit as string };
    if (violated) this.#enqueue(() => ({ do: 'explain' }));
  }

  #fail(message: string, line?: number): void {
    this.destroy();
    this.phase = 'ready';
    this.ending = { ...this.ending, message, line };
  }
}
