// The functions that an instrumented module (instrument.ts) calls, and the linker that substitutes
// an edited module for the original.

import type { SymbolName } from '../../kit/play/breakpoint.ts';
import { Guard } from './guard.ts';
import type { Frame } from './recording.ts';
import { watch } from './watch.ts';

/** An instrumented function. */
interface Probed extends SymbolName {
  calls: number;
}

type Factory = (given: typeof probes, ...imports: unknown[]) => object;

/** The edited modules, by path. They must be set before a scenario is loaded. */
export const replacements = new Map<string, Factory>();

export const guard = new Guard();

const functions: Probed[] = [];

const probes = {
  guard,
  define({ path, symbol }: SymbolName): Probed {
    const probed = { path, symbol, calls: 0 };
    functions.push(probed);
    return probed;
  },
  enter(probed: Probed, outer?: Frame): Frame | undefined {
    probed.calls++;
    return watch.recording?.enter(probed, outer);
  },
  see<T>(frame: Frame | undefined, method: 'tested' | 'returned', line: number, value: T): T {
    frame?.[method](line, value);
    return value;
  },
};

/** Evaluates an instrumented module, or its replacement, and returns its declarations. */
export function link(path: string, original: Factory, imports: readonly unknown[]): object {
  return (replacements.get(path) ?? original)(probes, ...imports);
}

/** Returns the number of calls of a function so far. */
export function callCountOf(name: SymbolName): number {
  return functions.find((one) => one.path === name.path && one.symbol === name.symbol)?.calls ?? 0;
}
