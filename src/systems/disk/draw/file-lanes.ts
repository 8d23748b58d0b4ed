// Pure layout functions for FileLanes.svelte.
//
//                  0          512        1024        the same scale in every file
//     page cache   |          |  [ C ][ D ]|         appended, not synced
//     disk         |[== A ==][== B ==]    |          durable, lost or torn
//
// For simplicity each byte is drawn once, although a real page cache also keeps a copy of synced
// data.

import { type EngineEvent, type Recorded, SECTOR_BYTES } from '../../../kit/engine.ts';
import type { Concept } from '../../../kit/text/caption.ts';
import {
  conceptOf,
  type FileState,
  type FilesState,
  type Segment,
  segmentAt,
} from '../projection.ts';

export interface LaneBox {
  readonly key: string;
  /** Left edge and width, as fractions of the lane's width. */
  readonly x: number;
  readonly width: number;
  readonly concept: Concept;
  readonly label: string;
  /** The tooltip and accessible description. */
  readonly title: string;
}

export interface Lane {
  readonly key: string;
  readonly name: string;
  readonly nameConcept: Concept;
  readonly nameTitle: string;
  readonly size: number;
  readonly durableBytes: number;
  /** The part of `durableBytes` that survived the last power cut without a sync. */
  readonly chanceBytes: number;
  readonly boxes: readonly LaneBox[];
}

export interface LaneLayout {
  readonly lanes: readonly Lane[];
  /** Sector boundaries (or finer ticks for small files), as fractions of the width. */
  readonly ticks: readonly { readonly at: number; readonly label: string }[];
}

const NAMES: Record<FileState['named'], readonly [Concept, string]> = {
  durable: ['durable', 'the name survives a power cut'],
  volatile: ['volatile', 'the name is not durable until the directory is synced'],
  deleted: ['lost', 'deleted, but it may come back until the directory is synced'],
  lost: ['lost', 'the name did not survive, so the whole file is lost'],
};

/** More labels than this overlap on a phone. */
const TICK_LABELS_MAX = 7;

/**
 * Lays out every file of `state`.
 * @param capacityBytes bytes represented by the full width; a larger file overrides it
 * @param label returns a short label for a box
 */
export function layoutLanes(
  state: FilesState,
  capacityBytes: number,
  label: (segment: Segment) => string,
): LaneLayout {
  const ends = state.files.flatMap(({ segments }) =>
    segments.map(({ offset, size }) => offset + size),
  );
  const largest = Math.max(capacityBytes, 1, ...ends);
  const tickBytes = largest < SECTOR_BYTES ? smallTick(largest) : SECTOR_BYTES;
  const wholeBytes = Math.ceil(largest / tickBytes) * tickBytes;
  const lanes = state.files.map((file) => layoutLane(file, wholeBytes, label));
  return { lanes, ticks: layoutTicks(wholeBytes, tickBytes) };
}

/** Returns the byte range that the current entry appended, read or flipped, for a hex grid. */
export function currentBytes(
  file: string,
  entry: Recorded<EngineEvent> | undefined,
): { readonly offset: number; readonly size: number } | undefined {
  const event = entry?.event;
  if (!event || !('file' in event) || event.file !== file) return undefined;
  if (event.type === 'file.append') return { offset: event.offset, size: event.bytes.length };
  if (event.type === 'file.read') return { offset: event.offset, size: event.size };
  return event.type === 'disk.rot' ? { offset: event.offset, size: 1 } : undefined;
}

/** Returns the ID of the segment that the current entry appended or read. */
export function currentSegment(
  state: FilesState,
  entry: Recorded<EngineEvent> | undefined,
): string | undefined {
  const event = entry?.event;
  if (event?.type !== 'file.append' && event?.type !== 'file.read') return undefined;
  const file = state.files.find(({ name }) => name === event.file);
  return file && segmentAt(file, event.offset)?.id;
}

function layoutLane(
  file: FileState,
  wholeBytes: number,
  label: (segment: Segment) => string,
): Lane {
  const [nameConcept, nameTitle] = NAMES[file.named];
  const { id, name, size, durableBytes, chanceBytes = 0 } = file;
  const boxes = file.segments.map((segment) => ({
    key: segment.id,
    x: segment.offset / wholeBytes,
    width: segment.size / wholeBytes,
    concept: conceptOf(segment),
    label: label(segment),
    title: `bytes ${segment.offset} to ${segment.offset + segment.size - 1}: ${wordOf(segment)}`,
  }));
  return { key: id, name, nameConcept, nameTitle, size, durableBytes, chanceBytes, boxes };
}

function wordOf({ state }: Segment): string {
  return state === 'asked' ? 'volatile, sync in progress' : state;
}

function layoutTicks(wholeBytes: number, tickBytes: number): LaneLayout['ticks'] {
  const count = Math.ceil(wholeBytes / tickBytes);
  const every = Math.ceil(count / TICK_LABELS_MAX);
  return Array.from({ length: count + 1 }, (_, index) => ({
    at: Math.min((index * tickBytes) / wholeBytes, 1),
    label: index % every === 0 ? String(index * tickBytes) : '',
  }));
}

/** Returns the tick spacing for files smaller than a sector: 8 bytes, 16, 32 and so on. */
function smallTick(bytes: number): number {
  let tick = 8;
  while (tick * TICK_LABELS_MAX < bytes) tick *= 2;
  return tick;
}
