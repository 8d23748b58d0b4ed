// Tracks where the copies of a put are: in which part of which server, and whether they are durable.

import type { Recorded } from '../../../kit/engine.ts';
import type { PutEvent } from './world.ts';

export type Layer = 'raft log' | 'store log' | 'memtable' | 'table' | 'compacted';

export interface Copy {
  readonly node: number;
  readonly layer: Layer;
  /** Undefined for the copy in the memtable. */
  readonly file: string | undefined;
  /** `replaced` means that the copy was deleted, because a newer file contains the put. */
  readonly status: 'volatile' | 'durable' | 'replaced';
}

/** Returns the layer to which this event adds a copy, if it adds one. */
function layerOf(event: PutEvent): Layer | undefined {
  if (event.type === 'put.apply') return 'memtable';
  if (event.type !== 'put.write' || event.use === 'other') return undefined;
  return event.use === 'table' && event.isMerge ? 'compacted' : event.use;
}

export function projectCopies(
  copies: readonly Copy[],
  { event, node }: Recorded<PutEvent>,
): readonly Copy[] {
  const layer = layerOf(event);
  if (layer !== undefined) {
    const others = copies.filter((copy) => copy.node !== node || copy.layer !== layer);
    const file = event.type === 'put.write' ? event.file : undefined;
    return [...others, { node, layer, file, status: 'volatile' }];
  }
  if (event.type !== 'put.durable' && event.type !== 'put.delete') return copies;
  const status = event.type === 'put.durable' ? 'durable' : 'replaced';
  // A flush drops the memtable, and then deletes its log.
  const endsFlush = event.type === 'put.delete' && event.use === 'store log';
  return copies.map((copy) =>
    copy.node === node && (copy.file === event.file || (endsFlush && copy.layer === 'memtable'))
      ? { ...copy, status }
      : copy,
  );
}
