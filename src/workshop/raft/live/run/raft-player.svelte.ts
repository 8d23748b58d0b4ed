// Plays the reader's Raft in real time. The run lives in a worker, and this player follows it.
//
// 1. Until the reader plays or acts, the player shows the poster and runs no code.
// 2. Commands are queued, so a press counts even while the worker is starting or rewinding.
// 3. While the reader scrubs, the map shows a cached frame. `settle` then moves the run there.

import type { Mark } from '../../../../kit/draw/cluster/chart.ts';
import { TICKS_PER_MS } from '../../../../kit/engine.ts';
import { LivePlayback } from '../../../../kit/play/live-playback.svelte.ts';
import type { Property } from '../../judge/replay.ts';
import type { ClusterView } from './cluster-view.ts';
import type { Connection } from './connection.ts';
import type { Frame } from './live-run.ts';
import type { Poster } from './poster.ts';
import type { Command, Explanation, Response, Update } from './session.ts';
import { type Action, SAMPLES_MAX } from './setup.ts';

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
export const SLOWDOWN = 20;
/** The displayed time runs at most this far ahead of a busy worker. */
const LEAD_MS_MAX = 10;

export class RaftPlayer extends LivePlayback {
  frame: { readonly atTicks: number; readonly view: ClusterView };
  timeline: { readonly frames: readonly Frame[] };
  marks: readonly Mark[] = $state.raw([]);
  ending: Ending | undefined = $state.raw();
  phase: 'poster' | 'starting' | 'rewinding' | 'ready' = $state('poster');
  readonly #connect: () => Connection;
  /** Returns the code for the next run. */
  readonly #codeOf: () => Promise<string>;
  #connection: Connection | undefined;
  #queue: Promise<void> = Promise.resolve();
  #pendingCount = 0;
  /** The time and the view of the run in the worker. */
  #run: { readonly nowMs: number; readonly view: ClusterView };
  #isScrubbing = false;

  constructor(poster: Poster, codeOf: () => Promise<string>, connect: () => Connection) {
    super();
    this.#codeOf = codeOf;
    this.#connect = connect;
    this.frame = $state.raw(poster);
    this.timeline = $state.raw(timelineOf(poster));
    this.#run = { nowMs: 0, view: poster.view };
  }

  /** Discards the run, and shows a poster. The next run has as many servers as the poster. */
  reset(poster: Poster): void {
    this.destroy();
    this.frame = poster;
    this.timeline = timelineOf(poster);
    this.marks = [];
    this.ending = undefined;
    this.phase = 'poster';
    this.#isScrubbing = false;
  }

  override play(): void {
    super.play();
    if (this.ending) this.pause();
  }

  scrub(index: number): void {
    const frame = this.timeline.frames[index];
    if (frame === undefined) return;
    this.pause();
    this.#isScrubbing = true;
    this.frame = frame;
  }

  /** Starts the run if necessary, and resolves when it is at the displayed instant. */
  settle(): Promise<void> {
    if (this.phase === 'poster') this.#start();
    if (this.#isScrubbing && this.#connection) {
      this.#isScrubbing = false;
      this.ending = undefined;
      this.phase = 'rewinding';
      this.seek(this.frame.atTicks / TICKS_PER_MS);
    }
    return this.#queue;
  }

  /** Moves the run to a time, which must be an integer. */
  seek(toMs: number): void {
    this.#enqueue(() => ({ do: 'seek', toMs }));
  }

  /** Applies an action at the displayed instant, and plays. */
  act(action: Action): void {
    this.play();
    this.#enqueue(() => ({ do: 'act', action }));
  }

  destroy(): void {
    this.pause();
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
        import('../../../../kit/runner/program-text.ts'),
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
    const { nowMs, view = this.#run.view, marks, violated, limit } = update;
    const nowTicks = nowMs * TICKS_PER_MS;
    this.#run = { nowMs, view };
    if (command.do === 'open') this.timeline = { frames: [] };
    this.#extendTimeline(update.frames, command.do === 'act' ? nowTicks : undefined);
    if (command.do === 'act' || marks.length > this.marks.length) this.marks = [...marks];
    const isFollowing = this.playing && this.phase === 'ready' && !violated && !limit;
    const atTicks = isFollowing ? Math.max(this.frame.atTicks, nowTicks) : nowTicks;
    // A response that precedes a rewind in the queue must not replace the rewound frame.
    if (this.phase === 'rewinding' && this.#pendingCount > 0) return;
    if (!this.#isScrubbing) this.frame = { atTicks, view };
    this.phase = 'ready';
    if (this.ending || !(violated || limit)) return;
    this.pause();
    this.ending = violated ? { violated } : { message: limit as string };
    if (violated) this.#enqueue(() => ({ do: 'explain' }));
  }

  /** After a rewind, the later frames stay valid until an action at `changedTicks` replaces them. */
  #extendTimeline(added: readonly Frame[], changedTicks: number | undefined): void {
    if (added.length === 0 && changedTicks === undefined) return;
    const kept = this.timeline.frames.filter(({ atTicks }) => atTicks <= (changedTicks ?? atTicks));
    const endTicks = kept.at(-1)?.atTicks ?? -1;
    const frames = [...kept, ...added.filter(({ atTicks }) => atTicks > endTicks)];
    this.timeline = { frames: frames.slice(-SAMPLES_MAX) };
  }

  #fail(message: string, line?: number): void {
    this.destroy();
    this.phase = 'ready';
    this.#isScrubbing = false;
    this.ending = { ...this.ending, message, line };
  }

  protected advance(elapsedMs: number): void {
    if (this.phase !== 'ready') return;
    const { nowMs, view } = this.#run;
    const wantedMs = this.frame.atTicks / TICKS_PER_MS + elapsedMs / SLOWDOWN;
    const atMs = Math.min(wantedMs, nowMs + LEAD_MS_MAX);
    this.frame = { atTicks: atMs * TICKS_PER_MS, view };
    if (this.#pendingCount === 0 && atMs >= nowMs + 1) this.seek(Math.floor(atMs));
  }
}

function timelineOf({ samples, view }: Poster): { readonly frames: readonly Frame[] } {
  return { frames: samples.map((sample) => ({ ...sample, view })) };
}
