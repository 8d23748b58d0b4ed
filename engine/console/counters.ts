// Detects arithmetic on a text value, whose result would be neither text nor a counter.

import type { Database } from '../api/database.ts';
import type { BytesLike } from '../api/encoding.ts';
import { hex, text } from '../base/bytes.ts';
import type { TailWrites } from '../distributed/coordinator/tail.ts';
import { readBatch } from '../lsm/batch.ts';
import { KIND_DELETE_RANGE, KIND_MERGE, KIND_PUT } from '../lsm/entry.ts';
import { operatorNameOf } from '../lsm/operators.ts';
import { invalid } from './messages.ts';

/** @throws FERRIS_INVALID_ARGUMENT */
export async function throwIfText(database: Database<'utf8'>, key: BytesLike): Promise<void> {
  const held = textOf(await database.get(key, { encoding: 'bytes' }));
  if (held === undefined) return;
  throw invalid(
    `this key holds the text ${held}, not a number; delete it first or use another key`,
  );
}

/** The calls of a `Database` can overlap, so waiting for this check would change their order. */
export function warnIfText(
  database: Database<'utf8'>,
  call: string,
  [key, second]: readonly unknown[],
): void {
  const operator = call === 'merge' && typeof second === 'string' ? second : call;
  if (database.kind === 'cluster' || !/^(add|and|or|xor|min|max)$/.test(operator)) return;
  database.get(key as BytesLike, { encoding: 'bytes' }).then(
    (value) => warnOfText(operator, textOf(value)),
    () => {}, // the call itself reports any error
  );
}

/** Checks a simulated cluster by following its commits, because a read would change the run. */
export class CommitChecker {
  /** The text values that do not expire, by key. Hexadecimal keys compare as their bytes do. */
  readonly #texts = new Map<string, string | undefined>();
  #version = 0;

  /** Ignores a version that it has seen, because every coordinator applies each one. */
  check(version: number, { batch, openEnded }: TailWrites): void {
    if (version <= this.#version) return;
    this.#version = version;
    let index = 0;
    readBatch(batch, (kind, keyBytes, value) => {
      const key = hex(keyBytes);
      if (kind === KIND_MERGE) warnOfText(operatorNameOf(value), this.#texts.get(key));
      if (kind === KIND_DELETE_RANGE)
        for (const held of this.#texts.keys())
          if (held >= key && (openEnded.includes(index) || held < hex(value)))
            this.#texts.delete(held);
      this.#texts.set(key, kind === KIND_PUT ? textOf(value) : undefined);
      index++;
    });
  }
}

function warnOfText(operator: string, held: string | undefined): void {
  if (held === undefined) return;
  console.warn(
    `This key held the text ${held}, whose bytes ${operator} treats as a binary number. Put the text back, and use another key for a counter.`,
  );
}

/** Returns the start of a text value, in quotes. */
function textOf(bytes: Uint8Array | undefined): string | undefined {
  const value = bytes && text(bytes);
  return !value || /[\p{C}\uFFFD]/u.test(value) ? undefined : JSON.stringify(value.slice(0, 40));
}
