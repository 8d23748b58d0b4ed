// The steps and event captions of the compression figure.

import type { Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { grouped, plural } from '../../../kit/ui/format.ts';
import type { TableState, TablesAction, TablesEvent, TablesState } from './blocks-scenario.ts';

/** Returns the total size of a table's data blocks. */
export function dataBytes(table: TableState | undefined): number {
  return (table?.blocks ?? []).reduce((sum, { size }) => sum + size, 0);
}

/** Reports whether a block was left uncompressed, by comparing it with the plain table's block. */
export function isRaw({ tables: [plain, packed] }: TablesState, index: number): boolean {
  return packed?.blocks[index]?.size === plain?.blocks[index]?.size;
}

export function narrate(passage: Passage<TablesAction, TablesState, TablesEvent>): StepDrafts {
  const { action, after, end } = passage;
  if (action.do === 'get')
    return [{ focus: after.read.length > 0 ? 'read' : 'disk', caption: gotten(after) }];
  const [plain, packed] = after.tables;
  const count = packed?.blocks.length ?? 0;
  const [plainBytes, packedBytes] = [dataBytes(plain), dataBytes(packed)];
  if (count === 0)
    return [
      {
        focus: 'Uncompressed',
        caption: `The uncompressed blocks take ${grouped(plainBytes)} bytes.`,
      },
    ];
  const raw = packed?.blocks.filter((_, index) => isRaw(after, index)).length ?? 0;
  return [
    {
      until: end,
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
          ? `Repetitive text does compress: ${plural(count - raw, 'block')} shrank, and the table went from ${grouped(plainBytes)} to ${grouped(packedBytes)} bytes.`
          : `The table still takes ${grouped(packedBytes)} bytes, so compression saved nothing.`,
    },
  ];
}

function gotten({ tables, read, key = '' }: TablesState): Caption {
  const [before, size = before] = tables.map(({ blocks }, row) => blocks[read[row] ?? -1]?.size);
  if (before === undefined || size === undefined)
    return sentence`The table rules out ${code(key)} in memory, so nothing is read or decompressed.`;
  return size === before
    ? sentence`The block for ${code(key)} is not compressed, so the get reads all of its ${grouped(size)} bytes.`
    : sentence`The get of ${code(key)} reads and decompresses only one block: ${grouped(size)} bytes instead of ${grouped(before)}.`;
}

export function caption({ event }: Recorded<TablesEvent>, state: TablesState): Caption {
  const [plain, packed] = state.tables;
  const isPlain = 'table' in event && event.table === plain?.number;
  const table = isPlain ? 'the plain table' : 'the compressed table';
  switch (event.type) {
    case 'client.write':
      return [`The entries are written in blocks of up to ${event.blockBytes} bytes.`];
    case 'client.get':
      return sentence`The client looks up ${code(event.key)} in both tables.`;
    case 'table.block.write':
      return !isPlain && isRaw(state, (packed?.blocks.length ?? 0) - 1)
        ? sentence`Compression would save less than an eighth, so the block is stored uncompressed in ${event.size} bytes.`
        : sentence`In ${table}, a block of ${event.entries} entries takes ${event.size} bytes.`;
    case 'table.finish':
      return [`Including its filter, index and footer, ${table} takes ${event.size} bytes.`];
    case 'table.bloom':
      return event.verdict === 'no'
        ? [`The filter of ${table} rules out the key, so nothing is read.`]
        : [`The filter of ${table} answers “maybe,” so a block must be read.`];
    case 'table.block.read':
      return [`The lookup reads one ${event.size}-byte block from ${table}.`];
    default:
      return [event.type];
  }
}
