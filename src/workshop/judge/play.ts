// Executes a run on the reader's store and a simulated disk, and checks it against a model
// (Timeline).
//
//     open ── read all keys ── call ── call ── POWER CUT ── open ── read all keys ── ...
//
// All keys are read once more at the end of the run.
//
// 1. Each call's result is checked immediately, and the surviving data is checked after every open.
// 2. A call interrupted by a power cut may or may not take effect, but must be atomic.
// 3. Runs are deterministic, so a failing run can be repeated and recorded.

import {
  type EngineEvent,
  FaultyFiles,
  Random,
  type RestartOptions,
  tracedFiles,
} from '../../../engine/index.ts';
import { type Program, ProgramError } from '../../runner/harness.ts';
import { lineOf } from '../../runner/program.ts';
import type { RunEntry } from '../../runner/recorded-run.ts';
import { afterEnding, throwsText } from './context.ts';
import {
  type Call,
  callText,
  type Ending,
  type Lifetime,
  type Run,
  type SurvivalPolicy,
} from './lives.ts';
import { InvalidRunError, ReaderStore, type Returned, WrongBehaviorError } from './reader-store.ts';
import { wrongReturn } from './returned.ts';
import { Sessions } from './sessions.ts';
import { type Cut, describeSurvivors, isSynced } from './survivors.ts';
import { Timeline } from './timeline.ts';

/** The guarantees required of the store. */
export interface Rules {
  /**
   * The durability guarantee. With `synced`, a power cut may lose no acknowledged write. With
   * `newest`, it may lose a suffix of the writes.
   */
  readonly promise: 'synced' | 'newest';
  /** Set if the store implements `scan`, which is then checked too. */
  readonly scans: boolean;
  /** The disk's capacity, which stops a store that writes endlessly. */
  readonly diskBytesMax?: number;
}

const DISK_BYTES_MAX = 16_000_000;

/** Limits the disk events recorded from an infinite loop. */
const EVENTS_MAX = 5_000;

/** A failure message, with the line of the reader's code that threw, if any. */
export interface Fault {
  readonly say: string;
  readonly line?: number;
  /** Set if an infinite loop was interrupted, which is slow. */
  readonly isEndless?: boolean;
}

/** Executes a run and returns its failure, if any. `onEntry` receives every event. */
export function play(
  program: Program,
  run: Run,
  rules: Rules,
  onEntry?: (entry: RunEntry) => void,
): Fault | undefined {
  const machine = new Machine(program, rules, onEntry, seedOf(run[0]?.ending));
  try {
    for (const life of run) machine.live(life);
    return undefined;
  } catch (thrown) {
    if (thrown instanceof InvalidRunError) return undefined;
    if (!(thrown instanceof WrongBehaviorError)) throw thrown;
    const line = lineOf(thrown.cause);
    const where = line === undefined ? {} : { line };
    onEntry?.({ ...where, event: { type: 'program.wrong', say: thrown.message } });
    return { ...where, say: thrown.message, isEndless: thrown.cause instanceof ProgramError };
  }
}

class Machine {
  readonly #program: Program;
  readonly #rules: Rules;
  readonly #onEntry: ((entry: RunEntry) => void) | undefined;
  readonly #timeline = new Timeline();
  #disk: FaultyFiles;
  #store: ReaderStore | undefined;
  #sessions = new Sessions(this.#timeline);
  /** The oldest version that recovery is allowed to return to. */
  #survivedSince = 0;
  /** The ending of the previous life, for failure messages. */
  #ended: Ending | undefined;
  /** The version at the start of this life. */
  #began = 0;
  #cut: Cut | undefined;
  /** Whether everything was durable when the last call returned. */
  #wasSynced = true;
  #isOpening = false;
  #events = 0;

  constructor(
    program: Program,
    rules: Rules,
    onEntry: ((entry: RunEntry) => void) | undefined,
    seed: number,
  ) {
    this.#program = program;
    this.#rules = rules;
    this.#onEntry = onEntry;
    const trace = onEntry && ((event: EngineEvent) => this.#recordEvent(event));
    this.#disk = new FaultyFiles({
      random: new Random(seed),
      trace,
      capacityBytes: rules.diskBytesMax ?? DISK_BYTES_MAX,
    });
  }

  live({ calls, ending }: Lifetime): void {
    this.#wasSynced = true;
    if (ending?.do === 'cut' && ending.atChange > 0) this.#disk.cutAtCall(ending.atChange);
    this.#open();
    for (const call of calls) {
      if (this.#disk.isDead) break;
      this.#call(call);
      if (!this.#disk.isDead) this.#wasSynced = isSynced(this.#disk);
    }
    if (ending) this.#end(ending);
    else if (calls.length > 0) this.#checkAllKeys();
  }

  #checkAllKeys(): void {
    for (const key of this.#timeline.keys) this.#call({ do: 'get', key });
    if (this.#rules.scans) this.#call({ do: 'scan' });
  }

  #open(): void {
    this.#isOpening = true;
    const trace = this.#onEntry && ((event: EngineEvent) => this.#recordEvent(event));
    const files = trace ? tracedFiles(this.#disk, trace) : this.#disk;
    this.#onEntry?.({ event: { type: 'program.start' } });
    this.#sessions = new Sessions(this.#timeline);
    this.#attempt(undefined, () => {
      this.#store = new ReaderStore(this.#program, files);
    });
    if (!this.#disk.isDead) this.#readEverything();
    this.#began = this.#timeline.now;
    this.#isOpening = false;
  }

  #failureContext(): string {
    return this.#isOpening ? afterEnding(this.#ended) : '';
  }

  /** Reads every key, and determines the version that the store recovered to. */
  #readEverything(): void {
    const { keys, now } = this.#timeline;
    const found = new Map(
      keys.map((key) => [key, this.#invoke({ do: 'get', key }) as string | undefined]),
    );
    if (this.#disk.isDead) return; // a store may write during a read
    const version = this.#timeline.match(found, this.#survivedSince, now);
    if (version === undefined)
      throw new WrongBehaviorError(
        this.#failureContext() +
          describeSurvivors(this.#timeline, found, this.#survivedSince, this.#cut),
      );
    this.#timeline.forgetAfter(version);
    this.#survivedSince = version;
    if (this.#rules.scans) this.#call({ do: 'scan' });
  }

  #call(call: Call): void {
    const expected = this.#sessions.begin(call);
    const returned = this.#invoke(call);
    if (!this.#disk.isDead) {
      const say = wrongReturn(call, returned, expected);
      if (say)
        throw new WrongBehaviorError(
          this.#failureContext() + say + this.#sessions.hint(call, returned),
        );
      this.#sessions.end(call, returned);
      if (this.#rules.promise === 'synced') this.#survivedSince = this.#timeline.now;
    }
  }

  /** Makes one call to the reader's store, and records its start and result. */
  #invoke(call: Call): Returned {
    let returned: Returned;
    this.#attempt(call, () => {
      returned = this.#store?.call(call);
    });
    return returned;
  }

  /** Calls `act`. An exception from the reader's code is a failure, unless the power was cut. */
  #attempt(call: Call | undefined, act: () => void): void {
    const name = () => (call ? callText(call) : 'open(files)'); // formatted only when recording
    this.#onEntry?.({ event: { type: 'program.call', call: name() } });
    try {
      act();
    } catch (thrown) {
      const isOwn = thrown instanceof WrongBehaviorError || thrown instanceof InvalidRunError;
      if (this.#disk.isDead && (isOwn || !(thrown instanceof ProgramError))) return;
      if (isOwn) throw thrown;
      throw new WrongBehaviorError(
        this.#failureContext() + throwsText(name(), thrown, this.#ended),
        thrown,
      );
    }
  }

  #end(ending: Ending): void {
    this.#ended = ending;
    if (ending.do === 'exit') {
      this.#survivedSince = this.#timeline.now;
      this.#cut = undefined;
      this.#disk = this.#disk.reopen();
    } else {
      this.#disk.powerCut();
      this.#cut = { disk: this.#disk, since: this.#began, wasSynced: this.#wasSynced };
      this.#disk = this.#disk.restart(restartOf(ending.luck));
    }
  }

  #recordEvent(event: EngineEvent): void {
    if (++this.#events > EVENTS_MAX) return;
    const line = this.#program.line();
    this.#onEntry?.({ event, ...(line !== undefined && { line }) });
  }
}

/** With this seed, a sync interrupted by the power cut has no effect. */
const SEED_UNDONE = 8;

/** Returns the disk's seed, which also decides how much of the interrupted operation completes. */
function seedOf(ending: Ending | undefined): number {
  if (ending?.do !== 'cut' || ending.luck === 'best') return 0;
  return typeof ending.luck === 'number' ? ending.luck : SEED_UNDONE;
}

function restartOf(luck: SurvivalPolicy): RestartOptions {
  if (luck === 'worst') return { policy: 'lose-all' };
  if (luck === 'best') return { policy: 'keep-all' };
  return luck === 'end' ? { policy: onlyTheEnd() } : { random: new Random(luck) };
}

/** Keeps only the end of each file, because a disk may write sectors in any order. */
function onlyTheEnd(): NonNullable<RestartOptions['policy']> {
  let end = 0;
  return {
    sizeBytes: (_file, _durableBytes, size) => (end = size),
    sector: (_file, offset, size) => (offset + size === end ? 'torn' : 'lost'),
    torn: (_file, _offset, size) => [size >>> 1, size],
  };
}
