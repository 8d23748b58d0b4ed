// Plays a live run in real time, and rewinds and forks it.
//
// 1. While the reader scrubs, the map shows a cached frame. `settle` then moves the machine to that
//    instant: forward by running it, and backward by replaying the history in a new run.
// 2. After a rewind, playback repeats the later actions. A new action starts a branch instead.

import { LivePlayback } from '../../../kit/play/live-playback.svelte.ts';
import type { DatabaseAction } from '../../../kit/worlds/database/actions.ts';
import type { Sample } from '../../../kit/worlds/database/meter.ts';
import type { LiveMoment } from './live-link.ts';
import type { Frame } from './live-run.ts';
import { ReactiveRun } from './reactive-run.svelte.ts';
import { replay } from './replay.ts';
import type { LiveSetup } from './setup.ts';

/** The instants that the reader can scrub through. There is one frame for each sample. */
export interface Timeline {
  readonly samples: readonly Sample[];
  readonly frames: readonly Frame[];
}

const BRANCHES_MAX = 4;

export class LivePlayer extends LivePlayback {
  run: ReactiveRun;
  /** The fraction of a replay that is done, while one is running. */
  progress: number | undefined = $state();
  /** The ends of the branches that the reader has left, newest first. */
  branches: readonly LiveMoment[] = $state.raw([]);
  #preview: Frame | undefined = $state.raw();
  /** The timeline as it was before a rewind, until playback catches up with it. */
  #ahead: (Timeline & { readonly endTicks: number }) | undefined = $state.raw();
  /** The replay in progress. A replay that is no longer the current one cancels itself. */
  #replay: { readonly toTicks: number; done?: Promise<void> } | undefined;

  constructor(run: ReactiveRun) {
    super();
    this.run = $state.raw(run);
    this.#adopt(run);
  }

  get frame(): Frame {
    const { run } = this;
    return this.#preview ?? { atTicks: run.nowTicks, state: run.state, transfers: run.transfers };
  }

  get timeline(): Timeline {
    return this.#ahead ?? { samples: this.run.samples, frames: this.run.frames };
  }

  scrub(index: number): void {
    const { timeline } = this;
    const frame = timeline.frames[index];
    if (frame === undefined) return;
    this.pause();
    this.#replay = undefined;
    this.progress = undefined;
    this.#ahead ??= { ...timeline, endTicks: this.run.nowTicks };
    this.#preview = frame;
  }

  async settle(): Promise<void> {
    const toTicks = this.#preview?.atTicks;
    if (this.#replay === undefined && toTicks !== undefined) {
      const { setup, history, nowTicks } = this.run;
      this.#moveTo(toTicks < nowTicks ? new ReactiveRun(setup, history) : this.run, toTicks);
    }
    while (this.#replay !== undefined) await this.#replay.done;
  }

  /** Applies actions at the displayed instant. */
  async act(...actions: readonly DatabaseAction[]): Promise<void> {
    await this.settle();
    if (this.#ahead !== undefined) this.#keepBranch();
    this.#ahead = undefined;
    for (const action of actions) this.run.apply(action);
    this.play();
  }

  /** Starts a setup from its beginning, or shows a moment of it. */
  async open(setup: LiveSetup, moment?: LiveMoment): Promise<void> {
    this.branches = [];
    await this.#show(setup, moment);
  }

  async switchTo(branch: LiveMoment): Promise<void> {
    this.branches = this.branches.filter((one) => one !== branch);
    this.#keepBranch();
    this.pause();
    await this.#show(this.run.setup, branch);
  }

  destroy(): void {
    this.pause();
    this.#replay = undefined;
  }

  async #show(setup: LiveSetup, moment: LiveMoment | undefined): Promise<void> {
    const run = new ReactiveRun(setup, moment?.history);
    this.#preview = undefined;
    this.#ahead = undefined;
    this.#moveTo(run, Math.max(moment?.atTicks ?? run.openTicks, run.startTicks));
    await this.settle();
  }

  #keepBranch(): void {
    const end = { history: this.run.history, atTicks: this.#ahead?.endTicks ?? this.run.nowTicks };
    this.branches = [end, ...this.branches].slice(0, BRANCHES_MAX);
  }

  #moveTo(run: ReactiveRun, toTicks: number): void {
    const current: { readonly toTicks: number; done?: Promise<void> } = { toTicks };
    this.#replay = current;
    this.progress = 0;
    const onslice = (fraction: number): boolean => {
      if (this.#replay === current) this.progress = fraction;
      return this.#replay === current;
    };
    current.done = replay(run, toTicks, onslice).finally(() => {
      if (this.#replay !== current) return;
      this.#replay = undefined;
      this.progress = undefined;
      this.#preview = undefined;
      this.#adopt(run);
    });
  }

  #adopt(run: ReactiveRun): void {
    run.onact = (action) => void this.act(action);
    run.publish();
    this.run = run;
  }

  protected advance(elapsedMs: number): void {
    const { run } = this;
    if (this.#replay !== undefined) return;
    run.advance(elapsedMs * run.setup.ticksPerMs);
    run.publish();
    if (this.#ahead !== undefined && run.nowTicks >= this.#ahead.endTicks) this.#ahead = undefined;
    if (run.isHalted) this.pause();
  }
}
