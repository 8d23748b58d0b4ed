// A transaction on string keys and values that records its reads and writes for the history checker
// (check/transaction-history.ts).
//
// Every written value ends with the transaction's tag, as in `120 #101.7`, so a value that is read
// identifies the write that produced it.

import { text, utf8 } from '../../base/bytes.ts';
import type { Steps } from '../../distributed/client/steps.ts';
import type { SteppedTransaction } from '../../distributed/client/transaction.ts';
import type { KeySpan } from '../../lsm/key-span.ts';

/** One operation of a transaction, in the form of the checker's `Step`. */
export type RecordedStep =
  | { readonly do: 'read' | 'write'; readonly key: string; readonly value: string | null }
  | { readonly do: 'read list'; readonly key: string; readonly values: readonly string[] }
  | { readonly do: 'append'; readonly key: string; readonly value: string }
  | {
      readonly do: 'scan';
      readonly from: string;
      readonly to: string | null;
      readonly found: readonly (readonly [key: string, value: string])[];
    };

export class RecordedTransaction {
  readonly steps: RecordedStep[] = [];
  /** The underlying transaction, for operations that the checker should not see. */
  readonly unrecorded: SteppedTransaction;
  readonly #tag: string;

  /** @param tag a string that is unique to this transaction */
  constructor(tx: SteppedTransaction, tag: string) {
    this.unrecorded = tx;
    this.#tag = tag;
  }

  /** Returns the value of a key without its tag, or undefined if there is none. */
  *get(key: string): Steps<string | undefined> {
    const found = yield* this.unrecorded.get(utf8(key));
    const value = found === undefined ? null : text(found);
    this.steps.push({ do: 'read', key, value });
    return value === null ? undefined : withoutTag(value);
  }

  put(key: string, value: string): void {
    const tagged = `${value} #${this.#tag}`;
    this.unrecorded.writes.put(utf8(key), utf8(tagged));
    this.steps.push({ do: 'write', key, value: tagged });
  }

  delete(key: string): void {
    this.unrecorded.writes.delete(utf8(key));
    this.steps.push({ do: 'write', key, value: null });
  }

  /** Returns the entries from `from` up to but not including `to`. */
  *scan(from: string, to: string): Steps<readonly (readonly [key: string, value: string])[]> {
    const span: KeySpan = { start: utf8(from), end: utf8(to) };
    const entries = yield* this.unrecorded.scan(span);
    const found = entries.map(([key, value]) => [text(key), text(value)] as const);
    this.steps.push({ do: 'scan', from, to, found });
    return found.map(([key, value]) => [key, withoutTag(value)]);
  }

  /** Reads a list and appends the transaction's tag to it. */
  *append(key: string): Steps<void> {
    const found = yield* this.unrecorded.get(utf8(key));
    const values = found === undefined ? [] : text(found).split(' ');
    this.steps.push({ do: 'read list', key, values });
    this.unrecorded.writes.put(utf8(key), utf8([...values, this.#tag].join(' ')));
    this.steps.push({ do: 'append', key, value: this.#tag });
  }
}

function withoutTag(value: string): string {
  return value.slice(0, value.lastIndexOf(' #'));
}
