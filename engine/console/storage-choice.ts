// Interprets the argument of the console's `open`, which selects the storage in one of these ways:
//
//     open('pets')    open({ files: 'memory' })    open({ files: idbFiles('pets') })    open(source)

import type { Encoding, KeyEncoding, ValueEncoding } from '../api/encoding.ts';
import { OPEN_OPTIONS, type OpenOptions } from '../api/open-options.ts';
import { copyOptions, isThenable, type KnownOptions } from '../base/options.ts';
import type { FilesSource } from '../env/files.ts';
import { memoryFiles } from '../env/files-memory.ts';
import { idbFiles } from '../env/idb/files-idb.ts';
import { opfsFiles } from '../env/opfs/files-opfs.ts';
import { invalid } from './messages.ts';

const BACKENDS = { memory: memoryFiles, opfs: opfsFiles, idb: idbFiles };

export const CHOOSE_STORAGE = "ferrisdb.open({ files: 'memory' }), or 'opfs' or 'idb'";

/** The options of the package's `open`, in which the default encoding is 'utf8', and a few more. */
export interface ConsoleOpenOptions
  extends Omit<OpenOptions<Encoding, KeyEncoding, ValueEncoding>, 'files'> {
  /** The name of the database. Default 'console'. */
  readonly name?: string | undefined;
  /** A storage backend, or its kind. Default 'opfs'. */
  readonly files?: FilesSource<string> | keyof typeof BACKENDS | undefined;
  /** Uses a simulated disk, on which `crash` cuts the power. */
  readonly simulate?: { readonly seed?: number } | boolean | undefined;
  /** Prints every engine event. */
  readonly watch?: boolean | undefined;
}

export type OpenArgument = ConsoleOpenOptions | FilesSource<string> | string;

export interface ChosenOptions extends ConsoleOpenOptions {
  readonly files?: FilesSource<string> | undefined;
}

const CONSOLE_OPTIONS: KnownOptions<ConsoleOpenOptions> = {
  name: true,
  simulate: true,
  watch: true,
  ...OPEN_OPTIONS,
};

/** @throws FERRIS_INVALID_ARGUMENT */
export function chooseOptions(argument: OpenArgument | undefined): ChosenOptions {
  if (isSource(argument)) return { files: argument };
  const given = typeof argument === 'string' ? { name: argument } : argument;
  const { files, ...options } = copyOptions('open', given, CONSOLE_OPTIONS);
  const { name = 'console', simulate } = options;
  if (files === undefined || files === null) {
    if (simulate || !/^:?(memory|opfs|idb|indexeddb):?$/i.test(name)) return options;
    throw invalid(`a name does not choose the storage; type ${CHOOSE_STORAGE}`);
  }
  if (simulate) throw invalid('simulate has its own disk; type ferrisdb.open({ simulate: true })');
  if (isSource(files)) {
    if (options.name === undefined || name === files.name) return { ...options, files };
    throw invalid(
      `a backend has its own name; pass it there, as in opfsFiles(${JSON.stringify(name)})`,
    );
  }
  if (Object.hasOwn(BACKENDS, files)) return { ...options, files: BACKENDS[files](name) };
  throw invalid(`files must be a storage backend; type ${CHOOSE_STORAGE}`);
}

function isSource(given: unknown): given is FilesSource<string> {
  return typeof (given as FilesSource | undefined)?.mount === 'function' && !isThenable(given);
}

/** Every call of `ferrisdb` returns a promise, so this awaits a backend that one has created. */
export async function awaitBackend(argument: unknown): Promise<unknown> {
  if (isThenable(argument)) return argument; // reading its `files` would warn of a missing await
  const files = (argument as ConsoleOpenOptions | undefined)?.files;
  return isThenable(files) ? { ...(argument as object), files: await files } : argument;
}
