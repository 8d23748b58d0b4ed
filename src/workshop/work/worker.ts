// The worker that benchmarks the reader's store or collects its files. The page can terminate it.
//
//     { do: 'race', text, on: 'memory' }  ─>  measured, measured, ..., end
//     { do: 'files', text }               ─>  files

import { type Files, MemoryFiles, memoryFiles, opfsFiles } from '../../kit/engine.ts';
import { type Program, thrownText } from '../../kit/runner/harness.ts';
import { loadInBrowser } from '../../kit/runner/program.ts';
import { engine, type Measured, race, yours } from './race.ts';

/** `text` is the reader's code as transformed by `programText`. */
export type Job =
  | { readonly do: 'race'; readonly text: string; readonly on: 'memory' | 'opfs' }
  | { readonly do: 'files'; readonly text: string };

export interface CreatedFile {
  readonly name: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

export type WorkerMessage =
  | { readonly kind: 'measured'; readonly measured: Measured }
  | { readonly kind: 'files'; readonly files: readonly CreatedFile[] }
  | { readonly kind: 'end' }
  | { readonly kind: 'failed'; readonly message: string };

const post = (update: WorkerMessage) =>
  (self as unknown as { postMessage(update: WorkerMessage): void }).postMessage(update);

self.onmessage = async ({ data }: MessageEvent<Job>) => {
  try {
    const program = await loadInBrowser(data.text, 'open');
    if (data.do === 'files') post({ kind: 'files', files: filesOf(program) });
    else await raceBoth(program, data.on);
    post({ kind: 'end' });
  } catch (thrown) {
    post({ kind: 'failed', message: thrownText(thrown) });
  }
};

async function raceBoth(program: Program, on: 'memory' | 'opfs'): Promise<void> {
  for (const who of ['yours', 'engine'] as const) {
    const source = on === 'opfs' ? opfsFiles(`workshop-${who}`) : memoryFiles();
    await source.destroy();
    const volume = await source.mount();
    const open = who === 'yours' ? yours(program) : engine();
    try {
      await race(who, volume, open, (measured) => post({ kind: 'measured', measured }));
    } finally {
      await volume.close();
      await source.destroy();
    }
  }
}

const NAMES = ['ada', 'bo', 'cy', 'di', 'eve', 'finn', 'gus', 'hal', 'ida', 'jo'];

/** Runs a small sample workload, and returns the log and any tables that it produces. */
function filesOf(program: Program): CreatedFile[] {
  const files = new MemoryFiles();
  const open = yours(program);
  const store = open(files);
  for (const [index, name] of NAMES.entries()) store.put(name, `${index + 1} crabs`);
  store.flush?.();
  for (const name of NAMES.slice(0, 3)) store.put(name, 'paid');
  return files.list().map((name) => ({ name, bytes: bytesIn(files, name) }));
}

function bytesIn(files: Files, name: string): Uint8Array<ArrayBuffer> {
  const file = files.open(name);
  const bytes = new Uint8Array(file.size);
  file.read(0, bytes);
  return bytes;
}
