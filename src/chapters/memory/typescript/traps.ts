// Examples of JavaScript pitfalls for programmers who come from other languages. The page extracts
// its listings from this file, so the code shown is the code that runs.

import { utf8 } from '../../../kit/engine.ts';

type Print = (...values: readonly unknown[]) => void;

const TRAPS = {
  copies(print: Print) {
    const log = new Uint8Array([1, 2, 3]);
    const copy = log.slice(0, 2);
    const view = log.subarray(0, 2);
    log[0] = 9;
    print(copy[0], view[0]);
  },
  shifts(print: Print) {
    print(8 << 27, 8 << 28);
    print(8 * 2 ** 28);
  },
  identity(print: Print) {
    const one = utf8('crab');
    const other = utf8('crab');
    print(one === other);
  },
  sorts(print: Print) {
    print([10, 9, 1].sort());
    print([10, 9, 1].sort((a, b) => a - b));
  },
  moves(print: Print) {
    const log = new Uint8Array([1, 2, 3]);
    structuredClone(log, { transfer: [log.buffer] });
    print(log.length);
  },
};

export type TrapName = keyof typeof TRAPS;

/** Runs an example and returns its output, one line per `print` call. */
export function outputOf(name: TrapName): string {
  const lines: string[] = [];
  TRAPS[name]((...values) => lines.push(values.map((value) => JSON.stringify(value)).join(' ')));
  return lines.join('\n');
}
