// The reference model for calls on the store, its snapshots and its transactions.
//
// 1. A snapshot reads the version at which it was taken.
// 2. A transaction reads its start version plus its own writes, and commits as one version.
// 3. A transaction that writes must abort if any of its reads would now return a different result.
//    A transaction must commit if no key that it read or wrote has been written since it began.
// 4. Otherwise either outcome is accepted, because conventional conflict checks differ: on a key
//    rewritten with the same value, on a blind write, and on a read-only transaction. An aborted
//    transaction writes nothing.

import { shown } from '../../tools/runner/shown.ts';
import type { Call } from './lives.ts';
import type { Entry, Returned } from './reader-store.ts';
import type { Timeline } from './timeline.ts';

/** The required result of a commit. `undefined` allows either result. */
export interface Decision {
  readonly commits: boolean | undefined;
  /** The reason, for failure messages. */
  readonly because: string;
}

export type Expected = Returned | Decision;

/** A key or key range that was read. */
interface ReadRange {
  readonly from: string;
  readonly to: string | undefined;
  /** Keys that the transaction had already written, for which it read its own values. */
  readonly own: ReadonlySet<string>;
}

interface Session {
  readonly name: string;
  readonly version: number;
  readonly writes: Map<string, string | undefined>;
  readonly looked: ReadRange[];
  /** The commit version, if the transaction has one. */
  committedAs: number | undefined;
}

export class Sessions {
  readonly #timeline: Timeline;
  readonly #open = new Map<string, Session>();

  constructor(timeline: Timeline) {
    this.#timeline = timeline;
  }

  /** Returns the call's expected result, and applies its writes to the timeline. */
  begin(call: Call): Expected {
    const session = 'on' in call && call.on !== undefined ? this.#open.get(call.on) : undefined;
    if (call.do === 'get') return this.#get(call.key, session);
    if (call.do === 'scan') return this.#scan(call.from, call.to, session);
    if (call.do === 'commit' && session) return this.#commit(session);
    if (call.do === 'put') this.#write(call.key, call.value, session);
    if (call.do === 'delete') this.#write(call.key, undefined, session);
    return undefined;
  }

  /** Records the call's actual result. */
  end(call: Call, returned: Returned): void {
    const { now } = this.#timeline;
    if ('as' in call) this.#open.set(call.as, newSession(call.as, now));
    const session = call.do === 'commit' && this.#open.get(call.on);
    if (!session || session.committedAs !== now || returned !== false) return;
    session.committedAs = undefined;
    this.#timeline.forgetAfter(now - 1);
  }

  /** Explains why a read should have returned a different result. */
  hint(call: Call, returned: Returned): string {
    if (call.do !== 'get' && call.do !== 'scan') return '';
    const session = call.on === undefined ? undefined : this.#open.get(call.on);
    if (session) {
      const own = session.writes.size > 0 ? ', plus its own writes' : '';
      return ` Reads must see the store as it was when ${session.name} was created${own}.`;
    }
    const entries = call.do === 'get' ? [[call.key, returned] as const] : (returned as Entry[]);
    const early = [...this.#open.values()].find(
      ({ writes, committedAs }) =>
        committedAs === undefined &&
        entries.some(([key, value]) => writes.has(key) && writes.get(key) === value),
    );
    return early ? ` That write belongs to ${early.name}, which has not committed.` : '';
  }

  #get(key: string, session: Session | undefined): string | undefined {
    look(session, key, `${key}\0`);
    return session?.writes.has(key)
      ? session.writes.get(key)
      : this.#timeline.read(key, session?.version);
  }

  #scan(from: string | undefined, to: string | undefined, session: Session | undefined): Entry[] {
    look(session, from ?? '', to);
    const found = new Map(this.#timeline.scan(from, to, session?.version));
    for (const [key, value] of session?.writes ?? [])
      if (key >= (from ?? '') && (to === undefined || key < to))
        value === undefined ? found.delete(key) : found.set(key, value);
    return [...found].sort(([a], [b]) => (a < b ? -1 : 1));
  }

  #write(key: string, value: string | undefined, session: Session | undefined): void {
    if (session) session.writes.set(key, value);
    else this.#timeline.write(new Map([[key, value]]));
  }

  #commit(session: Session): Decision {
    const decision = this.#decide(session);
    if (decision.commits !== false && session.writes.size > 0) {
      this.#timeline.write(session.writes);
      session.committedAs = this.#timeline.now;
    }
    return decision;
  }

  #decide({ name, version, writes, looked }: Session): Decision {
    const written = this.#timeline.writtenAfter(version);
    const read = (key: string) =>
      looked.some(({ from, to }) => key >= from && (to === undefined || key < to));
    if (!written.some((key) => writes.has(key) || read(key))) {
      const because = `no key that ${name} read or wrote has changed since it began`;
      return { commits: true, because };
    }
    const stale = written.find((key) => this.#isStale(key, version, looked));
    if (stale === undefined || writes.size === 0) return { commits: undefined, because: '' };
    const [then, now] = [version, undefined].map((at) => shown(this.#timeline.read(stale, at)));
    const because = `${name} read ${shown(stale)} as ${then}, and the value is now ${now}`;
    return { commits: false, because };
  }

  /** Reports whether the key was read and has since changed value. */
  #isStale(key: string, version: number, looked: readonly ReadRange[]): boolean {
    if (this.#timeline.read(key, version) === this.#timeline.read(key)) return false;
    return looked.some(
      ({ from, to, own }) => !own.has(key) && key >= from && (to === undefined || key < to),
    );
  }
}

function newSession(name: string, version: number): Session {
  return { name, version, writes: new Map(), looked: [], committedAs: undefined };
}

function look(session: Session | undefined, from: string, to: string | undefined): void {
  session?.looked.push({ from, to, own: new Set(session.writes.keys()) });
}
