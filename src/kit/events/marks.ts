// The failures that are marked on a figure's scrubber, besides the start of each action.

import type { WorldEvent } from '../engine.ts';

/** The shape of a mark; see `.scrubber-mark` in figure.css. */
export type MarkKind = 'action' | 'crash' | 'error';

const MARKS: Partial<Record<WorldEvent['type'], MarkKind>> = {
  'power.cut': 'crash',
  'node.crash': 'crash',
  'node.fail': 'crash',
  'net.links': 'crash',
  'disk.rot': 'error',
  'transaction.conflict': 'error',
  'storage.corrupt': 'error',
  'coordinator.evict': 'error',
  'sim.violation': 'error',
};

export function markOf(event: { readonly type: string }): MarkKind | undefined {
  return MARKS[event.type as WorldEvent['type']];
}
