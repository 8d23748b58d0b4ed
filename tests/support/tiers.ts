// Sample sizes for the two test suites: `npm test` and `npm run test:extended`.

const isLong = process.env['TEST_SUITE'] === 'long';

/**
 * Returns the number of seeds, runs or crash points for the current suite. The long stage of
 * the extended suite reruns every test file that calls this function. If `variable` names an
 * environment variable that is set, its value overrides both counts.
 */
export function sampleSize(defaultCount: number, extendedCount: number, variable?: string): number {
  const override = variable && process.env[variable];
  if (!override) return isLong ? extendedCount : defaultCount;
  if (!(Number(override) > 0))
    throw new Error(`${variable} must be a positive number, not ${JSON.stringify(override)}`);
  return Number(override);
}

/**
 * Pairs each case of a large table with the options of its test. One case in `stride` runs in
 * `npm test`, and the others run in the extended suite.
 */
export function oneIn<T>(stride: number, cases: readonly T[]): [T, { tags: string[] }][] {
  return cases.map((item, index) => [item, { tags: index % stride === 0 ? [] : ['extended'] }]);
}
