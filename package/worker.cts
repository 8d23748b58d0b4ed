// The CommonJS entry point of `ferrisdb/worker`, for bundlers.

require('../engine/api/worker.js');

export {};
