// The definition of a live cluster: its nodes, the actions that prepare it, and its workload.

import type { Random } from '../../../kit/engine.ts';
import type { DatabaseAction } from '../../../systems/database/actions.ts';
import type { Sample } from '../../../systems/database/meter.ts';
import type { Transfer, TransferOrder } from '../../../systems/database/transfers.ts';
import type { DatabaseOptions, DatabaseWorld } from '../../../systems/database/world.ts';

export interface LiveSetup {
  /** Names the setup in share links: lowercase letters, digits and hyphens. */
  readonly id: string;
  readonly seed: number;
  readonly options: DatabaseOptions;
  /** Storage servers that stay off and hidden until a `restart` action adds them. */
  readonly spares?: readonly number[];
  /** Prepares the cluster. Unlike the reader's actions, these may advance time. */
  readonly opening: readonly DatabaseAction[];
  /** Starts after the opening. Without it, use the world's `load` action. */
  readonly workload?: Workload;
  /** How long the cluster runs after the opening before it is shown, which fills the chart. */
  readonly warmTicks: number;
  /** Virtual ticks per millisecond of playback. */
  readonly ticksPerMs: number;
  /** The length of one throughput and latency sample. */
  readonly sampleTicks: number;
  /** Supplies the samples, instead of the default count of committed transactions. */
  readonly sample?: (world: DatabaseWorld) => Sample;
  /** Shows a slow disk or a cut cable only while its machine is selected. */
  readonly hidesFaults?: boolean;
  /** Set if the reader has no control that moves a range. */
  readonly hasFixedRanges?: boolean;
  /** Set for a run that was made outside this page (replays.ts). */
  readonly replay?: Replay;
}

interface Replay {
  readonly title: string;
  readonly caption: string;
  /** The actions of a swarm run, and the time at which its faults end. */
  readonly plan?: {
    readonly actions: readonly { readonly action: object }[];
    readonly healTicks: number;
  };
}

export interface Workload {
  readonly everyTicks: number;
  /** Returns the next transfer to start, if any. `latest` has each client's latest transfer. */
  next(latest: readonly Transfer[], random: Random, nowTicks: number): TransferOrder | undefined;
}
