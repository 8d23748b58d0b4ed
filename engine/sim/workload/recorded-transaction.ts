// A transaction in text that tells what it read and wrote, as a checker wants to know it
// (check/transaction-history.ts).
//
// Every value that is written is followed by a mark of its transaction, `120 #101.7`, so that a
// value that is read says which write it is from.

import { text, utf8 } from '../../base/bytes.ts';
import type { Steps } from '../../distributed/client/steps.ts';
import type { SteppedTransaction } from '../../distributed/client/transaction.ts';
import type { KeySpan } from '../../lsm/key-span.ts';

/** One thing that it did: a `Step` of the checker's. */
export type ToldStep =
  | { readonly do: 'read' | 'write'; readonly key: string; readonly value: string | null }
  | { readonly do: 'read list'; readonly key: string; readonly values: readonly string[] }
  | { readonly do: 'append'; readonly key: string; readonly value: string }
  | {
      readonly do: 'scan';
      readonly from: string;
      readonly to: string | null;
      readonly found: readonly (readonly [key: string, value: string])[];
    };

export class ToldTransaction {
  readonly steps: ToldStep[] = [];
  /** For what no checker needs to know. */
  readonly untold: SteppedTransaction;
  readonly #mark: string;

  /** @param mark a name that no other transaction has */
  constructor(tx: SteppedTransaction, mark: string) {
    this.untold = tx;
    this.#mark = mark;
  }

  /** The value of a key without its mark; undefined: there is none. */
  *get(key: string): Steps<string | undefined> {
    const found = yield* this.untold.get(utf8(key));
    const value = found === undefined ? null : text(found);
    this.steps.push({ do: 'read', key, value });
    return value === null ? undefined : plain(value);
  }

  put(key: string, value: string): void {
    const marked = `${value} #${this.#mark}`;
    this.untold.writes.put(utf8(key), utf8(marked));
    this.steps.push({ do: 'write', key, value: marked });
  }

  delete(key: string): void {
    this.untold.writes.delete(utf8(key));
    this.steps.push({ do: 'write', key, value: null });
  }

  /** Keys from `from` up to `to`, not included. */
  *scan(from: string, to: string): Steps<readonly (readonly [key: string, value: string])[]> {
    const span: KeySpan = { start: utf8(from), end: utf8(to) };
    const entries = yield* this.untold.scan(span);
    const found = entries.map(([key, value]) => [text(key), text(value)] as const);
    this.steps.push({ do: 'scan', from, to, found });
    return found.map(([key, value]) => [key, plain(value)]);
  }

  /** Adds an item to the end of a list, after reading it. */
  *append(key: string): Steps<void> {
    const found = yield* this.untold.get(utf8(key));
    const values = found === undefined ? [] : text(found).split(' ');
    this.steps.push({ do: 'read list', key, values });
    this.untold.writes.put(utf8(key), utf8([...values, this.#mark].join(' ')));
    this.steps.push({ do: 'append', key, value: this.#mark });
  }
}

function plain(value: string): string {
  return value.slice(0, value.lastIndexOf(' #'));
}
