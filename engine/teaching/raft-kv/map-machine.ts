// An in-memory state machine: a map from keys to values.
//
// It keeps no files. After a crash it is rebuilt from the newest snapshot and the rest of the log.
// A snapshot holds the whole map in key order, so equal states have equal encodings:
//
//    index u64 | state hash u32 | sessions u32 | keys u32
//    session:  client u32 | request u64 | outcome u8 | has value u8 | size u32 | value
//    key:      size u32 | size of value u32 | key | value

import { copyOf } from '../../base/bytes.ts';
import { layout, type Span, shifted, u8, u32, u64, viewOf } from '../../base/layout.ts';
import type { Entry, LogIndex } from '../../raft/message.ts';
import type { FrozenState } from '../../replication/state-machine.ts';
import { ByteReader, ByteWriter } from '../../wire/byte-cursor.ts';
import { type Answer, decodeCommand, execute, foldState, type KeyValues } from './commands.ts';
import { checkSession, readSession, type Session, writeSession } from './sessions.ts';
import type { Applied, KeyValue, StateMachine, StateMachineKind } from './state-machine.ts';

/** The header of a map snapshot. */
const MapHead = layout('map', {
  index: u64('the last entry that was applied', 'sequence'),
  stateHash: u32('running hash of all applied commands', 'checksum'),
  sessions: u32('number of sessions', 'length'),
  keys: u32('number of keys', 'length'),
});
const SessionHead = layout('session', {
  client: u32('the client ID'),
  request: u64('the number of its last request', 'sequence'),
  outcome: u8('its result: 1 ok, 2 failed', 'type'),
  hasValue: u8('1: the result has a value', 'type'),
  valueBytes: u32('length of that value', 'length'),
});
const KeyHead = layout('key and value', {
  keyBytes: u32('length of the key', 'length'),
  valueBytes: u32('length of the value', 'length'),
});

/** Keys and values, indexed by the key in hexadecimal, which sorts like the bytes. */
class Keys implements KeyValues {
  readonly map = new Map<string, KeyValue>();

  get(key: Uint8Array): Uint8Array | undefined {
    return this.map.get(key.toHex())?.value;
  }

  put(key: Uint8Array, value: Uint8Array): void {
    const name = key.toHex();
    this.map.set(name, { key: this.map.get(name)?.key ?? copyOf(key), value: copyOf(value) });
  }

  delete(key: Uint8Array): void {
    this.map.delete(key.toHex());
  }

  sorted(): KeyValue[] {
    const names = [...this.map.keys()].sort();
    return names.map((name) => this.map.get(name) as KeyValue);
  }
}

class MapMachine implements StateMachine {
  readonly workDue = false;
  appliedIndex: LogIndex = 0;
  stateHash = 0;
  readonly #keys = new Keys();
  readonly #sessions = new Map<number, Session>();

  apply(entry: Entry): Applied | undefined {
    this.appliedIndex = entry.index;
    if (entry.kind !== 'command') return undefined;
    const command = decodeCommand(entry.data);
    const { client, request, call } = command;
    const verdict = checkSession(this.#sessions.get(client), request);
    const duplicate = verdict !== 'apply';
    let answer: Answer | undefined;
    if (verdict === 'apply') {
      answer = execute(command, this.#keys);
      this.#sessions.set(client, { request, answer });
    } else if (verdict !== 'stale') answer = verdict;
    this.stateHash = foldState(this.stateHash, entry.data, answer);
    return { client, request, call, duplicate, answer };
  }

  get(key: Uint8Array): Uint8Array | undefined {
    return this.#keys.get(key);
  }

  list(limit: number): KeyValue[] {
    return this.#keys.sorted().slice(0, limit);
  }

  freeze(): FrozenState {
    const bytes = this.#encode();
    const { appliedIndex: index, stateHash } = this;
    return { index, stateHash, parts: [bytes].values(), close() {} };
  }

  work(): void {}

  close(): void {}

  /** Loads the output of `freeze`. @throws FERRIS_CORRUPTION */
  load(bytes: Uint8Array): void {
    const reader = new ByteReader(bytes);
    this.appliedIndex = reader.u64();
    this.stateHash = reader.u32();
    const sessionCount = reader.u32();
    const keyCount = reader.u32();
    for (let i = 0; i < sessionCount; i++) {
      const client = reader.u32();
      this.#sessions.set(client, readSession(reader));
    }
    for (let i = 0; i < keyCount; i++) {
      const keyBytes = reader.u32();
      const valueBytes = reader.u32();
      this.#keys.put(reader.raw(keyBytes), reader.raw(valueBytes));
    }
    reader.finish();
  }

  #encode(): Uint8Array {
    const keys = this.#keys.sorted();
    const writer = new ByteWriter(1 << 12);
    writer.u64(this.appliedIndex);
    writer.u32(this.stateHash);
    writer.u32(this.#sessions.size);
    writer.u32(keys.length);
    const sessions = [...this.#sessions].sort(([a], [b]) => a - b);
    for (const [client, session] of sessions) {
      writer.u32(client);
      writeSession(writer, session);
    }
    for (const { key, value } of keys) {
      writer.u32(key.length);
      writer.u32(value.length);
      writer.raw(key);
      writer.raw(value);
    }
    return writer.take();
  }
}

/** The in-memory state machine. */
export const MAP_MACHINE: StateMachineKind = {
  id: 1,
  keepsFiles: false,
  open: () => new MapMachine(),
  restore(_place, parts) {
    const writer = new ByteWriter(1 << 12);
    for (const part of parts) writer.raw(part);
    const machine = new MapMachine();
    machine.load(writer.written);
    return machine;
  },
  discardOthers() {},
};

/** Describes the body of a map snapshot that starts at `offset`. */
export function describeMap(body: Uint8Array, offset: number): Span[] {
  const view = viewOf(body);
  if (body.length < MapHead.size) return [rest(offset, body.length)];
  const sessions = view.getUint32(MapHead.at.sessions, true);
  const keys = view.getUint32(MapHead.at.keys, true);
  const spans = MapHead.spans(view, 0);
  let at = MapHead.size;
  const add = (
    name: string,
    headBytes: number,
    head: Span[],
    parts: readonly number[],
  ): boolean => {
    const bytes = parts.reduce((sum, part) => sum + part, headBytes);
    if (at + bytes > body.length) return false;
    let partAt = at + headBytes;
    const values = parts.map((size, i): Span => {
      const isKey = parts.length === 2 && i === 0;
      const span: Span = {
        name: isKey ? 'key' : 'value',
        kind: isKey ? 'key' : 'value',
        offset: partAt,
        size,
        doc: isKey ? 'the key' : 'the value',
      };
      partAt += size;
      return span;
    });
    const children = [...head, ...values.filter(({ size }) => size > 0)];
    spans.push({ name, kind: 'header', offset: at, size: bytes, doc: `one ${name}`, children });
    at += bytes;
    return true;
  };
  for (let i = 0; i < sessions && at + SessionHead.size <= body.length; i++) {
    const valueBytes = view.getUint32(at + SessionHead.at.valueBytes, true);
    if (!add('session', SessionHead.size, SessionHead.spans(view, at), [valueBytes])) break;
  }
  for (let i = 0; i < keys && at + KeyHead.size <= body.length; i++) {
    const { keyBytes, valueBytes } = KeyHead.read(view, at);
    if (!add('entry', KeyHead.size, KeyHead.spans(view, at), [keyBytes, valueBytes])) break;
  }
  if (at < body.length) spans.push(rest(at, body.length - at));
  return spans.map((span) => shifted(span, offset));
}

function rest(offset: number, size: number): Span {
  return { name: 'rest', kind: 'corrupt', offset, size, doc: 'unexpected bytes' };
}
