// `wrapFiles`, which puts an application's code between the engine and any storage backend.

import { FerrisError } from '../base/errors.ts';
import { override } from '../base/override.ts';
import type { File, Files, FilesSource, FileWrapper } from './files.ts';
import { layersOf, withLayers } from './layers.ts';

const METHODS = ['append', 'read', 'sync', 'close'];

/**
 * Returns a storage backend that calls `wrapper` for every file that is created or opened, and
 * forwards everything that the wrapper does not override to `source`. It also wraps a fallback. On
 * OPFS, it requires your own worker.
 * @throws FERRIS_INVALID_ARGUMENT
 * @example
 * const files = wrapFiles(memoryFiles(), (file) => ({
 *   sync() {
 *     console.log('sync', file.name);
 *     file.sync();
 *   },
 * }));
 */
export function wrapFiles<Kind extends string>(
  source: FilesSource<Kind>,
  wrapper: FileWrapper,
): FilesSource<Kind> {
  if (typeof source?.mount !== 'function' || typeof wrapper !== 'function')
    throw invalid('takes a backend and a function, as in wrapFiles(memoryFiles(), (file) => ({}))');
  const layers = layersOf(source);
  const wrapped: FilesSource<Kind> = {
    kind: source.kind,
    name: source.name,
    async mount() {
      const volume = await source.mount();
      return override(volume, { files: wrapDirectory(volume.files, wrapper) });
    },
    destroy(options) {
      const outer = options?.wrap ?? ((files: Files) => files);
      const wrap = (files: Files) => outer(wrapDirectory(files, wrapper));
      // It is not enumerable, because a custom backend may post its options to a worker.
      return source.destroy(Object.defineProperty({ ...options }, 'wrap', { value: wrap }));
    },
  };
  return withLayers(wrapped, { ...layers, wrappers: [...layers.wrappers, wrapper] });
}

export function wrapDirectory(files: Files, wrapper: FileWrapper): Files {
  return override(files, {
    create: (name) => new WrappedFile(files.create(name), wrapper),
    open: (name) => new WrappedFile(files.open(name), wrapper),
    underlying: files.underlying ?? files,
  });
}

class WrappedFile implements File {
  readonly name: string;
  readonly #inner: File;
  readonly #own: ReturnType<FileWrapper>;

  constructor(inner: File, wrapper: FileWrapper) {
    this.name = inner.name;
    this.#inner = inner;
    this.#own = checkOverrides(wrapper(inner));
  }

  get size(): number {
    return this.#own.size ?? this.#inner.size;
  }

  get durableBytes(): number {
    return this.#own.durableBytes ?? this.#inner.durableBytes;
  }

  append(bytes: Uint8Array, lazily?: boolean): void {
    throwIfPromise(this.#target('append').append(bytes, lazily));
  }

  read(offset: number, into: Uint8Array): number {
    // A wrapper that skips a header could make this offset valid, so the backend rejects it.
    if (offset < 0) return this.#inner.read(offset, into);
    const count = this.#target('read').read(offset, into);
    if (typeof count === 'number') return count;
    throw invalid('needs a read that synchronously returns the number of bytes that it has read');
  }

  sync(growing?: boolean): void {
    // A wrapper that decodes bytes would turn preallocated zeros into a torn tail (rule 9).
    throwIfPromise(this.#target('sync').sync(growing && this.#own.read === undefined));
  }

  close(): void {
    this.#target('close').close();
  }

  #target(method: 'append' | 'read' | 'sync' | 'close'): File {
    return this.#own[method] === undefined ? this.#inner : (this.#own as File);
  }
}

/** Rejects the mistakes that would bypass the wrapper, such as `write` instead of `append`. */
function checkOverrides<T extends object>(own: T): T {
  throwIfPromise(own);
  if (typeof own !== 'object' || own === null)
    throw invalid('needs a function that returns an object; return {} to leave a file unchanged');
  for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(own)))
    if (typeof value === 'function' && !METHODS.includes(name))
      throw invalid(`cannot override "${name}"; the methods of a file are ${METHODS.join(', ')}`);
  return own;
}

function throwIfPromise(result: unknown): void {
  if (result instanceof Promise)
    throw invalid('needs synchronous functions, because the engine never awaits a file');
}

function invalid(problem: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', `wrapFiles ${problem}`);
}
