// The CommonJS entry point of `ferrisdb/level`; see node.cts.

import type * as entry from '../engine/level.ts' with { 'resolution-mode': 'import' };

export type * from '../engine/level.ts' with { 'resolution-mode': 'import' };
export type FerrisLevel<K = string, V = string> = entry.FerrisLevel<K, V>;

const all: typeof entry = require('../engine/level.js');
export const { FerrisLevel } = all;
