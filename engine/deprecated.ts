// Deprecated aliases of renamed exports, kept so that existing programs continue to compile.

import { LookupResult } from './lsm/entry.ts';
import { DatabaseOracle } from './sim/database/database-oracle.ts';

/** @deprecated Renamed to `LookupResult`. */
export const Found = LookupResult;
/** @deprecated Renamed to `LookupResult`. */
export type Found = LookupResult;

/** @deprecated Renamed to `DatabaseOracle`. */
export const DatabaseTruth = DatabaseOracle;
/** @deprecated Renamed to `DatabaseOracle`. */
export type DatabaseTruth = DatabaseOracle;
