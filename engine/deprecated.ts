// Deprecated aliases of renamed exports, kept so that existing programs continue to compile.

import type { Replica } from './distributed/coordinator/range-map.ts';
import type { StoredReplica } from './distributed/storage/range-replicas.ts';
import { LookupResult } from './lsm/entry.ts';
import { DatabaseOracle } from './sim/database/database-oracle.ts';
import { followPlan } from './sim/swarm.ts';

/** @deprecated Renamed to `LookupResult`. */
export const Found = LookupResult;
/** @deprecated Renamed to `LookupResult`. */
export type Found = LookupResult;

/** @deprecated Renamed to `DatabaseOracle`. */
export const DatabaseTruth = DatabaseOracle;
/** @deprecated Renamed to `DatabaseOracle`. */
export type DatabaseTruth = DatabaseOracle;

/** @deprecated Renamed to `Replica`. */
export type Copy = Replica;
/** @deprecated Renamed to `StoredReplica`. */
export type StoredCopy = StoredReplica;

/** @deprecated Renamed to `followPlan`. */
export const play = followPlan;
