// The get, put, delete, scan and count commands.

import { fstatSync } from 'node:fs';
import { FerrisError } from '../engine/base/errors.ts';
import { VALUE_BYTES_MAX } from '../engine/lsm/entry.ts';
import { emptyArgument } from './arguments.ts';
import { confirm } from './confirm.ts';
import { type DataOptions, jsonOf, type RangeOptions, rangeOf, typed } from './data.ts';
import { Interrupted } from './interrupt.ts';
import type { Session } from './session.ts';
import { counted, isOutputClosed, printable, tell, write } from './terminal.ts';

/** Returns whether the key exists. */
export async function get(
  session: Session,
  key: string,
  options: DataOptions & { readonly raw?: boolean },
): Promise<boolean> {
  const reader = await session.reader();
  const value = await reader.get(typed(key, options.hex));
  if (value === undefined) {
    tell(`ferrisdb: there is no key ${printable(key)}`);
    return false;
  }
  if (options.raw) await write(value);
  else if (options.json) await write(`${JSON.stringify(jsonOf(value, options.hex))}\n`);
  else if (options.hex) await write(`${value.toHex()}\n`);
  else if (process.stdout.isTTY) await write(`${printable(value)}\n`);
  else await write(Buffer.concat([value, Buffer.from('\n')]));
  return true;
}

export async function put(
  session: Session,
  key: string,
  value: string | undefined,
  options: DataOptions & { readonly ttl?: number },
): Promise<void> {
  const bytes = value === undefined ? await standardInput(session) : typed(value, options.hex);
  const keyBytes = typed(key, options.hex);
  const ttlMs = options.ttl && options.ttl * 1000;
  if (session.transaction) session.transaction.write((tx) => tx.put(keyBytes, bytes, { ttlMs }));
  else await (await session.writing()).put(keyBytes, bytes, { ttlMs });
}

/** Reads a value from standard input. */
async function standardInput(session: Session): Promise<Uint8Array> {
  if (process.stdin.isTTY || session.isPrompt) {
    const message = 'specify a value: put KEY VALUE, or put KEY < FILE';
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of process.stdin) {
    bytes += chunk.length;
    if (bytes > VALUE_BYTES_MAX) {
      const message = `the value is over the limit of ${counted(VALUE_BYTES_MAX, 'byte')}; split it`;
      throw new FerrisError('FERRIS_TOO_LARGE', message);
    }
    chunks.push(chunk);
  }
  // This is usually an unset variable, or a program in the pipe that failed.
  if (bytes === 0 && !fstatSync(0).isFile()) {
    const message =
      'the value is missing, and standard input is empty; pass "" to store an empty value';
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  return Buffer.concat(chunks);
}

export async function remove(
  session: Session,
  keys: readonly string[],
  options: DataOptions & RangeOptions & { readonly all?: boolean },
): Promise<void> {
  const range = rangeOf(options.all ? { prefix: '' } : options);
  const bounds = Object.values(range).filter((bound) => bound !== undefined);
  const isRange = bounds.length > 0;
  if (isRange === keys.length > 0) {
    const message = 'specify either keys, a range (--prefix, --from, --to), or --all';
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  await session.reader(); // fails on a mistyped directory, which `writing` would create
  const empty = (['prefix', 'from'] as const).find((name) => options[name] === '');
  if (empty && bounds.length > 1) throw emptyArgument(`--${empty}`);
  if (empty) await confirmDeleteAll(session, `--${empty}`);
  const { transaction } = session;
  const bytes = keys.map((key) => typed(key, options.hex));
  if (transaction && isRange) transaction.write((tx) => tx.deleteRange(range));
  else if (transaction) for (const key of bytes) transaction.write((tx) => tx.delete(key));
  else if (isRange) await (await session.writing()).deleteRange(range);
  else await (await session.writing()).batch(bytes.map((key) => ({ type: 'delete', key })));
}

/** Guards against an empty bound, which is usually an unset shell variable. */
async function confirmDeleteAll(session: Session, flag: string): Promise<void> {
  const effect = `an empty ${flag} would delete every key in ${printable(session.directory)}`;
  const canAsk = process.stdin.isTTY && process.stderr.isTTY && session.transaction === undefined;
  if (!canAsk)
    throw new FerrisError(
      'FERRIS_INVALID_ARGUMENT',
      `${effect}; use delete --all if that is intended`,
    );
  if (!(await confirm(`ferrisdb: ${effect}. Continue?`, session.prompt)))
    throw new Interrupted('canceled; nothing was deleted');
}

interface ScanOptions extends DataOptions, RangeOptions {
  readonly limit?: number;
  readonly reverse?: boolean;
  readonly keys?: boolean;
}

export async function scan(session: Session, options: ScanOptions): Promise<void> {
  const reader = await session.reader();
  const { limit, reverse } = options;
  for await (const [key, value] of reader.scan({ ...rangeOf(options), limit, reverse })) {
    if (isOutputClosed()) break;
    await write(`${lineOf(key, options.keys ? undefined : value, options)}\n`);
  }
}

function lineOf(key: Uint8Array, value: Uint8Array | undefined, options: DataOptions): string {
  if (options.json) {
    const entry = { key: jsonOf(key, options.hex), value: value && jsonOf(value, options.hex) };
    return JSON.stringify(entry);
  }
  const shown = options.hex ? (bytes: Uint8Array) => bytes.toHex() : printable;
  return value === undefined ? shown(key) : `${shown(key)}\t${shown(value)}`;
}

export async function count(session: Session, options: DataOptions & RangeOptions): Promise<void> {
  const reader = await session.reader();
  let entries = 0;
  for await (const _ of reader.scan(rangeOf(options))) entries++;
  await write(`${options.json ? JSON.stringify({ entries }) : entries}\n`);
}
