// What a call costs: the bytes that the store reads from its files or appends to them, and those that
// its files take.

import { FaultyFiles, tracedFiles } from '../../../engine/index.ts';
import type { Case, Program } from '../../runner/harness.ts';
import { type Call, callText } from './lives.ts';
import { ReaderStore } from './reader-store.ts';

export interface Cost {
  /** What is measured, after `before` was done and the program was started again. */
  readonly call: Call | 'open' | 'size';
  /** Counts what the call appends, and not what it reads. */
  readonly writes?: true;
  readonly before: readonly Call[];
  readonly bytesMax: number;
  /** Done before it is measured: a store may keep what it has read once. */
  readonly warm?: Call;
  /** What to look at if it is more. */
  readonly hint?: string;
}

/** The sentence says what was measured, and the limit. */
export function costsAtMost(title: string, ...costs: readonly Cost[]): Case {
  const run = (_open: unknown, program: Program): string | undefined => {
    for (const cost of costs) {
      const bytes = measured(program, cost);
      if (bytes > cost.bytesMax) return tooMuch(cost, bytes);
    }
    return undefined;
  };
  return { title, run };
}

/** So many bytes. */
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

function tooMuch({ call, writes, before, bytesMax, hint }: Cost, bytes: number): string {
  const [found, allowed] = [bytes, bytesMax].map((count) => count.toLocaleString('en-US'));
  const after = `After ${countsText(before)}`;
  const enough = `${allowed} are enough${hint ? `: ${hint}` : ''}.`;
  if (call === 'size') return `${after}, the files take ${found} bytes. ${enough}`;
  const what = call === 'open' ? 'open' : callText(call);
  const does = writes ? `writes ${found} bytes to` : `reads ${found} bytes of`;
  return `${after}, ${what} ${does} the files. ${enough}`;
}

/** `1,000 × put, 2 × flush`: what was done, by how often. */
function countsText(calls: readonly Call[]): string {
  const counts = new Map<string, number>();
  for (const { do: name } of calls) counts.set(name, (counts.get(name) ?? 0) + 1);
  return [...counts]
    .map(([name, count]) => `${count.toLocaleString('en-US')} × ${name}`)
    .join(', ');
}
