// The scenario of the compression figure, which compares an uncompressed and a compressed table.

import { matching, oneOf, optional } from '../../../kit/play/action-schema.ts';
import { defineScenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import type { Caption } from '../../../kit/text/caption.ts';
import { grouped, plural } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import {
  dataBytes,
  isRaw,
  NO_TABLES,
  project,
  type TablesState,
} from './compression-projection.ts';
import {
  BLOCK_BYTES,
  ENTRIES,
  orderKey,
  PLAIN,
  type TablesAction,
  type TablesEvent,
  TablesWorld,
  VALUES,
  type ValueKind,
} from './compression-world.ts';

/** Returns a get of an order whose value is text. */
const getOf = (values: ValueKind): TablesAction => ({
  do: 'get',
  key: orderKey(values === 'orders' ? 40 : 10),
});

/** Returns the actions that write only text, in blocks of the given size, and then get one order. */
export const ordersIn = (blockBytes: number): readonly TablesAction[] => [
  { do: 'write', values: 'orders', blockBytes },
  getOf('orders'),
];

export const compression = defineScenario<TablesWorld, TablesAction, TablesState, TablesEvent>({
  id: 'compressed-blocks',
  seed: 4,
  script: [
    { do: 'write', values: 'mixed', blockBytes: 1024, isPlainOnly: true },
    { do: 'compress' },
  ],
  actions: {
    write: {
      label: ({ values }) => `Write ${values}`,
      fields: {
        values: oneOf(VALUES),
        blockBytes: oneOf<number>(BLOCK_BYTES),
        isPlainOnly: optional(oneOf([true])),
      },
    },
    compress: 'Compress the table',
    get: {
      label: ({ key }) => `Get ${key}`,
      fields: { key: matching(/^.{0,40}$/s) },
    },
  },

  create: (context) => new TablesWorld(context),
  initial: NO_TABLES,
  project,

  opening: `${ENTRIES} orders are about to be written to two tables.`,
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'table.finish') + 1,
  prompt:
    'Some blocks of this table hold text, and others hold random bytes. Press “Compress the table” to see which ones shrink.',
  narrate,
  events: {
    'client.write': ({ blockBytes }) =>
      `The entries are written in blocks of up to ${blockBytes} bytes.`,
    'client.get': ({ key }) => sentence`The client looks up ${code(key)} in both tables.`,
  },
  systemOf({ event }) {
    if (!('table' in event)) return undefined;
    return event.table === PLAIN ? 'uncompressed' : 'compressed';
  },

  buttons: ({ tables, values }) => [
    { action: tables[1].isFinished ? getOf(values) : { do: 'compress' } },
  ],
});

function narrate(passage: Passage<TablesAction, TablesState, TablesEvent>): StepDrafts {
  const { action, after, end } = passage;
  if (action.do === 'get')
    return [
      {
        focus: after.read.length > 0 ? 'read' : 'disk',
        caption: getText(after, action.key),
        motionMs: 0,
      },
    ];
  const [plain, compressed] = after.tables;
  const count = compressed.blocks.length;
  const [plainBytes, compressedBytes] = [dataBytes(plain), dataBytes(compressed)];
  if (count === 0)
    return [
      {
        focus: 'Uncompressed',
        phrase: 'The table is written block by block',
        caption: `The uncompressed blocks take ${grouped(plainBytes)} bytes.`,
      },
    ];
  const raw = compressed.blocks.filter((_, index) => isRaw(after, index)).length;
  return [
    {
      at: end,
      phrase:
        action.do === 'write'
          ? 'Both tables are written block by block'
          : 'Each block is compressed separately',
      focus: 'Compressed',
      caption:
        'The engine compresses each block separately, so that a get can decompress just one.',
    },
    raw > 0 && {
      focus: 'raw',
      caption: `Random bytes don’t compress, so the engine stores ${plural(raw, 'block')} unchanged.`,
    },
    {
      focus: raw < count ? 'shrunk' : 'Compressed',
      caption:
        raw < count
          ? `Repetitive text does compress: ${plural(count - raw, 'block')} shrank, and the table went from ${grouped(plainBytes)} to ${grouped(compressedBytes)} bytes.`
          : `The table still takes ${grouped(compressedBytes)} bytes, so compression saved nothing.`,
    },
  ];
}

function getText({ tables, read }: TablesState, key: string): Caption {
  const [before, size = before] = tables.map(({ blocks }, row) => blocks[read[row] ?? -1]?.size);
  if (before === undefined || size === undefined)
    return sentence`The table rules out ${code(key)} in memory, so nothing is read or decompressed.`;
  return size === before
    ? sentence`The block for ${code(key)} is not compressed, so the get reads all of its ${grouped(size)} bytes.`
    : sentence`The get of ${code(key)} reads and decompresses only one block: ${grouped(size)} bytes instead of ${grouped(before)}.`;
}
