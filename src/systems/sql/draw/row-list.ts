// The data of a table or an index, as RowList.svelte and IndexedTable.svelte draw it.

import type { Concept } from '../../../kit/text/caption.ts';
import type { Stretch } from './key-strip.ts';

/** `match` is a key whose row is returned, and `conflict` one that aborts a transaction. */
export type KeyState = 'read' | 'match' | 'written' | 'conflict';

/** A row of a table, or an entry of an index. */
export interface Row {
  /** Identifies the row between states. */
  readonly key: string;
  /** The primary key, by which an index entry points to its row. */
  readonly id: string | number | undefined;
  readonly cells: readonly (string | number)[];
  readonly state?: KeyState | undefined;
  readonly concept?: Concept | undefined;
  /** The name by which a step highlights the row. */
  readonly part?: string | undefined;
  /** Emphasizes the arrow from this index entry to its row. */
  readonly isFollowed?: boolean;
  /** The action that a press on the row performs. */
  readonly action?: object;
}

export interface RowListData {
  readonly name: string;
  readonly note?: string | undefined;
  /** The name by which a step highlights the whole list. */
  readonly part: string;
  readonly columns: readonly string[];
  /** In key order. */
  readonly rows: readonly Row[];
  /** The number of rows that fit. A longer list is drawn to scale, without its values. */
  readonly slots: number;
  /** The ranges that were read. */
  readonly frames?: readonly Stretch[];
}

/** Returns the distance of a position from the top of a list, as a fraction of its height. */
export function fractionOf({ rows, slots }: RowListData, position: number): number {
  return position / Math.max(slots, rows.length);
}
