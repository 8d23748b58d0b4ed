// The site's private entry to the engine. `ferrisdb/engine` is a released API, so export whatever
// else a figure needs from here instead of adding it there.
//
// The SQL layer is imported file by file, so that a figure loads only the parts that it runs.

export { yieldIfDue } from '../../engine/api/scheduling.ts';
export type {
  FigureControl,
  FigureHandle,
  FigureSystem,
  PageFigure,
} from '../../engine/console/figure/page-figure.ts';
export { COMMIT_PATHS } from '../../engine/distributed/records.ts';
export { userKey } from '../../engine/distributed/storage/keys.ts';
export { Directory, type StoredFile } from '../../engine/env/directory.ts';
export * from '../../engine/index.ts';
export { successor } from '../../engine/lsm/key-span.ts';
export { programOf } from '../../engine/sim/database/database-world.ts';
export {
  type LoadResult,
  LoadTest,
  type LoadTestOptions,
  type ServerLoad,
} from '../../engine/sim/database/load-test.ts';
export { type Cost, type Prices, SERVER_PRICES } from '../../engine/sim/processor.ts';
export { type Safeguard, SafeguardSwitch } from '../../engine/sim/safeguards/safeguards.ts';
export { minimize } from '../../engine/sim/shrink.ts';
export { Model as StoreModel } from '../../engine/sim/store-model.ts';
export { findDeadlock } from '../../engine/teaching/locks/deadlock.ts';
export { LockManager } from '../../engine/teaching/locks/lock-manager.ts';
export { observeSystems } from '../../engine/trace/systems.ts';
export { someRead } from '../../engine/txn/read-set.ts';
