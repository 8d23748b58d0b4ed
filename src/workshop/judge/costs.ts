// Test cases that limit the bytes that a call reads or writes, or the size of the store's files.
//
// A store may flush or compact whenever it likes, so no limit depends on the number of tables:
//
// 1. A read limit applies to each file separately, and a byte that is read twice counts once.
// 2. A call gets several attempts, because any one of them may trigger a compaction.
// 3. A store with many files gets one more `compact` for each, in case it merges two at a time.

import { type EngineEvent, FaultyFiles, tracedFiles } from '../../kit/engine.ts';
import type { Case, Program } from '../../tools/runner/harness.ts';
import { shown } from '../../tools/runner/shown.ts';
import { type Call, callText, compact } from './lives.ts';
import { ReaderStore } from './reader-store.ts';

export interface Cost {
  /** The operation to measure after `before`. A read, or a `size` with `warm`, restarts first. */
  readonly call: Call | 'open' | 'size';
  /** Counts bytes appended instead of bytes read. */
  readonly writes?: true;
  /** Consecutive costs with the same array share one disk. */
  readonly before: readonly Call[];
  readonly bytesMax: number;
  /** The fraction of a file that may be read even if that exceeds `bytesMax`. */
  readonly fractionMax?: number;
  /** Calls made just before each measurement, for example to warm the store's caches. */
  readonly warm?: Call | readonly Call[];
  /** Advice shown if the limit is exceeded. */
  readonly hint?: string;
}

const ATTEMPTS = 4;

/** Builds a case whose failure message gives the measurement and the limit. */
export function costsAtMost(title: string, ...costs: readonly Cost[]): Case {
  const run = (_open: unknown, program: Program): string | undefined => {
    let meter: Meter | undefined;
    for (const cost of costs) {
      if (meter?.before !== cost.before) meter = new Meter(program, cost.before);
      const excess = cost.call === 'size' ? excessSize(meter, cost) : excessTraffic(meter, cost);
      if (excess)
        return `After ${countsText(cost.before)}, ${excess}${cost.hint ? `: ${cost.hint}` : ''}.`;
    }
    return undefined;
  };
  return { title, run };
}

/** Returns the measured number of bytes, over all files. */
export function measured(program: Program, cost: Cost): number {
  const meter = new Meter(program, cost.before);
  if (cost.call === 'size') return meter.disk.usedBytes;
  const { written, reads } = meter.traffic(cost);
  return cost.writes ? written : reads.reduce((sum, { bytes }) => sum + bytes, 0);
}

function excessSize(meter: Meter, cost: Cost): string | undefined {
  const { before, bytesMax, warm } = cost;
  if (warm) meter.traffic(cost);
  const { disk, store } = meter;
  let compactions = before.at(-1)?.do === 'compact' ? disk.namesNow.length : 0;
  while (disk.usedBytes > bytesMax && compactions-- > 0) store.call(compact);
  if (disk.usedBytes <= bytesMax) return undefined;
  const later = warm ? `a restart, ${countsText([warm].flat())}, ` : '';
  return `${later}the files occupy ${count(disk.usedBytes)} bytes. The limit is ${count(bytesMax)}`;
}

function excessTraffic(meter: Meter, cost: Cost): string | undefined {
  let excess: string | undefined;
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const found = excessIn(meter.traffic(cost), cost);
    if (!found) return undefined;
    excess ??= found;
  }
  return `${typeof cost.call === 'string' ? cost.call : callText(cost.call)} ${excess}`;
}

function excessIn({ written, reads }: Traffic, cost: Cost): string | undefined {
  const { writes, bytesMax, fractionMax = 0 } = cost;
  if (writes)
    return written > bytesMax
      ? `writes ${count(written)} bytes to disk. The limit is ${count(bytesMax)}`
      : undefined;
  const read = reads.find(({ bytes, size }) => bytes > Math.max(bytesMax, size * fractionMax));
  if (!read) return undefined;
  const limit = Math.max(bytesMax, Math.floor(read.size * fractionMax));
  return `reads ${count(read.bytes)} of the ${count(read.size)} bytes in the file ${shown(read.file)}. The limit is ${count(limit)}`;
}

/** The disk traffic of one call. */
interface Traffic {
  readonly written: number;
  readonly reads: readonly { file: string; bytes: number; size: number }[];
}

/** A store that has executed some calls, and whose further calls can be measured. */
class Meter {
  readonly before: readonly Call[];
  readonly #program: Program;
  #onevent: ((event: EngineEvent) => void) | undefined;
  disk = new FaultyFiles();
  store: ReaderStore;

  constructor(program: Program, before: readonly Call[]) {
    this.before = before;
    this.#program = program;
    this.store = this.#open();
    for (const call of before) this.store.call(call);
  }

  traffic({ call, writes, warm = [] }: Cost): Traffic {
    let written = 0;
    /** One element per byte of a file, which is 1 if the byte was read. */
    const marks = new Map<string, Uint8Array>();
    const measure = (event: EngineEvent) => {
      if (event.type === 'file.append') written += event.bytes.length;
      if (event.type !== 'file.read') return;
      const marked = marks.get(event.file) ?? new Uint8Array(this.disk.bytesOf(event.file).length);
      marks.set(event.file, marked.fill(1, event.offset, event.offset + event.size));
    };
    if (call === 'open') this.#onevent = measure;
    // A restart empties the store's caches, but would also hide a memtable that is never cleared.
    if (!writes) {
      this.disk = this.disk.reopen();
      this.store = this.#open();
    }
    for (const one of [warm].flat()) this.store.call(one);
    this.#onevent = measure;
    if (typeof call !== 'string') this.store.call(call);
    this.#onevent = undefined;
    const reads = [...marks].map(([file, marked]) => ({
      file,
      bytes: marked.reduce((sum, mark) => sum + mark, 0),
      size: marked.length,
    }));
    return { written, reads };
  }

  #open(): ReaderStore {
    const files = tracedFiles(this.disk, (event) => this.#onevent?.(event));
    return new ReaderStore(this.#program, files);
  }
}

const count = (number: number): string => number.toLocaleString('en-US');

/** Summarizes calls by count: `1,000 × put, 2 × flush`. */
function countsText(calls: readonly Call[]): string {
  const counts = new Map<string, number>();
  for (const { do: name } of calls) counts.set(name, (counts.get(name) ?? 0) + 1);
  return [...counts].map(([name, calls]) => `${count(calls)} × ${name}`).join(', ');
}
