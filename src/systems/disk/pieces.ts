// The pieces in which the disk figure draws a file's orders, and their trips.

import type { EngineEvent } from '../../kit/engine.ts';
import type { FileState, FilesState, Segment } from './projection.ts';

/** Whatever remains of a damaged order is torn, and its part past the end of the file is lost. */
export function piecesOf({ segments, size: fileBytes }: FileState): Segment[] {
  const damaged = segments.filter(({ state }) => state === 'lost' || state === 'torn');
  return segments.flatMap((segment): Segment[] => {
    const { id, append, offset, size, state, bytes } = segment;
    if (state === 'lost' || !damaged.some((other) => other.append === append)) return [segment];
    const end = offset + bytes.length;
    const pieces: Segment[] = [{ ...segment, state: 'torn', size: bytes.length }];
    const rest = { id: `${id}-end`, append: -1, offset: end, size: size - bytes.length };
    if (end >= fileBytes) pieces.push({ ...segment, ...rest, state: 'lost' });
    return pieces.filter((piece) => piece.size > 0);
  });
}

/** Returns the trips that an event causes, by the part names of FileLanes.svelte. */
export function tripsOf(event: EngineEvent | undefined, before: FilesState, file?: FileState) {
  if (event?.type === 'file.sync') return [{ part: 'request', from: 'program' }];
  if (event?.type === 'directory.durable') return [{ part: 'stored-name', from: 'cached-name' }];
  const pieces = file ? piecesOf(file).filter(({ state }) => state !== 'lost') : [];
  if (event?.type === 'file.append') return [{ part: pieces.at(-1)?.id ?? '', from: 'program' }];
  const unsynced = pieces.filter(({ offset }) => offset >= (before.files[0]?.durableBytes ?? 0));
  return unsynced.map(({ id }) => ({ part: id, from: `cached-${id}` }));
}
