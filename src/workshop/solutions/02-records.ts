import type { File, Files } from 'ferrisdb';

export function open(files: Files) {
  return new Store(files);
}

class Store {
  log: File;

  constructor(files: Files) {
    this.log = files.exists('log') ? files.open('log') : files.create('log');
  }

  put(key: string, value: string) {
    this.log.append(encode(key, value));
  }

  get(key: string): string | undefined {
    let found: string | undefined;
    for (const [k, value] of decode(read(this.log))) if (k === key) found = value;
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

function read(file: File, from = 0, to = file.size): Uint8Array {
  const bytes = new Uint8Array(to - from);
  file.read(from, bytes);
  return bytes;
}
