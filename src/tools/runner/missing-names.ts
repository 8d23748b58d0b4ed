// Advice for globals that readers know from Node.js or web pages, but that a worker does not have.

const NO_MODULES = 'Modules cannot be loaded here, so your code must declare everything it uses.';
const NO_COMMONJS = 'To export a function, write `export function`.';
const NO_DISK = 'Keep data only through the object that your function receives.';
const NO_NODE = 'Your code does not run in Node.js. For output, use console.log.';
const NO_PAGE = 'Your code has no access to the page. For output, use console.log.';

const ADVICE = new Map([
  [
    'Buffer',
    'Use Uint8Array for bytes, TextEncoder and TextDecoder for text, and DataView for numbers.',
  ],
  ['require', NO_MODULES],
  ['module', NO_COMMONJS],
  ['exports', NO_COMMONJS],
  ['process', `${NO_NODE} For the time, use performance.now().`],
  ['assert', 'Write `if (!condition) throw new Error(...)` instead.'],
  ['setImmediate', 'Call the function directly, or set a timer.'],
  ['fs', NO_DISK],
  ['__dirname', NO_DISK],
  ['localStorage', NO_DISK],
  ['sessionStorage', NO_DISK],
  ['document', NO_PAGE],
  ['alert', NO_PAGE],
]);

/** Returns the alternative to the missing global that an error names, if there is one. */
export function adviceFor(thrown: unknown): string | undefined {
  if (!(thrown instanceof ReferenceError)) return undefined;
  // Safari uses the second wording.
  const found = /^(\w+) is not defined|^Can't find variable: (\w+)/.exec(thrown.message);
  return ADVICE.get(found?.[1] ?? found?.[2] ?? '');
}
