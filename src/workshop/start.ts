import type { File, Files } from 'ferrisdb';

export function open(files: Files) {
  return new Store(files);
}

class Store {
  log: File;

  constructor(files: Files) {
    this.log = files.exists('log') ? files.open('log') : files.create('log');
  }

  /** Appends a line such as ada=5 to the file. */
  put(key: string, value: string) {
    this.log.append(new TextEncoder().encode(`${key}=${value}\n`));
  }

  /** Reads the whole file and searches it for the key. */
  get(key: string): string | undefined {
    const bytes = new Uint8Array(this.log.size);
    this.log.read(0, bytes);
    const lines = new TextDecoder().decode(bytes).split('\n');
    return lines.find((line) => line.startsWith(key));
  }
}
