// Deprecated aliases of renamed exports, kept so that existing programs continue to compile.

import { LookupResult } from './lsm/entry.ts';

/** @deprecated Renamed to `LookupResult`. */
export const Found = LookupResult;
/** @deprecated Renamed to `LookupResult`. */
export type Found = LookupResult;
