// The inspector's view model: a window of a file's bytes, and their annotations.
//
// Files can be large, so only the parts that overlap the window are described (`describeFile` with
// a window), and fields are clipped to its edges.

import { leavesOf } from '../../../kit/draw/hex-grid.ts';
import { describeFile, type Span, useDeflate } from '../../../kit/engine.ts';

// Tables may be compressed.
useDeflate();

export const WINDOW_BYTES = 1024;

export interface WindowView {
  /** The whole file, named for its kind. It has children if its format is known. */
  readonly file: Span;
  readonly bytes: Uint8Array;
  /** The fields in the window, named by path. Offsets are relative to the window. */
  readonly spans: readonly Span[];
  /** The records, blocks and other parts that overlap the window, with file offsets. */
  readonly parts: readonly Span[];
  /** The innermost damaged ranges of these parts. */
  readonly damage: readonly Span[];
}

/**
 * Describes the window that starts at `from`. `near` is the known start of a part at or before
 * `from`. `describedBy` annotates a file that is not in one of the engine's formats.
 */
export function windowAt(
  name: string,
  bytes: Uint8Array,
  from: number,
  near?: number,
  describedBy: typeof describeFile = describeFile,
): WindowView {
  const to = Math.min(from + WINDOW_BYTES, bytes.length);
  const options = { window: { from, to }, ...(near !== undefined && { near }) };
  const whole = describedBy(name, bytes, options);
  const parts = whole.children?.length ? whole.children : [whole];
  const leaves = leavesOf(parts).filter(
    ({ span }) => span.offset < to && span.offset + span.size > from,
  );
  return {
    file: whole,
    bytes: bytes.subarray(from, to),
    spans: leaves.map(({ span, path }) => clipped({ ...span, name: path }, from, to)),
    parts,
    damage: parts.flatMap(damageIn),
  };
}

function clipped(span: Span, from: number, to: number): Span {
  const begin = Math.max(span.offset, from);
  const end = Math.min(span.offset + span.size, to);
  return { ...span, offset: begin - from, size: end - begin };
}

function damageIn(span: Span): readonly Span[] {
  const inner = span.children?.flatMap(damageIn) ?? [];
  return inner.length === 0 && span.kind === 'corrupt' ? [span] : inner;
}

/** Returns the part that contains a file offset. */
export function partAt(parts: readonly Span[], offset: number): Span | undefined {
  return parts.find((part) => part.offset <= offset && offset < part.offset + part.size);
}

/** Returns the block number if the part is a compressed data block. */
export function compressedBlock(part: Span | undefined): number | undefined {
  const [, digits] = /^block (\d+)$/.exec(part?.name ?? '') ?? [];
  const isPacked = part?.children?.some(({ name }) => name === 'deflated') ?? false;
  return isPacked ? Number(digits) : undefined;
}

/** Returns a row-aligned window start that makes `offset` visible. */
export function windowFor(offset: number, sizeBytes: number): number {
  const last = Math.max(0, Math.ceil((sizeBytes - WINDOW_BYTES) / 16) * 16);
  const row = Math.floor(offset / 16) * 16;
  return Math.min(Math.max(row, 0), last);
}
