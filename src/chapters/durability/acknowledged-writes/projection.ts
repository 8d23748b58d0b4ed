// The state of the figure: the store, whether the disk lies, and a verdict per write.
//
//     acknowledged as   after a restart   verdict
//     durable           missing           broken    violates the durability guarantee
//     written           missing           lost      acknowledged, but never as durable
//     (not at all)      missing           gone      harmless: the client was promised nothing
//     (any)             present           kept
//
// If the store fails to open, every write counts as missing.

import type { Projection, Recorded } from '../../../kit/engine.ts';
import type { SegmentState } from '../../../systems/disk/projection.ts';
import {
  projectStore,
  type StoreState,
  type WriteState,
} from '../../../systems/store/projections/store.ts';
import type { StoreFigureEvent } from '../../../systems/store/world.ts';
import type { OrdersEvent } from './world.ts';

export interface OrdersState {
  readonly store: StoreState;
  readonly lies: boolean;
  /** The writes that a lying disk has confirmed, but holds only in its own cache. */
  readonly unstored?: readonly number[];
}

export const projectOrders: Projection<OrdersState, Recorded<OrdersEvent>> = (state, entry) => {
  const { event } = entry;
  if (event.type === 'disk.habit') return { ...state, lies: event.lies };
  if (event.type === 'disk.plan' || event.type === 'client.pause') return state;
  const store = projectStore(state.store, entry as Recorded<StoreFigureEvent>);
  if (event.type === 'power.restored') return { ...state, store, unstored: [] };
  if (event.type === 'file.durable') {
    const confirmed = store.writes.filter((write) => recordOf(write, state.store) === 'asked');
    const unstored = [...(state.unstored ?? []), ...confirmed.map(({ id }) => id)];
    return { ...state, store, unstored: state.lies ? unstored : [] };
  }
  return store === state.store ? state : { ...state, store };
};

/** The acknowledgment that the client has received for a write. */
export type Acknowledgment = 'waiting' | 'durable' | 'written' | 'error' | 'nothing';

export function acknowledgmentOf({ stage, promised }: WriteState): Acknowledgment {
  if (stage === 'acknowledged') return promised ? 'durable' : 'written';
  if (stage === 'refused') return 'error';
  return stage === 'cut short' ? 'nothing' : 'waiting';
}

export type OrderVerdict = 'kept' | 'broken' | 'lost' | 'gone';

/** Returns the write's verdict, or undefined until a restart has decided it. */
export function verdictOf(write: WriteState, { phase }: StoreState): OrderVerdict | undefined {
  const fate = phase === 'refused' ? 'lost' : write.fate;
  if (fate !== 'lost') return fate && 'kept';
  const response = acknowledgmentOf(write);
  if (response === 'durable') return 'broken';
  return response === 'written' ? 'lost' : 'gone';
}

/** Returns the client's writes, which exclude the write made during setup. */
export function clientWrites({ writes }: StoreState): readonly WriteState[] {
  return writes.slice(1);
}

/** Returns the client's writes that have the given verdict. */
export function writesWithVerdict(store: StoreState, verdict: OrderVerdict): WriteState[] {
  return clientWrites(store).filter((write) => verdictOf(write, store) === verdict);
}

/** From the worst to the best. A record that spans sectors is as good as its worst part. */
const RECORD_STATES = ['torn', 'lost', 'volatile', 'asked', 'durable'] as const;

/** Returns the state of a write's log record, which is `sent` until the record is appended. */
export function recordOf(write: WriteState, { logs, files }: StoreState): SegmentState | 'sent' {
  const record = logs.flatMap(({ records }) => records).find((each) => each.write === write.id);
  const file = record && files.files.find(({ name }) => isLog(name, record.log));
  if (!record || !file) return 'sent';
  const states = file.segments
    .filter(
      ({ offset, size }) => offset < record.offset + record.size && record.offset < offset + size,
    )
    .map(({ state }) => state);
  if (states.includes('lost') && states.includes('durable')) return 'torn';
  return RECORD_STATES.find((state) => states.includes(state)) ?? 'lost';
}

/** Returns the orders that are only in the page cache. */
export function unsyncedIn(store: StoreState): WriteState[] {
  return clientWrites(store).filter(
    (write) => !write.fate && /volatile|asked/.test(recordOf(write, store)),
  );
}

/** The copies of an order, and what its client and recovery know about it. */
export interface OrderView {
  readonly response: Acknowledgment;
  readonly record: ReturnType<typeof recordOf> | 'unstored';
  readonly isInMemory: boolean;
  readonly isOnDisk: boolean;
  /** Undefined unless the store is running. */
  readonly verdict: OrderVerdict | undefined;
}

/** An order that has not been sent yet is nowhere, and its client is waiting. */
export function viewOf(id: number, { store, unstored }: OrdersState): OrderView {
  const write = store.writes[id];
  const logged = write ? recordOf(write, store) : 'sent';
  const record = logged === 'durable' && unstored?.includes(id) ? 'unstored' : logged;
  const isRunning = store.phase === 'running';
  const isCached = isRunning && !write?.fate && logged !== 'sent';
  const isInserted = store.memtable.some(({ key }) => key === write?.operations[0]?.[0]);
  return {
    response: write ? acknowledgmentOf(write) : 'waiting',
    record,
    isInMemory: isCached || (isInserted && store.phase !== 'refused'),
    isOnDisk: write?.fate !== 'lost' && (record === 'durable' || record === 'torn'),
    verdict: write && isRunning ? verdictOf(write, store) : undefined,
  };
}

/** Returns whether the store returned an error for a write without appending it. */
export function isRejected(write: WriteState, store: StoreState): boolean {
  return write.stage === 'refused' && recordOf(write, store) === 'sent';
}

function isLog(file: string, log: number): boolean {
  return file.endsWith('.wal') && Number.parseInt(file, 10) === log;
}
