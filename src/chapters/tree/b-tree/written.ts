// The view model of the B-tree figure: the shape of the B-tree, and the bytes that each
// tree wrote for the latest batch.

import type { BothState, TreeState } from './projection.ts';
import type { SideName } from './sides.ts';

export interface PageBox {
  readonly page: number;
  /** The center and the width, as percentages of the drawing's width. */
  readonly x: number;
  readonly width: number;
  /** The root has depth 0. */
  readonly depth: number;
  readonly parentX: number | undefined;
  /** Whether the latest batch wrote this page. */
  readonly isFresh: boolean;
}

const PAGE_WIDTH_MAX = 9;

/** Spreads each level's pages evenly in key order, and links each page to its parent. */
export function pageBoxes({ live, fresh }: TreeState): PageBox[] {
  const pages = [...live.values()].sort((a, b) => (a.firstKey < b.firstKey ? -1 : 1));
  const height = Math.max(-1, ...pages.map(({ level }) => level));
  const rows = Array.from({ length: height + 1 }, (_, depth) =>
    pages.filter(({ level }) => level === height - depth),
  );
  const centerOf = (at: number, count: number) => ((at + 0.5) * 100) / count;
  return rows.flatMap((row, depth) =>
    row.map(({ page, firstKey }, at) => {
      const above = rows[depth - 1] ?? [];
      const parent = above.findLastIndex((one) => one.firstKey <= firstKey);
      return {
        page,
        x: centerOf(at, row.length),
        width: Math.min(80 / row.length, PAGE_WIDTH_MAX),
        depth,
        parentX: depth === 0 ? undefined : centerOf(Math.max(parent, 0), above.length),
        isFresh: fresh.includes(page),
      };
    }),
  );
}

export interface Written {
  readonly totalBytes: number;
  /** The part of the total that the latest batch wrote, or 0 until it is measured. */
  readonly batchBytes: number;
}

export function writtenBy({ points, isWritingBatch }: BothState, side: SideName): Written {
  const totalBytes = points.at(-1)?.[side].writtenBytes ?? 0;
  const before = points.findLast((point) => point[side].writtenBytes < totalBytes);
  return {
    totalBytes,
    batchBytes: before && !isWritingBatch ? totalBytes - before[side].writtenBytes : 0,
  };
}
