// The CommonJS entry point of `ferrisdb/sql/load`; see node.cts.

import type * as entry from '../engine/sql/transfer/load/index.ts' with {
  'resolution-mode': 'import',
};

export type * from '../engine/sql/transfer/load/index.ts' with { 'resolution-mode': 'import' };

const all: typeof entry = require('../engine/sql/transfer/load/index.js');
export const { loadSqlite } = all;
