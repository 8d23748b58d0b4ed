import type { File, Files } from 'ferrisdb';

export function open(files: Files) {
  return new Store(files);
}

class Store {
  log: File;

  constructor(files: Files) {
    this.log = files.exists('log') ? files.open('log') : files.create('log');
  }

  /** Appends a line to the file. */
  put(key: string, value: string) {
    this.log.append(new TextEncoder().encode(`${key}=${value}\n`));
  }

  /** Reads the whole file. The last line for the key has its newest value. */
  get(key: string): string | undefined {
    const bytes = new Uint8Array(this.log.size);
    this.log.read(0, bytes);
    const lines = new TextDecoder().decode(bytes).split('\n');
    const line = lines.findLast((line) => line.startsWith(`${key}=`));
    return line?.slice(key.length + 1);
  }
}
