// npm run stress -- [--from SEED] [--seeds N] [--minutes M] [--verbose] [--json]
//
// Runs the stress test (run.ts) on virtual time, so that a seed replays exactly. It stops at the
// first failure, with exit code 1. `--verbose` prints every call.

import './virtual-time.ts';
import { returnAfterLookup } from '../../../../engine/api/scheduling.ts';
import { Random } from '../../../../engine/index.ts';
import { parseArguments, positiveInteger } from '../../../../scripts/arguments.mjs';
import { counts } from './coverage.ts';
import { hashText } from './history.ts';
import { stress } from './run.ts';
import { sleep } from './session.ts';
import { Job, SimulatedMachine, simulatedWorker } from './simulated-machine.ts';
import { loop, realNowMs } from './virtual-time.ts';

const { values } = parseArguments({
  options: {
    from: { type: 'string', default: '1' },
    seeds: { type: 'string' },
    minutes: { type: 'string' },
    verbose: { type: 'boolean', default: false },
    json: { type: 'boolean', default: false },
  },
});
const first = positiveInteger('from', values.from);
const seeds = positiveInteger('seeds', values.seeds ?? (values.minutes ? '1000000' : '1000'));
const endMs = values.minutes ? positiveInteger('minutes', values.minutes) * 60_000 : Infinity;

/** The engine reads the clock once in many lookups, and that count must not carry over. */
async function resetLookups(): Promise<void> {
  while (loop.nowMs === 0) returnAfterLookup(undefined);
}

/** Returns a hash of the run's calls and their times. */
async function runSeed(seed: number): Promise<number> {
  const random = new Random(seed).fork('machine');
  const ids = random.fork('change logs');
  crypto.getRandomValues = ((array: Uint32Array) => array.fill(ids.u32())) as never;
  await loop.run(resetLookups);
  loop.readingMs = random.pick([0.001, 0.001, 0.2, 4.5]);
  const job = new Job(random);
  const target = random.chance(1, 6)
    ? simulatedWorker(random, job)
    : new SimulatedMachine(random, job);
  // Any other warning reports an error in the background work.
  console.warn = (text: string) => {
    if (!(target.hardware?.mayHaveNoise && text.includes('cannot be read'))) fail(text);
  };
  let hash = 0;
  const log = (text: string): void => {
    const line = `${loop.nowMs.toFixed(2)} ms  ${text}`;
    hash = hashText(line, hash);
    if (values.verbose) console.log(line);
  };
  await loop.run(async () => {
    await stress(target, seed, log).finally(() => job.stop());
    await sleep(10_000); // lets the timer of env/watchdog.ts, which all databases share, stop itself
  });
  return hash;
}

const hashes: number[] = [];

function fail(error: unknown): void {
  const seed = first + hashes.length;
  console.error(`Seed ${seed} failed:`, error);
  console.error(`Replay it with: npm run stress -- --from ${seed} --seeds 1 --verbose`);
  process.exit(1);
}

// This also receives rejected promises.
process.on('uncaughtException', fail);

while (hashes.length < seeds && realNowMs() < endMs)
  hashes.push(await runSeed(first + hashes.length));
console.log(
  values.json ? JSON.stringify({ hashes, counts }) : `${hashes.length} seeds passed, from ${first}`,
);
