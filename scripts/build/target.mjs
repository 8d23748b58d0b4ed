// The oldest browsers that the site and the library support. Vite transpiles syntax and prefixes
// CSS for them, but adds no polyfills; tests/conventions/browsers.check.ts finds newer APIs.

export const target = ['safari18.4', 'ios18.4', 'chrome140', 'firefox134'];

/** Engine modules have no side effects, so a bundle includes only those that it uses. */
export const treeshake = {
  moduleSideEffects: [{ test: /[\\/]engine([\\/]|\.ts$)/, sideEffects: false }],
};

/** A warning fails the tests, so no bundle may warn merely because the machine is slow or busy. */
export const checks = { bundlerTimings: false };
