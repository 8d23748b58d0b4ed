// The source of the live cluster's frames: a run in the page, and the branches that the reader has
// left. The run moves backward by replaying its history in a new run.

import type { LiveAccess } from '../../../kit/play/live-access.ts';
import type { LiveSource } from '../../../kit/play/live-player.svelte.ts';
import type { DatabaseAction } from '../../../systems/database/actions.ts';
import { actionName } from '../view/faults.ts';
import type { LiveMoment } from './live-link.ts';
import type { Frame, SampledFrame } from './live-run.ts';
import { ReactiveRun } from './reactive-run.svelte.ts';
import { replay } from './replay.ts';
import type { LiveSetup } from './setup.ts';

interface Start {
  readonly setup: LiveSetup;
  /** The moment of a link, or one of `branches`. By default, the setup starts from its beginning. */
  readonly moment?: LiveMoment;
}

const BRANCHES_MAX = 4;

export class DatabaseSource implements LiveSource {
  run = $state.raw() as ReactiveRun;
  /** The fraction of a replay that is done, while one is running. */
  progress: number | undefined = $state();
  /** The ends of the branches that the reader has left, newest first. */
  branches: readonly LiveMoment[] = $state.raw([]);
  readonly actions = $derived(
    this.run.history.actions.map(({ atTicks, action }) => ({ atTicks, name: actionName(action) })),
  );
  readonly hasEnded = $derived(this.run.state.cluster.violation !== undefined);
  /** The time that the current branch had reached before a rewind. */
  #reachedTicks = 0;
  /** The replay in progress. A replay that is no longer the current one cancels itself. */
  #replay: { done?: Promise<void> } | undefined;

  constructor(run: ReactiveRun) {
    run.publish();
    this.run = run;
  }

  get ticksPerMs(): number {
    return this.run.setup.ticksPerMs;
  }
  get sampleTicks(): number {
    return this.run.setup.sampleTicks;
  }
  get frame(): Frame {
    const { nowTicks, state, transfers } = this.run;
    return { atTicks: nowTicks, state, transfers };
  }
  get samples(): readonly SampledFrame[] {
    return this.run.samples;
  }

  open({ setup, moment }: Start): void {
    const others = this.branches.filter((branch) => branch !== moment);
    if (others.length < this.branches.length) this.#keepBranch(others);
    else this.branches = [];
    this.#reachedTicks = 0;
    const run = new ReactiveRun(setup, moment?.history);
    this.#replayTo(run, Math.max(moment?.atTicks ?? run.openTicks, run.startTicks));
  }

  advance(ticks: number): void {
    if (this.#replay !== undefined) return;
    this.run.advance(ticks);
    this.run.publish();
  }

  moveTo(atTicks: number): void {
    const { setup, history, nowTicks } = this.run;
    this.#reachedTicks = Math.max(this.#reachedTicks, nowTicks);
    this.#replayTo(atTicks < nowTicks ? new ReactiveRun(setup, history) : this.run, atTicks);
  }

  act(action: DatabaseAction): void {
    if (this.#reachedTicks > this.run.nowTicks) this.#keepBranch(this.branches);
    this.#reachedTicks = 0;
    this.run.act(action);
    this.run.publish();
  }

  async settle(): Promise<void> {
    while (this.#replay !== undefined) await this.#replay.done;
  }

  destroy(): void {
    this.#replay = undefined;
  }

  async access(): Promise<LiveAccess> {
    return (await import('./console-access.ts')).accessTo(() => this.run);
  }

  #keepBranch(others: readonly LiveMoment[]): void {
    const { history, nowTicks } = this.run;
    const end = { history, atTicks: Math.max(this.#reachedTicks, nowTicks) };
    this.branches = [end, ...others].slice(0, BRANCHES_MAX);
  }

  #replayTo(run: ReactiveRun, toTicks: number): void {
    const current: { done?: Promise<void> } = {};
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
      run.publish();
      this.run = run;
    });
  }
}
