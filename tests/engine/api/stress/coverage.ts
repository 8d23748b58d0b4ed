// Counts the public methods that the runs call, the kinds of background work that they cause, and
// where their conflicts are found.

import { Database } from '../../../../engine/api/database.ts';
import { Housekeeper } from '../../../../engine/lsm/compaction/housekeeper.ts';
import { CompactionQueue } from '../../../../engine/lsm/compaction/queue.ts';
import { Reclaimer } from '../../../../engine/lsm/compaction/reclaimer.ts';
import { Flusher } from '../../../../engine/lsm/flusher.ts';
import { Manifest } from '../../../../engine/lsm/manifest/manifest.ts';
import { Changes } from '../../../../engine/lsm/snapshots.ts';

export const counts: Record<string, number> = {};

export function count(name: string): void {
  counts[name] = (counts[name] ?? 0) + 1;
}

/** Replaces a method with `wrapper`, which receives the original and the arguments. */
// biome-ignore lint/suspicious/noExplicitAny: the methods have different signatures
function wrap(prototype: any, name: PropertyKey, wrapper: (...args: any[]) => unknown): void {
  const method = prototype[name];
  prototype[name] = function (...args: unknown[]) {
    return wrapper(method.bind(this), ...args);
  };
}

for (const name of Reflect.ownKeys(Database.prototype)) {
  if (name === 'constructor' || !Object.getOwnPropertyDescriptor(Database.prototype, name)!.value)
    continue;
  wrap(Database.prototype, name, (method, ...args) => {
    count(String(name));
    return method(...args);
  });
}

/** A 'call' is either `compact` or a scan over dead keys. */
let actor = 'call';
for (const { name, prototype } of [Housekeeper, Reclaimer])
  wrap(prototype, 'step', (step, ...args) => {
    actor = name;
    try {
      return step(...args);
    } finally {
      actor = 'call';
    }
  });

wrap(Flusher.prototype, 'startFlush', (startFlush) => {
  count(`${actor}: flush`);
  startFlush();
});

wrap(CompactionQueue.prototype, 'add', (add, choose) => {
  const requester = actor;
  const counted = (levels: unknown) => {
    const choice = choose(levels);
    if (choice) count(`${requester}: ${choice.lookups ? 'to rewrite one table' : choice.reason}`);
    return choice;
  };
  return add(counted);
});

wrap(Manifest.prototype, 'apply', (apply, change) => {
  if (change.startsManifest) count(`${actor}: new manifest`);
  if (change.added?.length > 1 && !change.removed && change.logNumber === undefined)
    count('import of several tables');
  apply(change);
});

let lastVisited: unknown;
wrap(Changes.prototype, 'visit', (visit, run) => {
  lastVisited = run;
  return visit(run);
});

wrap(Changes.prototype, 'ofKey', (ofKey, runs, ...args) => {
  const isChanged = ofKey(runs, ...args);
  if (isChanged && lastVisited !== runs.memtable)
    count(`key conflict: ${lastVisited === runs.frozen ? 'frozen' : 'flushed'}`);
  return isChanged;
});

wrap(Changes.prototype, 'ofSpan', (ofSpan, runs, ...args) => {
  const key = ofSpan(runs, ...args);
  const isIn = (frozen: unknown) =>
    ofSpan({ memtable: runs.memtable, frozen, tables: [] }, ...args);
  if (key && !isIn(undefined)) count(`range conflict: ${isIn(runs.frozen) ? 'frozen' : 'flushed'}`);
  return key;
});
