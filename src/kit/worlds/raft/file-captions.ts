// One-sentence captions for a server's file events.

import { letterOf } from '../../draw/nodes.ts';
import type { EngineEvent } from '../../engine.ts';
import type { Caption } from '../../play/caption.ts';
import { DURABLE, LOST, VOLATILE } from '../../play/concepts.ts';
import { code, sentence } from '../../play/sentence.ts';

export function fileCaption(event: EngineEvent, node: number): Caption {
  const who = letterOf(node);
  switch (event.type) {
    case 'file.create':
      return [`${who} creates the file `, { code: event.file }, '.'];
    case 'file.append':
      return sentence`${who} appends ${event.bytes.length} bytes to ${code(event.file)} at offset ${event.offset}. They are still ${VOLATILE}.`;
    case 'file.sync':
      return [`${who} requests an fsync of `, { code: event.file }, ` up to byte ${event.size}.`];
    case 'file.durable':
      return sentence`${who}’s disk reports that ${code(event.file)} is ${DURABLE} up to byte ${event.durableBytes}.`;
    case 'file.delete':
      return [`${who} deletes `, { code: event.file }, '.'];
    case 'directory.sync':
      return [`${who} requests an fsync of its directory.`];
    case 'directory.durable':
      return [`${who}’s disk reports that the directory entries are `, { concept: 'durable' }, '.'];
    default:
      return powerCaption(event, who);
  }
}

function powerCaption(event: EngineEvent, who: string): Caption {
  switch (event.type) {
    case 'power.cut':
      return [`${who}’s disk loses power.`];
    case 'power.restored':
      return [`Power is restored to ${who}’s disk.`];
    case 'power.file': {
      const size = event.durableBytes + event.tail.length;
      if (event.outcome === 'vanished')
        return sentence`${code(event.file)} on ${who} is ${LOST}, because its directory entry was not durable.`;
      if (event.outcome === 'kept')
        return [`${size} bytes of `, { code: event.file }, ` survive on ${who}.`];
      return [{ code: event.file }, ` reappears on ${who}, because its deletion was not durable.`];
    }
    case 'disk.rot':
      return sentence`One bit of ${code(event.file)} on ${who}’s disk is ${{ concept: 'corrupt', text: 'flipped' }}.`;
    case 'disk.error':
      return [`The ${event.call} call on ${who}’s disk fails with `, { code: event.code }, '.'];
    default:
      return [`${who}: ${event.type}.`];
  }
}
