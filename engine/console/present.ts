// Presents the results of calls to a person at the console.
//
// 1. The result of a promise that is not awaited is printed, unless its call prints it anyway.
// 2. A returned object, such as a database or a cluster, is replaced by a facade. The facade
//    previews as a description instead of private fields, and presents its own results in turn.

import { Database } from '../api/database.ts';
import { DatabaseSnapshot } from '../api/reader.ts';
import { EntryScan } from '../api/scan.ts';
import { isThenable } from '../base/options.ts';
import { CallOrder } from './call-order.ts';
import { ClusterConsole } from './cluster-console.ts';
import { DatabaseConsole } from './database-console.ts';
import { FigureConsole } from './figure/figure-console.ts';
import type { Topic } from './help.ts';
import {
  explainProperty,
  type Subject,
  unknownCall,
  warnOfPromise,
  withRemedy,
} from './mistakes.ts';
import { isText } from './print-entries.ts';
import { refuseSurplus } from './surplus-arguments.ts';

/** The asynchronous calls of the consoles that print their own results. */
const PRINTING =
  /^(scan|sql|stats|properties|verify|crash|files|dump|help|flush|compact|close|system|actions|figures?|cluster|distributed|open|databases|destroy)$/;
/** Of a database's handle, only these do. */
const HANDLE_PRINTING = /^(scan|crash|close|sql|files|dump|help)$/;

/** The meaning of an undefined result, by call. */
const NO_RESULT: Readonly<Record<string, string>> = {
  get: 'The key does not exist.',
  getNumber: 'The key does not exist.',
  transact: 'Committed.',
  watch: 'The watched key has changed.',
};

/** Promises, serializers and the devtools look for these, so they must stay undefined. */
const PROBED = ['then', 'toJSON', 'splice'];

/** The subject of a facade. `d` shares the order of its calls with `d.db`. */
type Presented = Subject & { readonly order: CallOrder | undefined };

interface Kind {
  readonly name: string;
  readonly topic?: Topic | undefined;
  readonly about: string;
}

function kindOf(value: unknown): Kind | undefined {
  if (value instanceof ClusterConsole)
    return { name: 'c', topic: 'c', about: 'A simulated Raft cluster. See its help().' };
  if (value instanceof DatabaseConsole)
    return { name: 'd', topic: 'd', about: 'A simulated distributed database. See its help().' };
  if (value instanceof FigureConsole)
    return { name: 'f', topic: 'f', about: FigureConsole.questionOf(value) };
  if (value instanceof Database)
    return {
      name: 'db',
      topic: value.kind === 'cluster' ? undefined : 'ferrisdb',
      about: `The database "${value.name}", in ${value.runsIn}.`,
    };
  if (value instanceof DatabaseSnapshot)
    return { name: 'snapshot', about: 'A snapshot, with get, scan and release.' };
  if (value instanceof EntryScan)
    return { name: 'scan', about: 'A scan. Call its all() to read the entries.' };
  return undefined;
}

/** Returns the public members of an object, including inherited ones. */
export function membersOf(object: object): string[] {
  const names = new Set<string>();
  for (let at = object; at !== Object.prototype; at = Object.getPrototypeOf(at))
    for (const name of Object.getOwnPropertyNames(at)) names.add(name);
  return [...names].filter((name) => !/^(constructor|self|simulation)$/.test(name));
}

/** Presents the outcome of an asynchronous call. */
export async function presentCall(
  subject: Subject,
  call: string,
  given: readonly unknown[],
  outcome: PromiseLike<unknown>,
  isAwaited: () => boolean,
): Promise<unknown> {
  try {
    // `await` subscribes to a promise one microtask after the call, so this must take longer.
    const result = await outcome.then(facadeOf);
    if (!isAwaited() && !(subject.topic === subject.name ? PRINTING : HANDLE_PRINTING).test(call))
      print(call, result);
    return result;
  } catch (error) {
    throw withRemedy(error, subject, call, given);
  }
}

function print(call: string, result: unknown): void {
  if (result === undefined) console.info(NO_RESULT[call] ?? 'Done.');
  else if (call.endsWith('Files'))
    console.info('This creates a storage backend. To use it, pass it to ferrisdb.open({ files }).');
  else if (call === 'subscribe')
    console.info('Subscribed. After stop = await ferrisdb.subscribe(…), stop() unsubscribes.');
  else if (result === '') console.info('The value is an empty string.');
  // `get` has already printed a value that is not text.
  else if (typeof result !== 'string' || call !== 'get' || isText(result)) console.info(result);
}

/** A promise that records whether its result is used. That of a scan also works as an `EntryScan`. */
class Answer extends Promise<unknown> {
  isAwaited = false;

  static override get [Symbol.species](): PromiseConstructor {
    return Promise;
  }

  // biome-ignore lint/suspicious/noThenProperty: this is a promise
  override then<A, B>(
    onResult?: ((value: unknown) => A | PromiseLike<A>) | null,
    onError?: ((error: unknown) => B | PromiseLike<B>) | null,
  ): Promise<A | B> {
    this.isAwaited = true;
    return super.then(onResult, onError);
  }

  override toString(): string {
    warnOfPromise();
    return super.toString();
  }

  all(): Promise<unknown> {
    return this.then((scan) => (scan instanceof EntryScan ? scan.all() : scan));
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<unknown> {
    yield* (await this) as unknown[];
  }
}

/**
 * Returns a facade for one of the console's objects, and any other value unchanged.
 *
 *     facade { about } ──> forwarding members ──> unknown calls ──> the class, for `instanceof`
 */
function facadeOf(value: unknown, parentOrder?: CallOrder): unknown {
  const kind = kindOf(value);
  if (kind === undefined) return value;
  const target = value as Record<string | symbol, unknown>;
  const isOrdered = value instanceof DatabaseConsole;
  const order = isOrdered ? new CallOrder(value.db) : parentOrder;
  const methods: object = Object.getPrototypeOf(target);
  const subject = { ...kind, members: membersOf(target), methods, order };
  const propertyOf = (name: string): unknown =>
    isOrdered && name !== 'db' ? forward(subject, target, name, []) : facadeOf(target[name], order);
  const fallback = new Proxy(Object.create(methods), {
    get(_, name) {
      const member = target[name];
      if (typeof member === 'function' && name !== 'constructor') return member.bind(target);
      if (typeof name === 'symbol' || name in target || PROBED.includes(name)) return member;
      const timer = setTimeout(() => explainProperty(subject, name));
      return () => {
        clearTimeout(timer);
        throw unknownCall(subject, name);
      };
    },
    set(base, name, value, receiver) {
      explainProperty(subject, String(name), true);
      return Reflect.set(base, name, value, receiver);
    },
  });
  const members: PropertyDescriptorMap = {
    constructor: { value: target.constructor },
    [Symbol.toStringTag]: { value: target.constructor.name },
  };
  for (const name of subject.members)
    members[name] =
      typeof target[name] === 'function'
        ? { value: methodOf(subject, target, name), writable: true }
        : { get: () => propertyOf(name) };
  return Object.create(Object.create(fallback, members), {
    about: { value: kind.about, enumerable: true },
  });
}

/** Returns a forwarding method, which also answers missing parentheses, as in `f.state.memtable`. */
function methodOf(subject: Presented, target: object, call: string): unknown {
  return new Proxy((...given: unknown[]) => forward(subject, target, call, given), {
    get(method, name) {
      if (typeof name === 'string' && !(name in method) && !PROBED.includes(name))
        console.warn(
          `${subject.name}.${call} is a function; type await ${subject.name}.${call}() first.`,
        );
      return Reflect.get(method, name);
    },
  });
}

function forward(subject: Presented, target: object, call: string, given: unknown[]): unknown {
  refuseSurplus(subject, call, given);
  const isPrefix = call === 'scan' && typeof given[0] === 'string';
  const passed = isPrefix ? [{ prefix: given[0] }] : given;
  const run = (values: unknown[]): unknown => {
    const member: unknown = Reflect.get(target, call);
    return typeof member === 'function' ? member.apply(target, values) : member;
  };
  let answer: Answer | undefined;
  const isAwaited = (): boolean => answer?.isAwaited === true;
  try {
    const { name, order } = subject;
    const result = order ? order.enter(`${name}.${call}`, passed, run, isAwaited) : run(passed);
    if (!isThenable(result)) return facadeOf(result);
    answer = new Answer((resolve) => resolve(presentCall(subject, call, given, result, isAwaited)));
    return answer;
  } catch (error) {
    throw withRemedy(error, subject, call, given);
  }
}
