// State of the table lookup figure: the parts examined, the bytes read and the result.

import type { Projection, Recorded } from '../../../kit/engine.ts';
import type { LargeTable } from './large.ts';
import type { Order } from './search.ts';
import { STOCK, STOCK_SHAPE, type TableFigureEvent } from './world.ts';

/** An examined part of the file, identified by the ID that the byte map and the tree share. */
export interface Seen {
  readonly id: string;
  readonly order: Order | 'read';
}

export interface TableState {
  readonly isOpen: boolean;
  /** The table of the current lookup, unless it is the small one. */
  readonly large: LargeTable | undefined;
  /** The key of the current or most recent lookup. */
  readonly key: string | undefined;
  /** The parts that this lookup has examined, in order. */
  readonly seen: readonly Seen[];
  readonly block: number | undefined;
  /** The bytes read to open the table, and the bytes read by this lookup. */
  readonly openBytes: number;
  readonly readBytes: number;
  readonly reads: number;
  /** The result, or undefined while the lookup is in progress. */
  readonly answer: { readonly value: string | undefined } | undefined;
  /** The ID of the part that the current event refers to. */
  readonly current: string | undefined;
}

export const NOT_OPEN: TableState = {
  isOpen: false,
  large: undefined,
  key: undefined,
  seen: [],
  block: undefined,
  openBytes: 0,
  readBytes: 0,
  reads: 0,
  answer: undefined,
  current: undefined,
};

export const projectTable: Projection<TableState, Recorded<TableFigureEvent>> = (
  state,
  { event },
) => {
  switch (event.type) {
    case 'table.open':
      return { ...state, isOpen: true, current: undefined };
    case 'file.read':
      return readBytes(state, event.offset, event.size);
    case 'lookup.begin':
      return {
        ...NOT_OPEN,
        isOpen: state.isOpen,
        openBytes: state.openBytes,
        key: event.key,
        large: event.large,
      };
    case 'large.index':
      return { ...state, block: event.block };
    case 'table.bloom':
      return see(state, 'filter', event.verdict === 'no' ? 'after' : 'here');
    case 'lookup.separator':
      return see(state, `separator:${event.block}`, event.order);
    case 'table.block.read':
      if (state.large) return { ...state, readBytes: event.size, reads: 1 };
      return { ...state, current: state.seen.at(-1)?.id };
    case 'lookup.restart':
      return see(state, `restart:${event.block}:${event.restart}`, event.order);
    case 'lookup.entry':
      return see(state, `entry:${event.block}:${event.entry}`, event.order);
    case 'lookup.end': {
      const found = state.seen.at(-1)?.id;
      const answer = { value: event.value };
      return { ...state, answer, current: event.value === undefined ? undefined : found };
    }
    default:
      return state;
  }
};

/** Records a file read: of metadata while the table is being opened, and of a block afterward. */
function readBytes(state: TableState, offset: number, size: number): TableState {
  if (!state.isOpen) {
    return see({ ...state, openBytes: state.openBytes + size }, placeOf(offset), 'read');
  }
  const id = placeOf(offset);
  const seen = see({ ...state, block: Number(id.split(':')[1]) }, id, 'read');
  return { ...seen, readBytes: state.readBytes + size, reads: state.reads + 1 };
}

/** Returns the ID of the part at `offset`. `directory` is the filter, index and properties. */
function placeOf(offset: number): string {
  const region = STOCK_SHAPE.regions.find(({ span }) => span.offset === offset);
  return region?.id === 'filter' ? 'directory' : (region?.id ?? 'header');
}

function see(state: TableState, id: string, order: Seen['order']): TableState {
  return { ...state, seen: [...state.seen, { id, order }], current: id };
}

/** Returns the blocks that may still hold the key, given the filter and the index probes so far. */
export function candidateBlocks({ seen }: TableState): number[] {
  const rulesOut = (block: number, { id, order }: Seen) => {
    const [part, at] = id.split(':');
    if (part === 'filter') return order === 'after';
    if (part !== 'separator') return false;
    return order === 'after' ? block >= Number(at) : block < Number(at);
  };
  return [...STOCK_SHAPE.blocks.keys()].filter(
    (block) => !seen.some((probe) => rulesOut(block, probe)),
  );
}

/** Returns the dimensions of the table that the figure shows. */
export function sizeOf({ large }: TableState): {
  entries: number;
  blocks: number;
  fileBytes: number;
} {
  const { blocks, bytes } = STOCK_SHAPE;
  return large ?? { entries: STOCK.length, blocks: blocks.length, fileBytes: bytes.length };
}
