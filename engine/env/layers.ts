// Records which parts of a storage backend are an application's code. `open` sometimes mounts
// something other than the backend that it was given: OPFS in a worker, or a fallback. It must then
// apply that code itself, or report that it cannot (docs/decisions/0078).
//
// The record is a property of the `mount` function. A copy such as `{ ...source }` therefore keeps
// it, and a copy with another `mount` does not.

import type { FileWrapper, Mountable } from './files.ts';

export interface Layers {
  /** The `mount` beneath the wrappers, unless it is that of a built-in backend. */
  readonly customMount?: Mountable['mount'];
  /** The functions that were passed to `wrapFiles`, innermost first. */
  readonly wrappers: readonly FileWrapper[];
  /** Whether the `mount` forbids writes, which also applies if `open` does not call it. */
  readonly isReadOnly?: boolean;
}

/** A page can have several copies of the package, which share this symbol. */
const LAYERS = Symbol.for('ferrisdb.layers');

export function layersOf({ mount }: Mountable): Layers {
  return (mount && Reflect.get(mount, LAYERS)) ?? { customMount: mount, wrappers: [] };
}

export function withLayers<S extends Mountable>(source: S, layers: Layers): S {
  Reflect.set(source.mount, LAYERS, layers);
  return source;
}

/** Marks a backend as one that has no code of the application. */
export function builtIn<S extends Mountable>(source: S, isReadOnly = false): S {
  return withLayers(source, { wrappers: [], isReadOnly });
}
