// The page for ../opening.ts. `measureOpening(records, rounds)` repeatedly opens a database,
// alternating with measurements of the individual phases.

import { startWorker } from '../../engine/api/worker/start-worker.ts';
import { open, opfsFiles } from '../../engine/index.ts';
import { VALUE_BYTES } from '../data.ts';
import { OPENING } from '../micro/parts.ts';
import type { Part } from './opening-worker.ts';

const NAME = 'bench-opening';
const BATCH = 1000;
/** Chromium terminates workers and closes files asynchronously, so wait between measurements. */
const REST_MS = 100;

const keyOf = (index: number) => String(index).padStart(16, '0');
const options = { files: opfsFiles(NAME), sync: 'none', fallback: false } as const;

async function fill(records: number): Promise<void> {
  const db = await open(options);
  for (let from = 0; from < records; from += BATCH) {
    const operations = Array.from({ length: Math.min(BATCH, records - from) }, (_, i) => ({
      type: 'put' as const,
      key: keyOf(from + i),
      value: crypto.getRandomValues(new Uint8Array(VALUE_BYTES)),
    }));
    await db.batch(operations);
  }
  await db.compact();
  await db.close();
}

/** Returns the time from starting a worker to its first response, then terminates it. */
async function firstAnswer(start: () => Worker, question: unknown): Promise<number> {
  const beganMs = performance.now();
  const worker = start();
  await new Promise((resolve, reject) => {
    worker.onmessage = resolve;
    worker.onerror = ({ message }) => reject(new Error(message));
    worker.postMessage(question);
  });
  const tookMs = performance.now() - beganMs;
  worker.terminate();
  return tookMs;
}

async function openAndGet(): Promise<number> {
  const beganMs = performance.now();
  const db = await open(options);
  const value = await db.get(keyOf(0));
  const tookMs = performance.now() - beganMs;
  await db.close();
  if (value === undefined) throw new Error(`${keyOf(0)} is missing`);
  return tookMs;
}

function inWorker(worker: Worker, part: Part): Promise<number> {
  return new Promise((resolve, reject) => {
    worker.onmessage = ({ data }) => resolve(data);
    worker.onerror = ({ message }) => reject(new Error(message));
    worker.postMessage({ part, name: NAME, key: keyOf(0) });
  });
}

async function measureOpening(records: number, rounds: number): Promise<Record<string, number[]>> {
  await fill(records);
  const running = new Worker(new URL('./opening-worker.ts', import.meta.url), { type: 'module' });
  const empty = () => new Worker(new URL('./empty-worker.ts', import.meta.url), { type: 'module' });
  const parts: Record<string, () => Promise<number>> = {
    [OPENING.emptyWorker]: () => firstAnswer(empty, undefined),
    // The worker responds with an error, because no database is open.
    [OPENING.engineWorker]: () => firstAnswer(startWorker, [{ id: 1, call: 'stats' }]),
    [OPENING.files]: () => inWorker(running, 'bare handles'),
    [OPENING.store]: () => inWorker(running, 'store'),
    [OPENING.whole]: openAndGet,
  };
  const tookMs: Record<string, number[]> = {};
  for (let round = 0; round < rounds; round++) {
    for (const [name, part] of Object.entries(parts)) {
      await new Promise((resolve) => setTimeout(resolve, REST_MS));
      (tookMs[name] ??= []).push(await part());
    }
  }
  running.terminate();
  await opfsFiles(NAME).destroy();
  return tookMs;
}

Object.assign(globalThis, { measureOpening });
