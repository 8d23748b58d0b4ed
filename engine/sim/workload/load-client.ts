// A simulated client that keeps a number of transactions in flight, each starting when the previous
// one ends. Its only command is that number.

import { utf8 } from '../../base/bytes.ts';
import type { Random } from '../../base/random.ts';
import { ClientProgram } from '../../distributed/client/client-program.ts';
import { rethrow, runSteps, type Steps } from '../../distributed/client/steps.ts';
import { type TransactResult, transact } from '../../distributed/client/transact.ts';
import type { SteppedTransaction } from '../../distributed/client/transaction.ts';
import { type NodeId, type Program, TICKS_PER_MS } from '../../env/program.ts';

export type Workload = keyof typeof WORKLOADS;

export interface LoadOptions {
  readonly coordinators: readonly NodeId[];
  readonly workload: Workload;
  /** Default 100. */
  readonly valueBytes?: number;
  /** Called after each commit. The latency includes any retries. */
  onCommit(latencyTicks: number, keysWritten: number): void;
}

/** Keys are numbers below this one. */
export const LOAD_KEYS = 1_000_000_000;
const CONTENDED_KEYS = 20;
/** New transactions start within this time, so that they do not move in lockstep. */
const RAMP_TICKS = 20 * TICKS_PER_MS;

export const loadKey = (number: number): string => String(Math.floor(number)).padStart(16, '0');

const anyKey = (random: Random): number => random.below(LOAD_KEYS);
const contendedKey = (random: Random): number =>
  random.below(CONTENDED_KEYS) * (LOAD_KEYS / CONTENDED_KEYS);

/** A transaction writes its keys, and with `reads` reads them first. */
const WORKLOADS = {
  puts: { reads: false, keys: (random) => [anyKey(random)] },
  transfers: { reads: true, keys: (random) => [anyKey(random), anyKey(random)] },
  contended: { reads: true, keys: (random) => [contendedKey(random), contendedKey(random)] },
  'hot key': { reads: true, keys: () => [0] },
  sequential: { reads: false, keys: (_random, nowTicks) => [LOAD_KEYS + nowTicks] },
} satisfies Record<string, { reads: boolean; keys(random: Random, nowTicks: number): number[] }>;

export function loadClient(options: LoadOptions): Program {
  const { coordinators, workload, valueBytes = 100, onCommit } = options;
  const value = new Uint8Array(valueBytes);
  return (environment) => {
    const program = new ClientProgram({ coordinators }, environment);
    const { client } = program;
    const { random } = environment;
    const { reads, keys: drawKeys } = WORKLOADS[workload];
    let wanted = 0;
    let running = 0;

    function next(): void {
      const startTicks = client.nowTicks;
      const keys = drawKeys(random, startTicks).map((number) => utf8(loadKey(number)));
      function* body(tx: SteppedTransaction): Steps<void> {
        if (reads) yield* tx.getMany(keys);
        for (const key of keys) tx.writes.put(key, value);
      }
      const done = ({ outcome }: TransactResult<void>): void => {
        if (outcome === 'committed') onCommit(client.nowTicks - startTicks, keys.length);
        if (running > wanted) running--;
        else next();
      };
      runSteps(transact(client, body), done, rethrow);
    }

    return {
      step(nowTicks, input) {
        if (input.type !== 'command') return program.step(nowTicks, input);
        wanted = input.command as number;
        for (; running < wanted; running++)
          client.calls.later(nowTicks, next, random.below(RAMP_TICKS));
        return program.step(nowTicks, { type: 'wake' });
      },
    };
  };
}
