// The moment that the memtable figure draws: a state and, inside a step, the progress of its motion.

import type { Between, RunPlayer } from '../../../kit/play/run-player.svelte.ts';
import { risingAt } from '../../../systems/store/replay.ts';
import type { Row } from '../../../systems/store/tables.ts';
import type { MemtableState } from './projection.ts';
import type { MemtableAction, MemtableFigureEvent, MemtableWorld } from './world.ts';

/** The names of the steps that move between two layouts. */
export type Phase = 'Freeze' | 'Copy' | 'Sync' | 'Switch' | 'Delete log';

/** The progress at which a step takes effect. Until then, the state before it is drawn. */
export const EFFECT_AT: Record<string, number> = { Sync: 0.5, Switch: 0.8, 'Delete log': 0.4 };
/** The share of the Copy step in which the table appears, before any entry moves. */
export const COPY_LEAD = 0.08;

export interface Scene {
  readonly state: MemtableState;
  /** The position that the state stands for, at which a power cut takes place. */
  readonly cursor: number;
  /** The entries that the table in progress will have. */
  readonly copied?: readonly Row[] | undefined;
  /** The number of frozen entries that the copy has passed, with a fraction for the one in flight. */
  readonly passed?: number | undefined;
  readonly motion?: Between<MemtableState> | undefined;
  /** The state before a leg of a write, whose entry travels from there. */
  readonly left?: MemtableState | undefined;
  /** The entry that a replay is lifting from the log. */
  readonly rising?: Row | undefined;
}

export function sceneOf(
  player: RunPlayer<MemtableWorld, MemtableAction, MemtableState, MemtableFigureEvent>,
): Scene {
  const motion = player.between;
  const { step = player.step, after = player.state, progress = 1 } = motion ?? {};
  if (motion?.step.legs) {
    const { state, cursor } = player;
    const rising = risingAt(player);
    // During a replay, every entry already has its place, so that none has to make room.
    return rising ? { state: after, cursor, rising } : { state, cursor, left: player.leg?.before };
  }
  // A table's entries are reported just after it is finished, and a power cut must not come between.
  const isUnread = player.entries[player.cursor]?.event.type === 'client.contents';
  const shown = player.cursor + (isUnread ? 1 : 0);
  if (!step?.isContinuous || step.legs)
    return { state: isUnread ? player.stateAt(shown) : after, cursor: shown };
  const steps = player.stepsOf(step.action);
  const isPending = progress < (EFFECT_AT[step.name ?? ''] ?? 0);
  const cursor = isPending ? (steps[step.index - 1]?.end ?? 0) : shown;
  const state = isPending ? player.stateAt(cursor) : after;
  const { tables } = player.stateAt(steps.at(-1)?.end ?? 0);
  const copied = tables.find(({ number }) => number === state.flushingTo)?.rows;
  if (step.name !== 'Copy') return { state, cursor, copied, motion };
  const passed = step.isDetail
    ? step.index - steps.findIndex(({ isDetail }) => isDetail) + progress
    : ((state.frozen?.rows.length ?? 0) * (progress - COPY_LEAD)) / (1 - COPY_LEAD);
  // A copy that includes the sync ends with a finished table.
  return { state: motion ? withoutNewTable(state) : state, cursor, copied, passed, motion };
}

/** Returning the same object on every frame spares the drawing its layout. */
const copying = new WeakMap<MemtableState, MemtableState>();

function withoutNewTable(state: MemtableState): MemtableState {
  const tables = state.tables.filter(({ number }) => number !== state.flushingTo);
  if (!copying.has(state)) copying.set(state, { ...state, tables });
  return copying.get(state) as MemtableState;
}
