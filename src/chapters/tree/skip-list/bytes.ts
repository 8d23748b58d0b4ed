// The labeled words of a skip list node, as drawn in engine/lsm/memtable/shared-nodes.ts.

import type { Span } from '../../../kit/engine.ts';
import type { ListNode } from './world.ts';

const WORD = 4;

/** Returns the fields of the node at `offset` in `memory`, with offsets relative to the node. */
export function spansOf({ key, height }: ListNode, memory: Uint8Array, offset: number): Span[] {
  const view = new DataView(memory.buffer, memory.byteOffset + offset);
  const word = (index: number) => view.getUint32(index * WORD, true);
  const span = (
    index: number,
    name: string,
    kind: Span['kind'],
    doc: string,
    value = word(index),
  ) => ({ name, kind, offset: index * WORD, size: WORD, value, doc }) as const;
  const links = Array.from({ length: height }, (_, i) =>
    span(
      i,
      `link ${height - 1 - i}`,
      'header',
      'Word address of the next node on this level, or 0 at the end of the list.',
    ),
  );
  return [
    ...links,
    span(
      height,
      'key bytes',
      'length',
      'Length of the key. This word’s address is the address of the node.',
    ),
    span(height + 1, 'sequence, low', 'sequence', 'Low 32 bits of the sequence number.'),
    span(
      height + 2,
      'sequence high, height, kind',
      'type',
      'High 24 bits of the sequence number, 4 bits of height and 4 bits of entry kind.',
    ),
    span(height + 3, 'value bytes', 'length', 'Length of the value.'),
    {
      name: 'key',
      kind: 'key',
      offset: (height + 4) * WORD,
      size: WORD,
      value: key,
      doc: 'The key, padded with zeros to whole words.',
    },
    {
      name: 'value',
      kind: 'value',
      offset: (height + 5) * WORD,
      size: WORD,
      value: key.toUpperCase(),
      doc: 'The value, padded with zeros to whole words.',
    },
  ];
}
