// Interprets the argument of the console's `open`, which selects the storage in one of these ways:
//
//     open('pets')    open({ files: 'memory' })    open({ files: idbFiles('pets') })    open(source)

import { isThenable, type KnownOptions, optionsOf } from '../api/arguments.ts';
import type { Encoding, KeyEncoding, ValueEncoding } from '../api/encoding.ts';
import { OPEN_OPTIONS, type OpenOptions } from '../api/open-options.ts';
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
  const entries = Object.entries(optionsOf('open', given, CONSOLE_OPTIONS));
  const known = entries.filter(([option]) => option in CONSOLE_OPTIONS);
  const { files, ...options }: ConsoleOpenOptions = Object.fromEntries(known);
  const { name = 'console', simulate } = options;
  if (files === undefined || files === null) {
    if (known.length < entries.length || /^:?(memory|opfs|idb|indexeddb):?$/i.test(name))
      console.warn(`This does not choose the storage. For that, type ${CHOOSE_STORAGE}.`);
    return options;
  }
  if (simulate) {
    console.warn('simulate has its own disk, so files has no effect.');
    return options;
  }
  if (isSource(files)) {
    if (options.name !== undefined && name !== files.name)
      console.warn(
        `The backend has its own name, so name has no effect. Pass the name to the backend, as in opfsFiles(${JSON.stringify(name)}).`,
      );
    return { ...options, files };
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
