// The scenario of the compression figure. It writes the same entries to two real tables, one
// uncompressed and one compressed, and sends each lookup to both.

import {
  type EngineEvent,
  type EventOf,
  KIND_PUT,
  LookupResult,
  MemoryFiles,
  Random,
  type Recorded,
  SEQUENCE_MAX,
  Table,
  TableWriter,
  useDeflate,
  utf8,
} from '../../../kit/engine.ts';
import { actionParser, matching, oneOf, optional } from '../../../kit/play/action-schema.ts';
import type { ActionButton, Context, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { caption, narrate } from './blocks-story.ts';

/** The kinds of values: repetitive text, random bytes, or a mix of both. */
export const VALUES = ['orders', 'noise', 'mixed'] as const;
export type ValueKind = (typeof VALUES)[number];

export type TablesAction =
  /** Writes both tables or, with `isPlainOnly`, leaves the second one to `compress`. */
  | {
      readonly do: 'write';
      readonly values: ValueKind;
      readonly blockBytes: number;
      readonly isPlainOnly?: true;
    }
  | { readonly do: 'compress' }
  | { readonly do: 'get'; readonly key: string };

export type TablesEvent =
  | EngineEvent
  | { readonly type: 'client.write'; readonly values: ValueKind; readonly blockBytes: number }
  | { readonly type: 'client.get'; readonly key: string };

const ENTRIES = 96;
/** The number of consecutive values of one kind in a mixed table. */
const MIXED_RUN = 24;
/** The file numbers of the uncompressed and the compressed table. */
const PLAIN = 1;
export const PACKED = 2;
export const BLOCK_BYTES = [512, 1024, 2048, 4096] as const;

export const orderKey = (number: number) => `order ${String(number).padStart(4, '0')}`;

const MISSING_KEY = 'ghost 1';
/** The keys that the button gets in turn: three that are present and one that is missing. */
const LOOKUP_KEYS: readonly string[] = [...[10, 40, 90].map(orderKey), MISSING_KEY];

class Tables {
  readonly #context: Context<TablesEvent>;
  #open: Table[] = [];
  #layout: { values: ValueKind; blockBytes: number } | undefined;

  constructor(context: Context<TablesEvent>) {
    this.#context = context;
  }

  apply(action: TablesAction): void {
    if (action.do === 'get') this.#get(action.key);
    else if (action.do === 'compress') this.#add(PACKED);
    else this.#write(action);
  }

  #write({ values, blockBytes, isPlainOnly }: Extract<TablesAction, { do: 'write' }>): void {
    this.#context.trace({ type: 'client.write', values, blockBytes });
    this.#layout = { values, blockBytes };
    this.#open = [];
    this.#add(PLAIN);
    if (!isPlainOnly) this.#add(PACKED);
  }

  /** Writes and opens a table, unless it already exists. */
  #add(number: number): void {
    if (!this.#layout || this.#open.length >= number) return;
    const { values, blockBytes } = this.#layout;
    const files = new MemoryFiles();
    const name = `table-${number}`;
    const codec = number === PLAIN ? 'none' : 'deflate';
    useDeflate();
    const writer = new TableWriter(files, name, number, { blockBytes, codec, trace: this.#heard });
    const random = new Random(this.#context.seed);
    for (let entry = 0; entry < ENTRIES; entry++)
      writer.add(utf8(orderKey(entry)), entry + 1, KIND_PUT, valueAt(values, entry, random));
    writer.finish();
    this.#open.push(Table.open(files, name, number, this.#heard));
  }

  #get(key: string): void {
    this.#context.trace({ type: 'client.get', key });
    for (const table of this.#open) table.find(utf8(key), SEQUENCE_MAX, new LookupResult());
  }

  /** Forwards the events that the figure displays. */
  readonly #heard = (event: EngineEvent) => {
    if (/^table\.(block|bloom|finish)/.test(event.type)) this.#context.trace(event);
  };
}

function valueAt(values: ValueKind, entry: number, random: Random): Uint8Array {
  const isNoise = values === 'noise' || (values === 'mixed' && (entry / MIXED_RUN) % 2 >= 1);
  if (isNoise) return random.bytes(72);
  const item = random.pick(['crab', 'lobster', 'shrimp', 'mussels']);
  return utf8(`{"item":"${item}","count":${random.between(1, 9)},"paid":true,"note":"boiled"}`);
}

export interface BlockState {
  readonly offset: number;
  /** The block's size in the file, including its trailer. */
  readonly size: number;
  readonly entries: number;
}

export interface TableState {
  readonly number: number;
  readonly blocks: readonly BlockState[];
  readonly fileBytes: number;
}

export interface TablesState {
  readonly values: ValueKind;
  readonly tables: readonly TableState[];
  readonly lookups: number;
  readonly key: string | undefined;
  readonly verdict: 'no' | 'maybe' | undefined;
  /** The index of the block that the current lookup read in each table so far. */
  readonly read: readonly number[];
}

const EMPTY: TableState = { number: 0, blocks: [], fileBytes: 0 };

export const NO_TABLES: TablesState = {
  values: 'mixed',
  tables: [PLAIN, PACKED].map((number) => ({ ...EMPTY, number })),
  lookups: 0,
  key: undefined,
  verdict: undefined,
  read: [],
};

function project(state: TablesState, { event }: Recorded<TablesEvent>): TablesState {
  switch (event.type) {
    case 'client.write':
      return { ...NO_TABLES, values: event.values };
    case 'client.get':
      return { ...state, key: event.key, verdict: undefined, read: [], lookups: state.lookups + 1 };
    case 'table.block.write':
      return change(state, event.table, ({ blocks }) => ({ blocks: [...blocks, blockOf(event)] }));
    case 'table.finish':
      return change(state, event.table, () => ({ fileBytes: event.size }));
    case 'table.bloom':
      return { ...state, verdict: event.verdict };
    case 'table.block.read':
      return readBlock(state, event);
    default:
      return state;
  }
}

function blockOf({ offset, size, entries }: EventOf<'table.block.write'>): BlockState {
  return { offset, size, entries };
}

function readBlock(state: TablesState, event: EventOf<'table.block.read'>): TablesState {
  const { blocks = [] } = state.tables.find(({ number }) => number === event.table) ?? {};
  const block = blocks.findIndex(({ offset }) => offset === event.offset);
  return { ...state, read: [...state.read, block] };
}

function change(
  state: TablesState,
  number: number,
  how: (table: TableState) => Partial<TableState>,
): TablesState {
  const tables = state.tables.map((table) =>
    table.number === number ? { ...table, ...how(table) } : table,
  );
  return { ...state, tables };
}

export const blocks: Scenario<Tables, TablesAction, TablesState, TablesEvent> = {
  id: 'compressed-blocks',
  version: 1,
  seed: 4,
  script: [
    { do: 'write', values: 'mixed', blockBytes: 1024, isPlainOnly: true },
    { do: 'compress' },
  ],
  create: (context) => new Tables(context),
  apply: (tables, action) => tables.apply(action),
  initial: NO_TABLES,
  project,
  opening: [`${ENTRIES} orders are about to be written to two tables.`],
  narrate,
  caption,
  mark,
  label,
  buttons,
  parse: actionParser<TablesAction>({
    write: {
      values: oneOf(VALUES),
      blockBytes: oneOf<number>(BLOCK_BYTES),
      isPlainOnly: optional(oneOf([true])),
    },
    compress: {},
    get: { key: matching(/^.{0,40}$/s) },
  }),
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'table.finish') + 1,
  prompt: () => [
    'Some blocks of this table hold text, and others hold random bytes. Press “Compress the table” to see which ones shrink.',
  ],
};

function mark({ event }: Recorded<TablesEvent>): Mark | undefined {
  if (event.type === 'client.get') return { kind: 'write', label: `get ${event.key}` };
  if (event.type === 'table.finish') return { kind: 'sync', label: 'a table is written' };
  return undefined;
}

function label(action: TablesAction): string {
  if (action.do === 'write') return `Write ${action.values}`;
  if (action.do === 'compress') return 'Compress the table';
  return action.key === MISSING_KEY ? 'Get a missing key' : `Get ${action.key}`;
}

function buttons({ tables: [, packed], lookups }: TablesState): ActionButton<TablesAction>[] {
  const key = LOOKUP_KEYS[lookups % LOOKUP_KEYS.length] as string;
  return [{ action: packed?.fileBytes ? { do: 'get', key } : { do: 'compress' } }];
}
