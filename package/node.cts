// `ferrisdb` for CommonJS: the very module that `import` gives, so that there is one of each class.
// TypeScript wants the names listed.

import type * as door from './node.ts' with { 'resolution-mode': 'import' };

export type * from './node.ts' with { 'resolution-mode': 'import' };
export type FerrisError = door.FerrisError;
export type SimulatedCluster = door.SimulatedCluster;
export type Subspace = door.Subspace;

const all: typeof door = require('./node.js');
export const {
  connect,
  FerrisError,
  idbFiles,
  isFerrisError,
  joinCluster,
  memoryFiles,
  nodeFiles,
  open,
  opfsFiles,
  repair,
  restore,
  SimulatedCluster,
  Subspace,
  tuple,
  withVersionstamp,
} = all;
