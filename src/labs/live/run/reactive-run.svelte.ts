// A `LiveRun` whose getters are tracked by Svelte. The run itself stays plain data, so simulating it
// costs nothing extra; components are notified once per frame, by `publish`.

import { LiveRun } from './live-run.ts';

export class ReactiveRun extends LiveRun {
  /** Changes whenever the run has moved. */
  revision = $state(0);
  /** The state as of the latest sample or action. It changes in the same frame as the chart. */
  sampledState: LiveRun['state'] = $state.raw(super.state);
  #samples: LiveRun['samples'] = $state.raw([]);
  #history: LiveRun['history'] | undefined = $state.raw();

  publish(): void {
    this.revision++;
    if (this.#samples !== super.samples || this.#history !== super.history)
      this.sampledState = super.state;
    this.#samples = super.samples;
    this.#history = super.history;
  }

  override get world(): LiveRun['world'] {
    void this.revision;
    return super.world;
  }

  override get state(): LiveRun['state'] {
    void this.revision;
    return super.state;
  }

  override get nowTicks(): number {
    void this.revision;
    return super.nowTicks;
  }

  override get entries(): LiveRun['entries'] {
    void this.revision;
    return super.entries;
  }

  override get transfers(): LiveRun['transfers'] {
    void this.revision;
    return super.transfers;
  }

  override get samples(): LiveRun['samples'] {
    void this.#samples;
    return super.samples;
  }

  override get history(): LiveRun['history'] {
    void this.#history;
    return super.history;
  }
}
