// The worker that benchmarks the reader's store or collects its files. The page can terminate it.
// In each call, `text` is the reader's code as transformed by `programText`.

import { type Files, MemoryFiles, memoryFiles, opfsFiles } from '../../kit/engine.ts';
import { progressPoster, serveCalls } from '../../kit/page/worker-calls.ts';
import { thrownText } from '../../tools/runner/harness.ts';
import { loadInBrowser } from '../../tools/runner/program.ts';
import { engine, type Measured, race, yours } from './race.ts';

export interface CreatedFile {
  readonly name: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

async function raceBoth({ text, on }: { text: string; on: 'memory' | 'opfs' }): Promise<void> {
  const program = await loadInBrowser(text, 'open');
  for (const contender of ['yours', 'engine'] as const) {
    const source = on === 'opfs' ? opfsFiles(`workshop-${contender}`) : memoryFiles();
    await source.destroy();
    const volume = await source.mount();
    const open = contender === 'yours' ? yours(program) : engine();
    try {
      await race(contender, volume, open, progressPoster<Measured>());
    } finally {
      await volume.close();
      await source.destroy();
    }
  }
}

const NAMES = ['ada', 'bo', 'cy', 'di', 'eve', 'finn', 'gus', 'hal', 'ida', 'jo'];

/** Runs a small sample workload, and returns the log and any tables that it produces. */
async function sampleFiles(text: string): Promise<CreatedFile[]> {
  const files = new MemoryFiles();
  const open = yours(await loadInBrowser(text, 'open'));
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

const calls = { raceBoth, sampleFiles };
export type Calls = typeof calls;
serveCalls(calls, thrownText);
