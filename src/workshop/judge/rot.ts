// The bit rot test, which flips the bits of the files in turn. The store may lose data or fail to
// open, but must never return a value that was not written.

import { FaultyFiles, tracedFiles } from '../../kit/engine.ts';
import { type Failure, type Program, ProgramError } from '../../tools/runner/harness.ts';
import { shown } from '../../tools/runner/shown.ts';
import type { RunsCase } from './cases.ts';
import { type Call, callText } from './lives.ts';
import { ReaderStore } from './reader-store.ts';
import { Recorder } from './recorder.ts';

type Put = Extract<Call, { do: 'put' }>;

/** The position of one bit in a file. */
interface Place {
  readonly file: string;
  readonly bit: number;
}

/** Builds a case that flips one bit in `strideMin`. */
export function damaged(title: string, calls: readonly Call[], strideMin = 1): RunsCase {
  const judge = (program: Program, stride: number): Failure | undefined => {
    program.reseed();
    const disk = new FaultyFiles();
    const store = new ReaderStore(program, disk);
    for (const call of calls) store.call(call);
    disk.powerCut(); // each restart now returns a fresh copy
    for (const place of placesOf(disk, stride)) {
      const copy = disk.restart({ policy: 'keep-all' });
      damage(copy, place);
      const wrong = withDamageContext(place, () => findPhantomValue(program, copy, calls));
      if (wrong) return recorded(program, calls, place, wrong);
    }
    return undefined;
  };
  return {
    title,
    run: (_, program) => judge(program, strideMin),
    // Every seventh bit still reaches every byte, and varies the position within the byte.
    runBriefly: (_, program) => judge(program, Math.max(7, strideMin)),
  };
}

function* placesOf(disk: FaultyFiles, stride: number): Generator<Place> {
  for (const file of disk.namesNow)
    for (let bit = 0; bit < disk.bytesOf(file).length * 8; bit += stride) yield { file, bit };
}

function damage(disk: FaultyFiles, { file, bit }: Place): void {
  disk.rot(file, bit >> 3, bit & 7);
}

/** A returned value that was never written to that key. */
interface PhantomValue {
  readonly get: Call;
  readonly value: string;
}

/** Adds the position of the damage to the error for an infinite loop. */
function withDamageContext<T>(place: Place, act: () => T): T {
  try {
    return act();
  } catch (thrown) {
    if (!(thrown instanceof ProgramError)) throw thrown;
    throw new ProgramError(`${whereText(place)} ${thrown.message}`, thrown.line);
  }
}

const whereText = ({ file, bit }: Place) =>
  `Byte ${bit >> 3} of the file ${shown(file)} is corrupt.`;

/** Looks for a value that was never written. Throwing is an acceptable response to damage. */
function findPhantomValue(
  program: Program,
  disk: FaultyFiles,
  calls: readonly Call[],
): PhantomValue | undefined {
  const puts = calls.filter((call): call is Put => call.do === 'put');
  const store = undefinedIfThrown(() => new ReaderStore(program, disk));
  for (const key of new Set(puts.map((call) => call.key))) {
    const get: Call = { do: 'get', key };
    const value = undefinedIfThrown(() => store?.call(get) as string | undefined);
    if (value !== undefined && !puts.some((put) => put.key === key && put.value === value))
      return { get, value };
  }
  return undefined;
}

function undefinedIfThrown<T>(act: () => T): T | undefined {
  try {
    return act();
  } catch (thrown) {
    if (thrown instanceof ProgramError) throw thrown; // an infinite loop is not acceptable
    return undefined;
  }
}

/** Repeats the failing run, and records its events. */
function recorded(
  program: Program,
  calls: readonly Call[],
  place: Place,
  { get, value }: PhantomValue,
): Failure {
  const recorder = new Recorder(program);
  const runCalls = (disk: FaultyFiles, asked: readonly Call[]) => {
    recorder.add({ event: { type: 'program.start' } });
    recorder.add({ event: { type: 'program.call', call: 'open(files)' } });
    const store = new ReaderStore(program, tracedFiles(disk, recorder.trace));
    for (const call of asked) {
      recorder.add({ event: { type: 'program.call', call: callText(call) } });
      store.call(call);
    }
  };
  recorder.capture(() => {
    program.reseed();
    const written = new FaultyFiles({ trace: recorder.trace });
    runCalls(written, calls);
    const disk = written.reopen();
    damage(disk, place);
    runCalls(disk, [get]);
  });
  const message = `${whereText(place)} Then ${callText(get)} returns ${shown(value)}, which was never written to that key.`;
  recorder.add({ event: { type: 'program.wrong', message } });
  return { message, run: recorder.entries };
}
