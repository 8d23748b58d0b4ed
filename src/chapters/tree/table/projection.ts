// State of the table lookup figure: the parts examined, the bytes read and the result.

import type { Recorded, Span } from '../../../kit/engine.ts';
import type { LargeTable } from './large.ts';
import { STOCK, STOCK_SHAPE, type TableFigureEvent } from './world.ts';

export interface TableState {
  readonly isOpen: boolean;
  /** The bytes read by this lookup. */
  readonly readBytes: number;
  /** The table of the current lookup, unless it is the small one. */
  readonly large?: LargeTable | undefined;
  /** The key of the current or most recent lookup. */
  readonly key?: string;
  readonly filter?: 'no' | 'maybe';
  /** The blocks of the small table that the filter and the index have not ruled out. */
  readonly candidates: readonly number[];
  /** The only block that can hold the key. */
  readonly block?: number | undefined;
  /** The entry of that block that the scan has reached. */
  readonly entry?: number;
  /** The bytes of the small table that the current event refers to. */
  readonly examined?: Pick<Span, 'offset' | 'size'> | undefined;
  /** The result, once the lookup has ended. */
  readonly answer?: { readonly value: string | undefined };
}

export const NOT_OPEN: TableState = {
  isOpen: false,
  readBytes: 0,
  candidates: [...STOCK_SHAPE.blocks.keys()],
};

const spanOf = (name: string): Span | undefined =>
  STOCK_SHAPE.spans.find((span) => span.name === name);

export function projectTable(state: TableState, { event }: Recorded<TableFigureEvent>): TableState {
  switch (event.type) {
    case 'table.open':
      return { ...state, isOpen: true, examined: undefined };
    case 'file.read':
      return { ...state, examined: { offset: event.offset, size: event.size } };
    case 'lookup.begin':
      return { ...NOT_OPEN, isOpen: state.isOpen, key: event.key, large: event.large };
    case 'table.bloom': {
      const candidates = event.verdict === 'no' ? [] : state.candidates;
      return { ...state, filter: event.verdict, candidates, examined: spanOf('filter') };
    }
    case 'lookup.separator': {
      const candidates = state.candidates.filter((block) =>
        event.order === 'after' ? block < event.block : block >= event.block,
      );
      const block = candidates.length === 1 ? candidates[0] : undefined;
      return { ...state, candidates, block, examined: spanOf('index') };
    }
    case 'large.index':
      return { ...state, block: event.block };
    case 'table.block.read':
      return { ...state, readBytes: event.size };
    case 'lookup.restart': {
      const block = STOCK_SHAPE.blocks[event.block];
      return { ...state, examined: block?.entries[block.restarts[event.restart] as number]?.span };
    }
    case 'lookup.entry': {
      const examined = STOCK_SHAPE.blocks[event.block]?.entries[event.entry]?.span;
      return { ...state, entry: event.entry, examined };
    }
    case 'lookup.end':
      return { ...state, answer: { value: event.value } };
    default:
      return state;
  }
}

/** Returns the dimensions of the table that the figure shows. */
export function sizeOf({ large }: TableState): Record<keyof LargeTable, number> {
  const { blocks, bytes } = STOCK_SHAPE;
  return large ?? { entries: STOCK.length, blocks: blocks.length, fileBytes: bytes.length };
}
