// The commands of the replicated key-value store: their encoding and their execution.
//
//    0        4          12     13      14         18              22
//    +--------+----------+------+-------+----------+---------------+-----+----------+-------+
//    | client | request  | call | flags | key size | expected size | key | expected | value |
//    +--------+----------+------+-------+----------+---------------+-----+----------+-------+
//
// The client encodes a command once. The same bytes are the request body, the data of the log
// entry, and the input that every server applies.
//
// 1. The pair (client, request) identifies a command uniquely; see sessions.ts.
// 2. `execute` is deterministic and is a command's only effect. Its result depends only on the
//    state and the command, so all servers that apply the same log agree.
// 3. `add` operates on decimal text, so that `get` returns a readable value. It fails without a
//    change if a value is not an integer or the sum exceeds 2^53 - 1.

import { copyOf, EMPTY_BYTES, equalBytes, text, utf8 } from '../../base/bytes.ts';
import { crc32 } from '../../base/crc32.ts';
import { FerrisError } from '../../base/errors.ts';
import { layout, type Span, u8, u32, u64, viewOf } from '../../base/layout.ts';
import { ByteReader, ByteWriter } from '../../wire/byte-cursor.ts';

/** The header that precedes a command's key, expected value and value. */
const CommandHead = layout('command', {
  client: u32('the client ID'),
  request: u64('the request number', 'sequence'),
  call: u8('1 get, 2 put, 3 delete, 4 compare and set, 5 add', 'type'),
  flags: u8('1: a value is expected; 2: there is a value', 'type'),
  keyBytes: u32('length of the key', 'length'),
  expectedBytes: u32('length of the expected value', 'length'),
});

const CALLS = ['get', 'put', 'delete', 'cas', 'add'] as const;

/** The operations on a key. `cas` is compare-and-set. */
export type CallName = (typeof CALLS)[number];

const EXPECTS = 1;
const HAS_VALUE = 2;

/** A decoded command. */
export interface Command {
  readonly client: number;
  readonly request: number;
  readonly call: CallName;
  readonly key: Uint8Array;
  /** For `cas`: the required current value, or null if the key must be absent. */
  readonly expected: Uint8Array | null;
  /** The value to write or add. Null if the command has none, or for a `cas` that deletes. */
  readonly value: Uint8Array | null;
}

/** The result of a command. */
export interface Answer {
  /** A `failed` command has changed nothing. */
  readonly outcome: 'ok' | 'failed';
  /** The value from `get`, the sum from `add`, or the current value after a failure, or null. */
  readonly value: Uint8Array | null;
}

/** The key-value state that commands operate on. */
export interface KeyValues {
  /** Returns a view of the value, which is valid until the next change. */
  get(key: Uint8Array): Uint8Array | undefined;
  /** Copies the key and value. */
  put(key: Uint8Array, value: Uint8Array): void;
  delete(key: Uint8Array): void;
}

const scratch = new ByteWriter(256);

/** Encodes a command. */
export function encodeCommand(command: Command): Uint8Array<ArrayBuffer> {
  const { client, request, call, key, expected, value } = command;
  scratch.clear();
  scratch.u32(client);
  scratch.u64(request);
  scratch.u8(CALLS.indexOf(call) + 1);
  scratch.u8((expected === null ? 0 : EXPECTS) | (value === null ? 0 : HAS_VALUE));
  scratch.u32(key.length);
  scratch.u32(expected?.length ?? 0);
  scratch.raw(key);
  scratch.raw(expected ?? EMPTY_BYTES);
  scratch.raw(value ?? EMPTY_BYTES);
  return scratch.take();
}

/** Decodes a command, whose fields are views into `bytes`. @throws FERRIS_CORRUPTION */
export function decodeCommand(bytes: Uint8Array): Command {
  const reader = new ByteReader(bytes);
  const client = reader.u32();
  const request = reader.u64();
  const call = CALLS[reader.u8() - 1];
  if (call === undefined) throw new FerrisError('FERRIS_CORRUPTION', 'unknown command type');
  const flags = reader.u8();
  const keyBytes = reader.u32();
  const expectedBytes = reader.u32();
  const key = reader.raw(keyBytes);
  const expected = reader.raw(expectedBytes);
  const value = reader.rest();
  return {
    client,
    request,
    call,
    key,
    expected: (flags & EXPECTS) === 0 ? null : expected,
    value: (flags & HAS_VALUE) === 0 ? null : value,
  };
}

/** Executes a command against `state`. */
export function execute(command: Command, state: KeyValues): Answer {
  const { call, key, value } = command;
  switch (call) {
    case 'get':
      return { outcome: 'ok', value: copyOrNull(state.get(key)) };
    case 'put':
      state.put(key, value ?? EMPTY_BYTES);
      return DONE;
    case 'delete':
      state.delete(key);
      return DONE;
    case 'cas':
      return compareAndSet(command, state);
    case 'add':
      return add(key, value, state);
  }
}

/** Folds a command and its result into the running state hash. */
export function foldState(hash: number, command: Uint8Array, answer: Answer | undefined): number {
  const folded = crc32(command, 0, command.length, hash);
  if (answer === undefined) return folded;
  const { value } = answer;
  const marked = (folded ^ (answer.outcome === 'ok' ? 1 : 2)) >>> 0;
  return value === null ? marked : crc32(value, 0, value.length, marked);
}

/** Describes a command that starts at `offset`. Damage becomes one span of kind 'corrupt'. */
export function describeCommand(bytes: Uint8Array, offset: number): Span[] {
  const doc = 'a client command';
  if (bytes.length < CommandHead.size) return [whole('command', 'corrupt', offset, bytes, doc)];
  const view = viewOf(bytes);
  const head = CommandHead.spans(view, 0).map((span) => ({
    ...span,
    offset: span.offset + offset,
  }));
  const keyAt = CommandHead.size;
  const expectedAt = keyAt + view.getUint32(CommandHead.at.keyBytes, true);
  const valueAt = expectedAt + view.getUint32(CommandHead.at.expectedBytes, true);
  if (valueAt > bytes.length)
    return [...head, whole('rest', 'corrupt', offset + keyAt, bytes.subarray(keyAt), 'too short')];
  const parts = [
    whole('key', 'key', offset + keyAt, bytes.subarray(keyAt, expectedAt), 'the key'),
    whole(
      'expected',
      'value',
      offset + expectedAt,
      bytes.subarray(expectedAt, valueAt),
      'the expected value',
    ),
    whole('value', 'value', offset + valueAt, bytes.subarray(valueAt), 'the value'),
  ];
  return [...head, ...parts.filter(({ size }) => size > 0)];
}

const DONE: Answer = { outcome: 'ok', value: null };

function compareAndSet({ key, expected, value }: Command, state: KeyValues): Answer {
  const found = state.get(key) ?? null;
  const isExpected =
    found === null || expected === null ? found === expected : equalBytes(found, expected);
  if (!isExpected) return { outcome: 'failed', value: copyOrNull(found) };
  if (value === null) state.delete(key);
  else state.put(key, value);
  return DONE;
}

function add(key: Uint8Array, value: Uint8Array | null, state: KeyValues): Answer {
  const found = state.get(key);
  const sum = numberIn(found, '0') + numberIn(value ?? undefined, '1');
  if (!Number.isSafeInteger(sum)) return { outcome: 'failed', value: copyOrNull(found) };
  const bytes = utf8(String(sum));
  state.put(key, bytes);
  return { outcome: 'ok', value: bytes };
}

/** Parses a decimal integer, or returns NaN. */
function numberIn(bytes: Uint8Array | undefined, missing: string): number {
  const digits = bytes === undefined ? missing : text(bytes);
  return /^-?\d{1,16}$/.test(digits) ? Number(digits) : Number.NaN;
}

function copyOrNull(bytes: Uint8Array | null | undefined): Uint8Array | null {
  return bytes ? copyOf(bytes) : null;
}

function whole(
  name: string,
  kind: Span['kind'],
  offset: number,
  { length: size }: Uint8Array,
  doc: string,
): Span {
  return { name, kind, offset, size, doc };
}
