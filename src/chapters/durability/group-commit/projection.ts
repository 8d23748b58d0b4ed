// State of the group commit figure (each lane's clients, groups and syncs), folded from the events of a run.
//
//     client    arrived ───── queue ─────> written ── its group's sync ──> answered
//     disk                 idle           busy: one sync after the other

import { FileHeader, type Recorded } from '../../../kit/engine.ts';
import { type GroupEvent, RULES, type Rules } from './world.ts';

/** The timestamp of something that has not happened yet. */
export const NOT_YET = -1;

export interface ClientState {
  readonly id: number;
  readonly arrivedTicks: number;
  readonly appendedTicks: number;
  readonly answeredTicks: number;
  /** The zero-based index of the client's group, or `NOT_YET` while its write is queued. */
  readonly group: number;
}

export interface SyncState {
  /** False for the sync of a new log's header or name. */
  readonly hasWrites: boolean;
  readonly doneTicks: number;
  /** The index of the group that caused the sync. */
  readonly group: number;
}

export interface LaneState {
  readonly clients: readonly ClientState[];
  readonly syncs: readonly SyncState[];
  /** The number of groups started. */
  readonly groups: number;
  /** The time at which the disk last began or completed a sync. */
  readonly syncTicks: number;
  /** The result of the recovery after a power cut. */
  readonly check?: { readonly recovered: number; readonly lost: number };
}

export interface GroupState {
  readonly rules: Rules;
  readonly isOff: boolean;
  readonly lanes: readonly [alone: LaneState, grouped: LaneState];
}

const NO_WRITES: LaneState = { clients: [], syncs: [], groups: 0, syncTicks: 0 };
export const NO_GROUPS: GroupState = { rules: RULES, isOff: false, lanes: [NO_WRITES, NO_WRITES] };

export function projectGroups(state: GroupState, entry: Recorded<GroupEvent>): GroupState {
  const { event, node } = entry;
  if (event.type === 'client.rules') return { ...NO_GROUPS, rules: event };
  if (event.type === 'power.cut') return { ...state, isOff: true };
  const lanes = state.lanes.map((lane, nth) => (nth === node ? projectLane(lane, entry) : lane));
  return { ...state, lanes: lanes as [LaneState, LaneState] };
}

function projectLane(state: LaneState, { event, timeTicks }: Recorded<GroupEvent>): LaneState {
  switch (event.type) {
    case 'client.arrive':
      return { ...state, clients: [...state.clients, arrived(event.client, timeTicks)] };
    case 'client.answer':
      return changeClient(state, event.client, { answeredTicks: timeTicks });
    case 'client.check':
      return { ...state, check: event };
    case 'store.write.begin':
      return { ...state, groups: state.groups + 1, syncTicks: timeTicks };
    case 'wal.append':
      return appended(state, timeTicks);
    case 'file.sync':
      return syncRequested(state, event.size > FileHeader.size);
    case 'directory.sync':
      return syncRequested(state, false);
    case 'file.durable':
    case 'directory.durable':
      return syncCompleted(state, timeTicks);
    default:
      return state;
  }
}

function arrived(id: number, arrivedTicks: number): ClientState {
  return { id, arrivedTicks, appendedTicks: NOT_YET, answeredTicks: NOT_YET, group: NOT_YET };
}

function changeClient(state: LaneState, id: number, change: Partial<ClientState>): LaneState {
  const clients = state.clients.map((client) =>
    client.id === id ? { ...client, ...change } : client,
  );
  return { ...state, clients };
}

/** Assigns the record to the oldest queued client, because writes are appended in arrival order. */
function appended(state: LaneState, appendedTicks: number): LaneState {
  const next = state.clients.find(({ group }) => group === NOT_YET);
  return next ? changeClient(state, next.id, { group: state.groups - 1, appendedTicks }) : state;
}

function syncRequested(state: LaneState, hasWrites: boolean): LaneState {
  const sync = { hasWrites, doneTicks: NOT_YET, group: state.groups - 1 };
  return { ...state, syncs: [...state.syncs, sync] };
}

/** Completes the oldest pending sync, because the disk performs one at a time. */
function syncCompleted(state: LaneState, doneTicks: number): LaneState {
  const at = syncsDone(state);
  const syncs = state.syncs.with(at, { ...(state.syncs[at] as SyncState), doneTicks });
  return { ...state, syncs, syncTicks: doneTicks };
}

// Queries used by the figure and the check.

export function acknowledgedCount({ clients }: LaneState): number {
  return clients.filter(({ answeredTicks }) => answeredTicks !== NOT_YET).length;
}

export function waitingCount({ clients }: LaneState): number {
  return clients.filter(({ group }) => group === NOT_YET).length;
}

export function syncsDone({ syncs }: LaneState): number {
  return syncs.filter(({ doneTicks }) => doneTicks !== NOT_YET).length;
}

/** Returns the number of writes in a group. */
export function sizeOf({ clients }: LaneState, index: number): number {
  return clients.filter(({ group }) => group === index).length;
}

/** Returns the longest wait so far, which may be that of a write that is still waiting. */
export function longestWait({ clients }: LaneState, nowTicks = 0): number {
  const waits = clients.map(
    ({ arrivedTicks, answeredTicks }) =>
      (answeredTicks === NOT_YET ? nowTicks : answeredTicks) - arrivedTicks,
  );
  return Math.max(0, ...waits);
}
