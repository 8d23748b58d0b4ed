// Reports the disks, stores and clusters that a piece of code creates. The browser console uses it
// to find the database of any figure, wherever the figure keeps it.
//
//     observeSystems((kind, system) => found.push(system), () => run(scenario, history));

/** `store files` is announced before a store's recovery begins, and `store` when it has ended. */
export type SystemKind = 'disk' | 'store files' | 'store' | 'hash table' | 'cluster';

type Observer = (kind: SystemKind, system: object) => void;

let observer: Observer | undefined;

/** Reports a new system. It has no effect outside `observeSystems`. */
export function announce(kind: SystemKind, system: object): void {
  observer?.(kind, system);
}

/** Calls `work`, and passes each system that it creates to `listener`. */
export function observeSystems(listener: Observer, work: () => void): void {
  const outer = observer;
  observer = listener;
  try {
    work();
  } finally {
    observer = outer;
  }
}
