// The CommonJS entry point of `ferrisdb/engine`; see node.cts. It has too many exports to list, so
// projects that compile with `module: node16`, which cannot `require` an ES module, need
// `skipLibCheck`.

import engine = require('../engine/node.ts');

export = engine;
