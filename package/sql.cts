// The CommonJS entry point of `ferrisdb/sql`; see node.cts.

import type * as entry from '../engine/sql/index.ts' with { 'resolution-mode': 'import' };

export type * from '../engine/sql/index.ts' with { 'resolution-mode': 'import' };
export type SqlError = entry.SqlError;

const all: typeof entry = require('../engine/sql/index.js');
export const { dumpSql, importCsv, retryConflicts, SqlError, sqlDatabase } = all;
