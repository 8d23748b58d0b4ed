// The name and description of the part of a table file that is under the pointer.

import { bytesOfId, type TableShape } from './shape.ts';

export function docOf(
  shape: TableShape,
  id: string,
): { readonly name: string; readonly doc: string } {
  const { from = 0, to = 0 } = bytesOfId(shape, id) ?? {};
  const place = `${to - from} bytes at ${from}`;
  const [kind, block = '', place2 = ''] = id.split(':');
  const at = shape.blocks[Number(block)];
  if (kind === 'entry') {
    const entry = at?.entries[Number(place2)];
    const stored = entry?.shared
      ? `shares ${entry.shared} bytes with the previous key and stores “${entry.tail}”`
      : 'stores its full key';
    return { name: entry?.key ?? '', doc: `${place}; ${stored}` };
  }
  if (kind === 'restart') {
    const entry = at?.entries[at.restarts[Number(place2)] ?? 0];
    return {
      name: `restart ${place2} of block ${block}`,
      doc: `${place}; the offset of “${entry?.key}”, which stores its full key`,
    };
  }
  if (kind === 'separator') {
    const said = at?.separator ? `“${at.separator}”` : 'the empty key';
    return {
      name: `index record ${block}`,
      doc: `${place}; block ${block} has no key before ${said}`,
    };
  }
  const region = shape.regions.find((each) => each.id === id);
  return { name: region?.name ?? id, doc: `${place}; ${region?.span.doc ?? ''}` };
}
