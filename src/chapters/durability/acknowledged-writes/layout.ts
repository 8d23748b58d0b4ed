// Layout of the acknowledged-writes figure. Each write has a column that shows, from top to bottom,
// the request, the acknowledgment, the location of its record and the outcome of a restart.
//
//     order 1     order 2     order 3
//     written     durable     written        acknowledgment
//                             [-- 3 --]      page cache      row 0
//     [== 1 ==]   [== 2 ==]                  disk            row 1
//                           ^ 721            durable up to here
//     kept        kept        lost           after a restart
//
// The records of a log are contiguous and equal in size, so the columns also draw the log to scale.
// A second log, created after a restart, continues to the right.

import type { LaneBox } from '../../../kit/draw/file-lanes.ts';
import { type Recorded, SECTOR_BYTES } from '../../../kit/engine.ts';
import type { Concept } from '../../../kit/play/caption.ts';
import {
  conceptOf,
  type Segment,
  type SegmentState,
} from '../../../kit/worlds/projections/files.ts';
import type { StoreState, WriteState } from '../../../kit/worlds/projections/store.ts';
import {
  type Acknowledgment,
  acknowledgmentOf,
  clientWrites,
  type Place,
  type PromiseEvent,
  type PromiseVerdict,
  placeOf,
  verdictOf,
} from './projection.ts';

export interface Column {
  readonly write: number;
  readonly x: number;
  readonly sync: string;
  readonly told: Acknowledgment;
  readonly toldConcept: Concept | undefined;
  readonly verdict: PromiseVerdict | undefined;
  readonly verdictConcept: Concept | undefined;
  readonly pieces: readonly LaneBox[];
}

export interface PromiseLayout {
  readonly columns: readonly Column[];
  /** Sector boundaries, labeled with their offset in the log. */
  readonly ticks: readonly { readonly x: number; readonly label: string }[];
  /** The end of the log's durable prefix, as reported by the disk. */
  readonly watermark: { readonly x: number; readonly label: string };
}

const ROWS: Record<SegmentState, number> = {
  volatile: 0,
  asked: 0.5,
  durable: 1,
  lost: 1,
  torn: 1,
};
const TOLD: Partial<Record<Acknowledgment, Concept>> = { durable: 'durable', written: 'volatile' };
const VERDICTS: Partial<Record<PromiseVerdict, Concept>> = {
  kept: 'durable',
  broken: 'corrupt',
  lost: 'lost',
};

/** Lays out the figure with its width divided into `columnsMax` columns. */
export function layoutPromises(store: StoreState, columnsMax: number): PromiseLayout {
  const width = 1 / columnsMax;
  const placed = clientWrites(store).map((write, index) => ({
    write,
    x: index * width,
    place: placeOf(write, store),
  }));
  return {
    columns: placed.map(({ write, x, place }) => layoutColumn(store, write, place, x, width)),
    ticks: placed.flatMap(({ place, x }) => (place ? ticksIn(place, x, width) : [])),
    watermark: watermarkOf(store, placed, width),
  };
}

function layoutColumn(
  store: StoreState,
  write: WriteState,
  place: Place | undefined,
  x: number,
  width: number,
): Column {
  const told = acknowledgmentOf(write);
  const verdict = verdictOf(write, store);
  return {
    write: write.id,
    x,
    sync: write.sync,
    told,
    toldConcept: TOLD[told],
    verdict,
    verdictConcept: verdict && VERDICTS[verdict],
    pieces: place ? place.pieces.map((piece) => layoutPiece(piece, place, write, x, width)) : [],
  };
}

function layoutPiece(
  segment: Segment,
  place: Place,
  write: WriteState,
  x: number,
  width: number,
): LaneBox {
  const from = Math.max(segment.offset, place.offset);
  const to = Math.min(segment.offset + segment.size, place.offset + place.size);
  return {
    key: `${write.id} ${segment.id}`,
    x: x + ((from - place.offset) / place.size) * width,
    width: ((to - from) / place.size) * width,
    row: ROWS[segment.state],
    concept: conceptOf(segment),
    label: String(write.id),
    title: `order ${write.id}, bytes ${from} to ${to - 1} of ${place.file.name}: ${segment.state}`,
  };
}

function ticksIn({ offset, size }: Place, x: number, width: number): PromiseLayout['ticks'] {
  const first = Math.ceil(offset / SECTOR_BYTES) * SECTOR_BYTES;
  if (first === 0 || first >= offset + size) return [];
  return [{ x: x + ((first - offset) / size) * width, label: String(first) }];
}

/** Places the watermark at the end of the last durable record of the newest log. */
function watermarkOf(
  { files }: StoreState,
  placed: readonly { readonly x: number; readonly place: Place | undefined }[],
  width: number,
): PromiseLayout['watermark'] {
  const log = files.files.at(-1);
  let x = 0;
  for (const { place, x: left } of placed) {
    if (place === undefined) continue;
    const { file, offset, size } = place;
    if (file === log && offset + size > file.durableBytes) break;
    x = left + width;
  }
  return { x, label: String(log?.durableBytes ?? 0) };
}

/** Returns the ID of the write that the current event refers to. */
export function currentWrite(
  { writes, logs, phase }: StoreState,
  entry: Recorded<PromiseEvent> | undefined,
): number | undefined {
  const event = entry?.event;
  if (event?.type === 'wal.replay.record') {
    const log = logs.find(({ number }) => number === event.log);
    return log?.records.find(({ offset }) => offset === event.offset)?.write;
  }
  const isOfWriting = /^(client\.write|client\.refused|store\.write|file\.append|wal\.append)/;
  if (event === undefined || phase !== 'running' || !isOfWriting.test(event.type)) return undefined;
  return writes.at(-1)?.id;
}
