// Generates seeded random runs that combine all operations of a workshop step.
//
// 1. Each run uses only a few keys, so that its calls interact.
// 2. Each run draws its own mix of operations (swarm testing), so that some runs never flush and
//    others flush constantly.
// 3. A run only does what the pages specify. It never uses a closed snapshot or a committed
//    transaction, and the upper bound of a scan is never empty.

import { Random } from '../../kit/engine.ts';
import {
  begin,
  type Call,
  commit,
  compact,
  type Ending,
  type Lifetime,
  on,
  put,
  type Run,
  times,
} from './lives.ts';

/** The operations, strings and faults that the runs may contain. */
export interface Workload {
  /** The store's methods. */
  readonly methods: readonly Method[];
  /** Allows awkward strings in addition to lowercase words and numbers. */
  readonly anyText: boolean;
  /** With `once`, a run with a power cut ends as soon as the store has recovered. */
  readonly cuts: 'never' | 'once' | 'often';
  /** Adds runs with enough keys for tables of several blocks. */
  readonly manyKeys: boolean;
}

export type Method = Exclude<Call['do'], 'commit' | 'close'>;

const PLAIN_KEYS = ['a', 'ab', 'ada', 'adam', 'b', 'bo', 'da', '10', '9'];

const AWKWARD = [
  ...['', ' ', ' a ', 'A', 'a\0', '\0', 'a\nb', '\r\n', '\t', 'a=b', 'a,b', 'a:b|c;d', '"', '\\'],
  ...['null', 'undefined', '0', '-1', '__proto__', 'constructor', '%', '$&', '\u2028', '\u007f'],
  // The last three sort differently in UTF-8 than with JavaScript's `<`.
  ...['Zoë', '三', '\u{1f980}', '\uff5e', '\uffff'],
];

/** Longer than a one-byte length, a sector and a typical block. */
const LONG = ['k'.repeat(300), 'é三 '.repeat(130), 'ab '.repeat(1_500)];

/** The limit on open snapshots, and on open transactions apart from a short one. */
const SESSIONS_MAX = 3;
/** One run in this many has many keys. These runs are much slower than the others. */
const MANY_KEYS_EVERY = 25;

/** Yields `count` runs, the shortest first. */
export function* randomRuns(workload: Workload, count: number, seed: number): Generator<Run> {
  const random = new Random(seed);
  for (let index = 1; index <= count; index++) {
    const hasManyKeys = workload.manyKeys && index % MANY_KEYS_EVERY === 0;
    const callsMax = 8 + Math.ceil((24 * index) / count);
    yield new RunGenerator(random, workload, hasManyKeys).run(callsMax);
  }
}

/** An open snapshot or transaction. */
interface Session {
  readonly name: string;
  readonly end: 'close' | 'commit';
}

const SESSION_METHODS = {
  close: ['get', 'get', 'scan', 'scan', 'close'],
  commit: ['get', 'get', 'get', 'scan', 'scan', 'put', 'put', 'put', 'delete', 'commit'],
} as const;

class RunGenerator {
  readonly #random: Random;
  readonly #workload: Workload;
  readonly #hasManyKeys: boolean;
  readonly #isAwkward: boolean;
  readonly #keys: readonly string[];
  /** Each method occurs as often as its weight in this run. */
  readonly #methods: readonly Method[];
  #sessions: Session[] = [];
  #started = { snapshot: 0, begin: 0 };
  #values = 0;

  constructor(random: Random, workload: Workload, hasManyKeys: boolean) {
    this.#random = random;
    this.#workload = workload;
    this.#hasManyKeys = hasManyKeys;
    this.#isAwkward = workload.anyText && (hasManyKeys || random.chance(1, 2));
    this.#keys = hasManyKeys
      ? times(random.between(40, 130), (n) => `${n}${random.pick(AWKWARD)}`)
      : times(random.between(2, 5), () => this.#string(1, 2) ?? random.pick(PLAIN_KEYS));
    // The newest method is never left out, because it is the subject of the step.
    const weightMin = (method: Method) => (method === workload.methods.at(-1) ? 2 : 0);
    const drawn = workload.methods.flatMap((method) =>
      times(random.between(weightMin(method), 3), () => method),
    );
    this.#methods = ['put', 'put', ...drawn];
  }

  run(callsMax: number): Run {
    const { cuts } = this.#workload;
    const lives: Lifetime[] = [];
    if (cuts === 'once' && this.#random.chance(1, 2))
      return [this.#cut(this.#calls(callsMax)), { calls: [] }];
    for (let restarts = this.#random.between(0, 3); restarts > 0; restarts--) {
      const calls = this.#random.chance(1, 8) ? [] : this.#calls(callsMax);
      const isCut = cuts === 'often' && this.#random.chance(2, 3);
      lives.push(isCut ? this.#cut(calls) : { calls, ending: { do: 'exit' } });
    }
    return [...lives, { calls: this.#calls(callsMax) }];
  }

  /** Generates the calls of one life. */
  #calls(callsMax: number): Call[] {
    const random = this.#random;
    const calls: Call[] = [];
    if (this.#hasManyKeys && this.#values === 0)
      calls.push(...this.#keys.map((key) => put(key, `${this.#value()}${'ë'.repeat(40)}`)), FLUSH);
    for (let left = random.between(1, callsMax); left > 0; left--) {
      const isOnSession = this.#sessions.length > 0 && random.chance(3, 5);
      const method = random.pick(this.#methods);
      if (isOnSession) calls.push(...this.#sessionCalls());
      else if (method === 'begin' && random.chance(1, 2)) calls.push(...this.#race());
      else calls.push(this.#call(method));
    }
    // The remaining snapshots are read in full, and most of the remaining transactions commit.
    for (const { name, end } of this.#sessions)
      if (end === 'close') calls.push({ do: 'scan', on: name });
      else if (random.chance(4, 5)) calls.push({ do: end, on: name });
    this.#sessions = [];
    return calls.flatMap(withReversedScan);
  }

  /** Ends a life with a power cut in or after a call that writes, or in `open` without calls. */
  #cut(calls: readonly Call[]): Lifetime {
    const random = this.#random;
    const writers = this.#workload.methods.filter((method) => WRITERS.has(method));
    const last = calls.at(-1)?.do;
    const all = last && !WRITERS.has(last) ? [...calls, this.#call(random.pick(writers))] : calls;
    const isShort = ['put', 'delete', 'commit'].includes(all.at(-1)?.do ?? 'open');
    const ending: Ending = {
      do: 'cut',
      atChange: random.between(0, isShort ? 2 : 12),
      luck: random.pick(['worst', 'end', random.u32(), random.u32()] as const),
    };
    return { calls: all, ending };
  }

  /**
   * Generates a short transaction that races with one or two commits. A long transaction has so many
   * conflicts that it aborts even if the store overlooks one.
   */
  #race(): Call[] {
    const random = this.#random;
    const name = `t${++this.#started.begin}`;
    const write = () => this.#call(random.pick(['put', 'put', 'delete'] as const));
    const read = () => this.#call(random.pick(['get', 'scan'] as const));
    const rivals = times(random.between(1, 2), () => {
      if (random.chance(1, 2)) return [write()];
      const rival = `t${++this.#started.begin}`;
      const writes = times(random.between(1, 4), () => on(rival, write()));
      return [begin(rival), ...writes, commit(rival)];
    });
    const groups = times(random.between(1, 3), () => [on(name, read())]);
    for (const group of [[on(name, write())], ...rivals])
      groups.splice(random.between(0, groups.length), 0, group);
    return [begin(name), ...groups.flat(), commit(name)];
  }

  #sessionCalls(): Call[] {
    const session = this.#random.pick(this.#sessions);
    const method = this.#random.pick<Call['do']>(SESSION_METHODS[session.end]);
    if (method !== 'close' && method !== 'commit') return [on(session.name, this.#call(method))];
    this.#sessions = this.#sessions.filter((other) => other !== session);
    // A compaction reveals whether the store has released files that another session still reads.
    return [{ do: method, on: session.name }, ...(this.#random.chance(1, 2) ? [compact] : [])];
  }

  #call(method: Method): Call {
    if (method === 'flush' || method === 'compact') return { do: method };
    if (method === 'scan') return this.#scan();
    const key = this.#random.pick(this.#keys);
    if (method === 'get' || method === 'delete') return { do: method, key };
    const end = method === 'begin' ? 'commit' : 'close';
    const isFull = this.#sessions.filter((one) => one.end === end).length >= SESSIONS_MAX;
    if (method === 'put' || isFull) return put(key, this.#value());
    const name = `${method === 'begin' ? 't' : 'snap'}${++this.#started[method]}`;
    this.#sessions.push({ name, end });
    return { do: method, as: name };
  }

  #scan(): Call {
    const random = this.#random;
    // A bound is a key, or falls between two keys.
    const bound = () => random.pick(this.#keys) + random.pick(['', '', '', '\0', 'x']);
    const [from, to] = [bound(), bound()].sort() as [string, string];
    const shape = random.below(4);
    if (shape === 0) return { do: 'scan' };
    return shape === 1 || to === '' ? { do: 'scan', from } : { do: 'scan', from, to };
  }

  /** Most values are unique, so that a stale read is visible. */
  #value(): string {
    this.#values++;
    if (this.#isAwkward && this.#random.chance(1, 8)) return '';
    return this.#string(1, 3) ?? String(this.#values);
  }

  /** Returns an awkward string with the given probability, if this run uses them. */
  #string(numerator: number, denominator: number): string | undefined {
    const random = this.#random;
    if (!this.#isAwkward || !random.chance(numerator, denominator)) return undefined;
    return random.pick(random.chance(1, 16) ? LONG : AWKWARD);
  }
}

const FLUSH: Call = { do: 'flush' };
const WRITERS: ReadonlySet<Call['do']> = new Set(['put', 'delete', 'commit', 'flush', 'compact']);

/** Follows a scan between two bounds with the same scan in which they are swapped. */
function withReversedScan(call: Call): Call[] {
  if (call.do !== 'scan' || !call.from || !call.to || call.from === call.to) return [call];
  return [call, { ...call, from: call.to, to: call.from }];
}
