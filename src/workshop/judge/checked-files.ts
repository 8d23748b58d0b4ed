// Wraps the simulated disk with runtime argument checks. The reader's code is not type-checked, so
// these checks explain the mistakes that the compiler would have caught.

import type { File, Files } from '../../kit/engine.ts';
import { shown } from '../../tools/runner/shown.ts';

/** Method names from other file APIs, mapped to their equivalents here. */
const OTHER_NAMES_OF_FILES = {
  sync: 'syncDirectory()',
  has: 'exists(name)',
  remove: 'delete(name)',
  unlink: 'delete(name)',
  read: 'open(name).read(at, bytes)',
  readFile: 'open(name).read(at, bytes)',
  writeFile: 'create(name).append(bytes)',
  append: 'open(name).append(bytes)',
  rename: 'create(name) and write the contents again',
};
const OTHER_NAMES_OF_FILE = {
  length: 'size',
  byteLength: 'size',
  write: 'append(bytes)',
  flush: 'sync()',
  fsync: 'sync()',
};

const OTHER_FILES = throwing('files has', OTHER_NAMES_OF_FILES);
const OTHER_FILE = throwing('A file has', OTHER_NAMES_OF_FILE);

/** Wraps `files` so that misuse throws a TypeError that explains the correct call. */
export function checkedFiles(files: Files): Files {
  const deleted = new Set<string>();
  const checked: Files = {
    list: () => files.list(),
    exists: (name) => files.exists(name),
    create: (name) => checkedFile(files.create(name)),
    open(name) {
      if (deleted.has(name) && !files.exists(name))
        throw new Error(`your store has deleted the file ${shown(name)}.`);
      return checkedFile(files.open(name));
    },
    delete(name) {
      files.delete(name);
      deleted.add(name);
    },
    syncDirectory: () => files.syncDirectory(),
    get directoryDurable() {
      return files.directoryDurable;
    },
    onDurable: undefined,
    failure: undefined,
  };
  return Object.setPrototypeOf(checked, OTHER_FILES);
}

function checkedFile(file: File): File {
  const checked: File = {
    name: file.name,
    get size() {
      return file.size;
    },
    get durableBytes() {
      return file.durableBytes;
    },
    append(bytes) {
      if (!(bytes instanceof Uint8Array)) throw new TypeError(wrongAppend(bytes));
      file.append(bytes);
    },
    read(offset, into) {
      if (!(into instanceof Uint8Array))
        throw new TypeError(
          'read(offset, bytes) fills the Uint8Array that you pass, and returns the number of bytes read.',
        );
      if (!Number.isInteger(offset) || offset < 0)
        throw new RangeError(
          `The offset of a read must be a non-negative integer, not ${shown(offset)}.`,
        );
      return file.read(offset, into);
    },
    sync: () => file.sync(),
    close: () => file.close(),
  };
  return Object.setPrototypeOf(checked, OTHER_FILE);
}

/** Makes common wrong names throw. Otherwise `file.length` would silently be undefined. */
function throwing(what: string, names: Readonly<Record<string, string>>): object {
  const none = (name: string, here: string) => ({
    get(): never {
      throw new TypeError(`${what} no property ${name}. Use ${here}.`);
    },
  });
  const all = Object.entries(names).map(([name, here]) => [name, none(name, here)] as const);
  return Object.create(Object.prototype, Object.fromEntries(all));
}

function wrongAppend(given: unknown): string {
  const how =
    typeof given === 'string' ? ' Convert a string with new TextEncoder().encode(text).' : '';
  return `append takes a Uint8Array, not ${shown(given)}.${how}`;
}
