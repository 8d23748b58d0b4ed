// Plays a run: the reader's store on a simulated disk, beside a timeline of what it should hold.
//
//     open ── everything is read ── call ── call ── POWER CUT ── open ── everything is read ── ...
//
// At the end of the last life, everything is read once more.
//
// 1. What a call returns is compared at once; what the disk kept, after every opening.
// 2. A call that was under way when the power went may have happened or not, but not by half.
// 3. The same run gives the same outcome, so a run that failed can be done again and be watched.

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
import { type Call, callText, type Ending, type Life, type Luck, type Run } from './lives.ts';
import { ReaderStore, type Returned, Senseless, Wrong } from './reader-store.ts';
import { wrongReturn } from './returned.ts';
import { Sessions } from './sessions.ts';
import { type Cut, isSynced, whatIsLeft } from './survivors.ts';
import { Timeline } from './timeline.ts';

/** What is asked of the store beyond that it remembers. */
export interface Rules {
  /**
   * What a power cut may take: nothing that a call had returned for (`synced`), or the newest
   * writes, all from some moment on (`newest`).
   */
  readonly promise: 'synced' | 'newest';
  /** The store has `scan`, which is compared too. */
  readonly scans: boolean;
  /** Bytes that the disk holds at most: a store that never stops writing is told so. */
  readonly diskBytesMax?: number;
}

const DISK_BYTES_MAX = 16_000_000;

/** What a loop without end does to the disk is heard for so long, and then no more. */
const EVENTS_MAX = 5_000;

/** What is wrong with a run, and the line of the reader's code that threw, if one did. */
export interface Fault {
  readonly say: string;
  readonly line?: number;
  /** A loop had to be ended, which takes long. */
  readonly isEndless?: boolean;
}

/** What is wrong with this run, or undefined. `hear` gets everything that happens. */
export function play(
  program: Program,
  run: Run,
  rules: Rules,
  hear?: (entry: RunEntry) => void,
): Fault | undefined {
  const machine = new Machine(program, rules, hear, seedOf(run[0]?.ending));
  try {
    for (const life of run) machine.live(life);
    return undefined;
  } catch (thrown) {
    if (thrown instanceof Senseless) return undefined;
    if (!(thrown instanceof Wrong)) throw thrown;
    const line = lineOf(thrown.cause);
    const where = line === undefined ? {} : { line };
    hear?.({ ...where, event: { type: 'program.wrong', say: thrown.message } });
    return { ...where, say: thrown.message, isEndless: thrown.cause instanceof ProgramError };
  }
}

class Machine {
  readonly #program: Program;
  readonly #rules: Rules;
  readonly #hear: ((entry: RunEntry) => void) | undefined;
  readonly #timeline = new Timeline();
  #disk: FaultyFiles;
  #store: ReaderStore | undefined;
  #sessions = new Sessions(this.#timeline);
  /** The oldest moment that the disk may have gone back to. */
  #survivedSince = 0;
  /** How the last life ended, to say it in a sentence. */
  #ended: Ending | undefined;
  /** The version at which this life has begun. */
  #began = 0;
  #cut: Cut | undefined;
  /** Whether everything was durable when the last call returned. */
  #wasSynced = true;
  #isOpening = false;
  #events = 0;

  constructor(
    program: Program,
    rules: Rules,
    hear: ((entry: RunEntry) => void) | undefined,
    seed: number,
  ) {
    this.#program = program;
    this.#rules = rules;
    this.#hear = hear;
    const trace = hear && ((event: EngineEvent) => this.#tell(event));
    this.#disk = new FaultyFiles({
      random: new Random(seed),
      trace,
      capacityBytes: rules.diskBytesMax ?? DISK_BYTES_MAX,
    });
  }

  live({ calls, ending }: Life): void {
    this.#wasSynced = true;
    if (ending?.do === 'cut' && ending.atChange > 0) this.#disk.cutAtCall(ending.atChange);
    this.#open();
    for (const call of calls) {
      if (this.#disk.isDead) break;
      this.#call(call);
      if (!this.#disk.isDead) this.#wasSynced = isSynced(this.#disk);
    }
    if (ending) this.#end(ending);
    else if (calls.length > 0) this.#askEverything();
  }

  #askEverything(): void {
    for (const key of this.#timeline.keys) this.#call({ do: 'get', key });
    if (this.#rules.scans) this.#call({ do: 'scan' });
  }

  #open(): void {
    this.#isOpening = true;
    const trace = this.#hear && ((event: EngineEvent) => this.#tell(event));
    const files = trace ? tracedFiles(this.#disk, trace) : this.#disk;
    this.#hear?.({ event: { type: 'program.start' } });
    this.#sessions = new Sessions(this.#timeline);
    this.#attempt(undefined, () => {
      this.#store = new ReaderStore(this.#program, files);
    });
    if (!this.#disk.isDead) this.#readEverything();
    this.#began = this.#timeline.now;
    this.#isOpening = false;
  }

  #when(): string {
    return this.#isOpening ? afterEnding(this.#ended) : '';
  }

  /** What the store says now decides which moment it has come back to. */
  #readEverything(): void {
    const { keys, now } = this.#timeline;
    const found = new Map(
      keys.map((key) => [key, this.#ask({ do: 'get', key }) as string | undefined]),
    );
    if (this.#disk.isDead) return; // a store may write when it is read
    const version = this.#timeline.match(found, this.#survivedSince, now);
    if (version === undefined)
      throw new Wrong(
        this.#when() + whatIsLeft(this.#timeline, found, this.#survivedSince, this.#cut),
      );
    this.#timeline.forgetAfter(version);
    this.#survivedSince = version;
    if (this.#rules.scans) this.#call({ do: 'scan' });
  }

  #call(call: Call): void {
    const expected = this.#sessions.begin(call);
    const returned = this.#ask(call);
    if (!this.#disk.isDead) {
      const say = wrongReturn(call, returned, expected);
      if (say) throw new Wrong(this.#when() + say + this.#sessions.hint(call, returned));
      this.#sessions.end(call, returned);
      if (this.#rules.promise === 'synced') this.#survivedSince = this.#timeline.now;
    }
  }

  /** One call of the reader's store, told before and after. */
  #ask(call: Call): Returned {
    let returned: Returned;
    this.#attempt(call, () => {
      returned = this.#store?.call(call);
    });
    return returned;
  }

  /** What the reader's code throws is its own fault, unless the power has gone. */
  #attempt(call: Call | undefined, act: () => void): void {
    const name = () => (call ? callText(call) : 'open(files)'); // in words only when they are heard
    this.#hear?.({ event: { type: 'program.call', call: name() } });
    try {
      act();
    } catch (thrown) {
      const isOwn = thrown instanceof Wrong || thrown instanceof Senseless;
      if (this.#disk.isDead && (isOwn || !(thrown instanceof ProgramError))) return;
      if (isOwn) throw thrown;
      throw new Wrong(this.#when() + throwsText(name(), thrown, this.#ended), thrown);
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

  #tell(event: EngineEvent): void {
    if (++this.#events > EVENTS_MAX) return;
    const line = this.#program.line();
    this.#hear?.({ event, ...(line !== undefined && { line }) });
  }
}

/** With this seed, a sync that the power cut interrupts has done nothing. */
const SEED_UNDONE = 8;

/** Chance also decides how much was done of the call that the power cut interrupts. */
function seedOf(ending: Ending | undefined): number {
  if (ending?.do !== 'cut' || ending.luck === 'best') return 0;
  return typeof ending.luck === 'number' ? ending.luck : SEED_UNDONE;
}

function restartOf(luck: Luck): RestartOptions {
  if (luck === 'worst') return { policy: 'lose-all' };
  if (luck === 'best') return { policy: 'keep-all' };
  return luck === 'end' ? { policy: onlyTheEnd() } : { random: new Random(luck) };
}

/** A disk writes in any order: the last bytes of a file say nothing of those before them. */
function onlyTheEnd(): NonNullable<RestartOptions['policy']> {
  let end = 0;
  return {
    sizeBytes: (_file, _durableBytes, size) => (end = size),
    sector: (_file, offset, size) => (offset + size === end ? 'torn' : 'lost'),
    torn: (_file, _offset, size) => [size >>> 1, size],
  };
}
