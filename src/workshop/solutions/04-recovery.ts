import type { File, Files } from 'ferrisdb';

export function open(files: Files) {
  return new Store(files);
}

class Store {
  /** One log per open, oldest first. Any log but the last may have a torn tail. */
  logs: File[];

  constructor(files: Files) {
    const names = files.list();
    this.logs = names.map((name) => files.open(name));
    this.logs.push(files.create(numbered(names.length + 1, 'log')));
    files.syncDirectory();
  }

  put(key: string, value: string) {
    const log = this.logs.at(-1) as File;
    log.append(frame(encode(key, value)));
    log.sync();
  }

  get(key: string): string | undefined {
    let found: string | undefined;
    for (const log of this.logs)
      for (const whole of unframe(read(log)))
        for (const [k, value] of decode(whole)) if (k === key) found = value;
    return found;
  }
}

/** Encodes a record: key length (4 bytes), value length (4 bytes), key, value. */
function encode(key: string, value: string): Uint8Array {
  const [k, v] = [new TextEncoder().encode(key), new TextEncoder().encode(value)];
  const bytes = new Uint8Array(8 + k.length + v.length);
  const view = new DataView(bytes.buffer);
  view.setUint32(0, k.length);
  view.setUint32(4, v.length);
  bytes.set(k, 8);
  bytes.set(v, 8 + k.length);
  return bytes;
}

function* decode(bytes: Uint8Array): Generator<[key: string, value: string]> {
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const text = (from: number, to: number) => new TextDecoder().decode(bytes.subarray(from, to));
  for (let at = 0; at < bytes.length;) {
    const key = at + 8;
    const value = key + view.getUint32(at);
    const end = value + view.getUint32(at + 4);
    yield [text(key, value), text(value, end)];
    at = end;
  }
}

/** Wraps a payload in a frame: checksum (4 bytes), length (4 bytes), payload. */
function frame(bytes: Uint8Array): Uint8Array {
  const framed = new Uint8Array(8 + bytes.length);
  const view = new DataView(framed.buffer);
  view.setUint32(0, checksum(bytes));
  view.setUint32(4, bytes.length);
  framed.set(bytes, 8);
  return framed;
}

/** Yields each frame's payload, and stops at the first corrupt or truncated frame. */
function* unframe(bytes: Uint8Array): Generator<Uint8Array> {
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  for (let at = 0; at + 8 <= bytes.length;) {
    const end = at + 8 + view.getUint32(at + 4);
    const inside = bytes.subarray(at + 8, end);
    if (end > bytes.length || view.getUint32(at) !== checksum(inside)) return;
    yield inside;
    at = end;
  }
}

/** FNV-1a, seeded with the length. A run of zeros does not pass as an empty frame. */
function checksum(bytes: Uint8Array): number {
  let sum = 0x811c9dc5 ^ bytes.length;
  for (const byte of bytes) sum = Math.imul(sum ^ byte, 0x01000193);
  return sum >>> 0;
}

/** Returns a name such as 000007.log, zero-padded so that names sort in numeric order. */
function numbered(number: number, kind: string): string {
  return `${String(number).padStart(6, '0')}.${kind}`;
}

function read(file: File, from = 0, to = file.size): Uint8Array {
  const bytes = new Uint8Array(to - from);
  file.read(from, bytes);
  return bytes;
}
