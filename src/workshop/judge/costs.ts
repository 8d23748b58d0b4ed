// Test cases that limit the bytes that a call reads or writes, or the size of the store's files.

import { FaultyFiles, tracedFiles } from '../../../engine/index.ts';
import type { Case, Program } from '../../runner/harness.ts';
import { type Call, callText } from './lives.ts';
import { ReaderStore } from './reader-store.ts';

export interface Cost {
  /** The operation to measure, after running `before` and restarting the program. */
  readonly call: Call | 'open' | 'size';
  /** Counts bytes appended instead of bytes read. */
  readonly writes?: true;
  readonly before: readonly Call[];
  readonly bytesMax: number;
  /** A call made before measuring, so that the store can warm its caches. */
  readonly warm?: Call;
  /** Advice shown if the limit is exceeded. */
  readonly hint?: string;
}

/** Builds a case whose failure message gives the measurement and the limit. */
export function costsAtMost(title: string, ...costs: readonly Cost[]): Case {
  const run = (_open: unknown, program: Program): string | undefined => {
    for (const cost of costs) {
      const bytes = measured(program, cost);
      if (bytes > cost.bytesMax) return overBudgetText(cost, bytes);
    }
    return undefined;
  };
  return { title, run };
}

/** Returns the measured number of bytes. */
export function measured(program: Program, { call, writes, before, warm }: Cost): number {
  const disk = new FaultyFiles();
  const writer = new ReaderStore(program, disk);
  for (const one of before) writer.call(one);
  if (call === 'size') return disk.usedBytes;
  let bytes = 0;
  const files = tracedFiles(disk.reopen(), (event) => {
    if (writes && event.type === 'file.append') bytes += event.bytes.length;
    if (!writes && event.type === 'file.read') bytes += event.size;
  });
  const store = new ReaderStore(program, files);
  if (warm) store.call(warm);
  if (call === 'open') return bytes;
  bytes = 0;
  store.call(call);
  return bytes;
}

function overBudgetText({ call, writes, before, bytesMax, hint }: Cost, bytes: number): string {
  const [found, allowed] = [bytes, bytesMax].map((count) => count.toLocaleString('en-US'));
  const after = `After ${countsText(before)}`;
  const limit = `The limit is ${allowed}${hint ? `: ${hint}` : ''}.`;
  if (call === 'size') return `${after}, the files occupy ${found} bytes. ${limit}`;
  const what = call === 'open' ? 'open' : callText(call);
  const does = writes ? `writes ${found} bytes to` : `reads ${found} bytes from`;
  return `${after}, ${what} ${does} disk. ${limit}`;
}

/** Summarizes calls by count: `1,000 × put, 2 × flush`. */
function countsText(calls: readonly Call[]): string {
  const counts = new Map<string, number>();
  for (const { do: name } of calls) counts.set(name, (counts.get(name) ?? 0) + 1);
  return [...counts]
    .map(([name, count]) => `${count.toLocaleString('en-US')} × ${name}`)
    .join(', ');
}
