// Sample sizes for the two test suites: `npm test` and `npm run test:extended`.

/** True under `npm run test:extended`, which sets TEST_SUITE=extended. */
export const isExtended = process.env['TEST_SUITE'] === 'extended';

/**
 * Returns the number of seeds, runs or crash points for the current suite. The extended suite
 * reruns every test file that imports this module. If `variable` names an environment variable
 * that is set, its value overrides both counts.
 */
export function sampleSize(defaultCount: number, extendedCount: number, variable?: string): number {
  const override = variable && process.env[variable];
  if (!override) return isExtended ? extendedCount : defaultCount;
  if (!(Number(override) > 0))
    throw new Error(`${variable} must be a positive number, not ${JSON.stringify(override)}`);
  return Number(override);
}
