// The CommonJS entry point of `ferrisdb`. It loads the same module as `import` does, so that each
// class exists only once. TypeScript requires the exports to be listed.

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
  json,
  memoryFiles,
  nodeFiles,
  open,
  openLazy,
  opfsFiles,
  repair,
  restore,
  SimulatedCluster,
  Subspace,
  tuple,
  withVersionstamp,
} = all;
