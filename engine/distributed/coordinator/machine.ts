// Adapts the coordinator's state to Raft: applies entries, and saves and restores snapshots.

import { concatBytes } from '../../base/bytes.ts';
import { crc32 } from '../../base/crc32.ts';
import type { Entry, LogIndex } from '../../raft/message.ts';
import type {
  FrozenState,
  MachineContext,
  MachineKind,
  ReplicatedState,
} from '../../replication/state-machine.ts';
import type { WorldTrace } from '../../trace/events.ts';
import { batchName } from '../commit-batch.ts';
import { decodeRecord } from '../records.ts';
import { snapshotOf, stateFrom } from './snapshot.ts';
import { type BatchDecision, CoordinatorState, type Decision } from './state.ts';

export class CoordinatorMachine implements ReplicatedState {
  readonly workDue = false;
  readonly state: CoordinatorState;
  stateHash: number;
  readonly #trace: WorldTrace | undefined;

  constructor(state: CoordinatorState, stateHash: number, { trace, meter }: MachineContext) {
    state.meter = meter;
    this.state = state;
    this.stateHash = stateHash;
    this.#trace = trace;
  }

  get appliedIndex(): LogIndex {
    return this.state.version;
  }

  /** The tail dominates the size of a snapshot. */
  get sizeBytes(): number {
    return this.state.tail.bytes - this.state.tail.storedBytes;
  }

  apply({ index, kind, data }: Entry): Decision | BatchDecision | undefined {
    if (kind !== 'command') {
      this.state.version = index; // a version without writes
      return undefined;
    }
    const { record, timeMs } = decodeRecord(data);
    const decision = this.state.apply(record, index, timeMs);
    const { stateHash } = this;
    this.stateHash = crc32(data, 0, data.length, stateHash ^ (decision?.version ?? 0));
    const { writes, stored } = this.state.tail.newestAt(index) ?? {};
    this.#trace?.({
      type: 'coordinator.apply',
      version: index,
      record: record.type,
      outcome: decision?.outcome ?? 'stale',
      stateHash: this.stateHash,
      writes,
      ...(stored && {
        stored: {
          batch: batchName(stored.id),
          timeMs: stored.timeMs,
          skipped: stored.skipped,
          ...(stored.isLogged && { isLogged: true }),
        },
      }),
    });
    return decision;
  }

  freeze(): FrozenState {
    const { appliedIndex: index, stateHash } = this;
    return { index, stateHash, parts: snapshotOf(this.state, stateHash), close() {} };
  }

  work(): void {}

  close(): void {}
}

/** The kind of state that coordinators replicate. */
export const COORDINATOR_MACHINE: MachineKind<CoordinatorMachine> = {
  id: 3,
  keepsFiles: false,
  open: (context) => new CoordinatorMachine(new CoordinatorState(), 0, context),
  restore(context, parts) {
    const { state, stateHash } = stateFrom(concatBytes(...parts));
    return new CoordinatorMachine(state, stateHash, context);
  },
  discardOthers() {},
};
