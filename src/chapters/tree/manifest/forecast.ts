// Finds out which tables a restart would use, by opening a store on a copy of the durable files.

import { type EngineEvent, FaultyFiles, Store } from '../../../kit/engine.ts';
import type { DiskCopy } from '../../../systems/store/durable-copies.ts';

export function tablesAfterRestart(copy: DiskCopy): readonly number[] {
  let tables: readonly number[] = [];
  const trace = (event: EngineEvent) => {
    if (event.type === 'manifest.load') tables = event.tables;
  };
  Store.open({ files: new FaultyFiles({}, copy), seed: 1, trace });
  return tables;
}
