// Type tags for Level's objects, which keep Vue from wrapping them in a proxy (api/handle.ts).
// The classes of abstract-level have private fields, so they cannot work behind one.

import {
  AbstractChainedBatch,
  AbstractIterator,
  AbstractKeyIterator,
  AbstractSnapshot,
  AbstractValueIterator,
} from 'abstract-level';

/** The members of a database or sublevel through which all of its other objects pass. */
interface Owner {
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

/** Tags `db`, and the sublevels, iterators, batches and snapshots that it creates later. */
export function tagHandles(db: Owner): Owner {
  tag(db);
  const sublevel = db.sublevel.bind(db);
  db.sublevel = (...parameters) => tagHandles(sublevel(...parameters));
  const attach = db.attachResource.bind(db);
  db.attachResource = (resource) => {
    if (RESOURCES.some((type) => (resource as object) instanceof type)) tag(resource);
    attach(resource);
  };
  return db;
}

function tag(handle: object): void {
  const value = handle.constructor.name;
  Object.defineProperty(handle, Symbol.toStringTag, { value, configurable: true });
}
