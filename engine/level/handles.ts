// Prepares the objects that abstract-level creates. Each one copies the bytes that it keeps, and has
// a type tag, which keeps Vue from wrapping it in a proxy (api/handle.ts). The classes of
// abstract-level have private fields, so they cannot work behind one.

import {
  AbstractChainedBatch,
  AbstractIterator,
  AbstractKeyIterator,
  AbstractSnapshot,
  AbstractValueIterator,
} from 'abstract-level';
import { copyDeferredArguments, copyResourceArguments } from './kept-arguments.ts';

/** The members of a database or sublevel through which all of its other objects pass. */
interface Owner {
  readonly status: string;
  readonly hooks: Record<'prewrite' | 'postopen', { add(hook: never): void }>;
  sublevel(...parameters: never[]): Owner;
  attachResource(resource: never): void;
}

const RESOURCES = [
  AbstractIterator,
  AbstractKeyIterator,
  AbstractValueIterator,
  AbstractChainedBatch,
  AbstractSnapshot,
];

/**
 * Prepares `db`, and the sublevels, iterators, batches and snapshots that it creates later.
 * @param onHook called when `db` or a sublevel gets a hook that receives options
 */
export function prepareHandles(db: Owner, onHook: () => void): Owner {
  tag(db);
  copyDeferredArguments(db, db);
  for (const hooks of [db.hooks.prewrite, db.hooks.postopen]) {
    const add = hooks.add.bind(hooks);
    hooks.add = (hook) => {
      onHook();
      add(hook);
    };
  }
  const sublevel = db.sublevel.bind(db);
  db.sublevel = (...parameters) => prepareHandles(sublevel(...parameters), onHook);
  const attach = db.attachResource.bind(db);
  db.attachResource = (resource) => {
    if (RESOURCES.some((type) => (resource as object) instanceof type)) {
      tag(resource);
      copyResourceArguments(resource, db);
    }
    attach(resource);
  };
  return db;
}

function tag(handle: object): void {
  const value = handle.constructor.name;
  Object.defineProperty(handle, Symbol.toStringTag, { value, configurable: true });
}
