// The CommonJS entry point of `ferrisdb/level`; see node.cts.

import type * as door from '../engine/level.ts' with { 'resolution-mode': 'import' };

export type * from '../engine/level.ts' with { 'resolution-mode': 'import' };
export type FerrisLevel<K = string, V = string> = door.FerrisLevel<K, V>;

const all: typeof door = require('../engine/level.js');
export const { FerrisLevel } = all;
