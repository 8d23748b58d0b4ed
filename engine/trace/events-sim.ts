// The trace events of the simulator, for messages, nodes and the network. Simulated disks emit
// their own events (`file.*`, `power.*`, `disk.*`), stamped with their node.

export type SimEvent =
  /** `message` numbers the messages of a run from 1. `name` and `note` are display labels. */
  | {
      readonly type: 'net.send';
      readonly message: number;
      readonly from: number;
      readonly to: number;
      readonly sizeBytes: number;
      readonly name: string;
      readonly note: string;
      /** The scheduled arrival time. Absent if the message will not be delivered. */
      readonly arrivesAtTicks?: number | undefined;
    }
  | {
      readonly type: 'net.deliver';
      readonly message: number;
      readonly from: number;
      readonly to: number;
    }
  | {
      readonly type: 'net.drop';
      readonly message: number;
      readonly from: number;
      readonly to: number;
      readonly reason: DropReason;
    }
  /** The message will be delivered a second time, under the number `copy`. */
  | {
      readonly type: 'net.duplicate';
      readonly message: number;
      readonly copy: number;
      readonly from: number;
      readonly to: number;
      readonly arrivesAtTicks: number;
    }
  | { readonly type: 'net.delay'; readonly message: number; readonly arrivesAtTicks: number }
  | {
      readonly type: 'net.corrupt';
      readonly message: number;
      readonly offset: number;
      readonly bit: number;
    }
  /** The one-way links that are currently severed. Empty if the network is fully connected. */
  | {
      readonly type: 'net.links';
      readonly severed: readonly (readonly [from: number, to: number])[];
    }
  | { readonly type: 'node.start'; readonly boot: number }
  | { readonly type: 'node.crash' }
  /** The node's program threw an unexpected error or failed an assertion. */
  | { readonly type: 'node.fail'; readonly message: string; readonly code: string }
  | { readonly type: 'node.pause' }
  | { readonly type: 'node.resume' }
  /** Each step of the node is delayed by `stepTicks`. 0 restores normal speed. */
  | { readonly type: 'node.slow'; readonly stepTicks: number }
  /** The node's clock runs fast by `ratePpm` parts per million, and jumped by `jumpTicks`. */
  | {
      readonly type: 'node.clock';
      readonly ratePpm: number;
      readonly jumpTicks: number;
      /** A jump of the wall clock only. */
      readonly wallStepTicks?: number;
    }
  /**
   * The disk's behavior changed. With `lies`, it reports syncs as complete but persists nothing.
   */
  | {
      readonly type: 'node.disk';
      readonly syncTicks: number;
      readonly stuck: boolean;
      readonly lies?: true;
    }
  /** The disk was replaced by an empty one or an older copy, which holds `files` files. */
  | { readonly type: 'node.disk.replace'; readonly files: number }
  /** An invariant was violated. `entries` holds the indexes of the events that show it. */
  | {
      readonly type: 'sim.violation';
      readonly invariant: string;
      readonly message: string;
      readonly entries: readonly number[];
    };

export type DropReason = 'loss' | 'severed' | 'node is down' | 'queue is full' | 'dropped by hand';
