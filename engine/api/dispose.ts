// The key of the method that `await using` calls.

/** Safari before 27.3 lacks the symbol, and code that a bundler has compiled then uses this one. */
export const ASYNC_DISPOSE: typeof Symbol.asyncDispose =
  Symbol.asyncDispose ?? /* @__PURE__ */ (Symbol.for('Symbol.asyncDispose') as never);
