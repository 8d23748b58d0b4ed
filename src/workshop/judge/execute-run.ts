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

import { crc32, FaultyFiles, Random, tracedFiles } from '../../kit/engine.ts';
import { type Program, ProgramError } from '../../tools/runner/harness.ts';
import { lineOf } from '../../tools/runner/program.ts';
import { afterEnding, reversedRangeHint, throwsText } from './context.ts';
import { crashPolicyOf } from './crash-policies.ts';
import { type Call, callText, type Ending, type Lifetime, type Run } from './lives.ts';
import { InvalidRunError, ReaderStore, type Returned, WrongBehaviorError } from './reader-store.ts';
import type { Recorder } from './recorder.ts';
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

/** A failure message, with the line of the reader's code that threw, if any. */
export interface Fault {
  readonly message: string;
  readonly line?: number;
  /** Set if an infinite loop was interrupted, which is slow. */
  readonly isEndless?: boolean;
}

export interface RunOptions {
  readonly recorder?: Recorder;
  /**
   * The states that other runs reached after a power cut. Many cuts leave the same data on the
   * disk, so a run that reaches one of these states again ends there. New states are added.
   */
  readonly explored?: Set<string>;
  /** Called after `open` and after each call, with the number of disk operations that it made. */
  readonly onchanges?: (count: number) => void;
}

/** Executes a run and returns its failure, if any. */
export function executeRun(
  program: Program,
  run: Run,
  rules: Rules,
  options: RunOptions = {},
): Fault | undefined {
  const { recorder, explored } = options;
  program.reseed();
  const machine = new Machine(program, rules, options, seedOf(run[0]?.ending));
  try {
    for (const [at, life] of run.entries()) {
      machine.live(life);
      if (!explored || life.ending?.do !== 'cut') continue;
      const state = JSON.stringify([machine.state(), run.slice(at + 1)]);
      if (explored.has(state)) break;
      explored.add(state);
    }
    return undefined;
  } catch (thrown) {
    if (thrown instanceof InvalidRunError) return undefined;
    if (!(thrown instanceof WrongBehaviorError)) throw thrown;
    const line = lineOf(thrown.cause);
    const where = line === undefined ? {} : { line };
    recorder?.add({ ...where, event: { type: 'program.wrong', message: thrown.message } });
    return { ...where, message: thrown.message, isEndless: thrown.cause instanceof ProgramError };
  }
}

class Machine {
  readonly #program: Program;
  readonly #rules: Rules;
  readonly #recorder: Recorder | undefined;
  readonly #onchanges: RunOptions['onchanges'];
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

  constructor(program: Program, rules: Rules, { recorder, onchanges }: RunOptions, seed: number) {
    this.#program = program;
    this.#rules = rules;
    this.#recorder = recorder;
    this.#onchanges = onchanges;
    this.#disk = new FaultyFiles({
      random: new Random(seed),
      trace: recorder?.trace,
      capacityBytes: rules.diskBytesMax ?? DISK_BYTES_MAX,
    });
  }

  live({ calls, ending }: Lifetime): void {
    const disk = this.#disk;
    const steps = [() => this.#open(), ...calls.map((call) => () => this.#call(call))];
    const cut = ending?.do === 'cut' ? ending : undefined;
    for (const [at, step] of steps.entries()) {
      const changes = changesOf(disk);
      if (cut && at === calls.length) {
        this.#wasSynced = at <= 1 || isSynced(disk);
        disk.cutAtCall(cut.atChange);
      }
      step();
      this.#onchanges?.(changesOf(disk) - changes);
    }
    if (cut && calls.length > 0 && !disk.isDead) this.#wasSynced = isSynced(disk);
    if (ending) this.#end(ending);
    else if (calls.length > 0) this.#checkAllKeys();
  }

  /** Identifies the contents of the disk, and the versions that recovery may return to. */
  state(): unknown {
    const { keys, now } = this.#timeline;
    const versions = [];
    for (let version = this.#survivedSince; version <= now; version++)
      versions.push(keys.map((key) => this.#timeline.read(key, version)));
    const files = this.#disk.namesNow.map((name) => [name, crc32(this.#disk.bytesOf(name))]);
    return [files, keys, versions];
  }

  #checkAllKeys(): void {
    for (const key of this.#timeline.keys) this.#call({ do: 'get', key });
    if (this.#rules.scans) this.#call({ do: 'scan' });
  }

  #open(): void {
    this.#isOpening = true;
    const files = this.#recorder ? tracedFiles(this.#disk, this.#recorder.trace) : this.#disk;
    this.#recorder?.add({ event: { type: 'program.start' } });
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
      const message = wrongReturn(call, returned, expected);
      if (message)
        throw new WrongBehaviorError(
          this.#failureContext() +
            message +
            (reversedRangeHint(call) || this.#sessions.hint(call, returned)),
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
    this.#recorder?.add({ event: { type: 'program.call', call: name() } });
    try {
      act();
    } catch (thrown) {
      const isOwn = thrown instanceof WrongBehaviorError || thrown instanceof InvalidRunError;
      if (this.#disk.isDead && (isOwn || !(thrown instanceof ProgramError))) return;
      if (isOwn) throw thrown;
      throw new WrongBehaviorError(
        this.#failureContext() + throwsText(name(), thrown, this.#ended) + reversedRangeHint(call),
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
      this.#disk = this.#disk.restart({ policy: crashPolicyOf(ending.luck) });
    }
  }
}

/** Counts the operations that have modified the disk. The power can fail during any of them. */
function changesOf({ calls }: FaultyFiles): number {
  return calls.create + calls.append + calls.sync + calls.delete + calls.syncDirectory;
}

/** With this seed, a sync interrupted by the power cut has no effect. */
const SEED_UNDONE = 8;

/** Returns the disk's seed, which also decides how much of the interrupted operation completes. */
function seedOf(ending: Ending | undefined): number {
  if (ending?.do !== 'cut' || ending.luck === 'best') return 0;
  return typeof ending.luck === 'number' ? ending.luck : SEED_UNDONE;
}
