// Sample sizes for the tiers of tests (docs/testing.md).

const isLong = process.env['TEST_TIER'] === 'long';

/**
 * Returns the number of seeds, runs or crash points, which is larger in the long tier. If `variable`
 * names an environment variable that is set, its value overrides both counts.
 */
export function sampleSize(defaultCount: number, longCount: number, variable?: string): number {
  const override = variable && process.env[variable];
  if (!override) return isLong ? longCount : defaultCount;
  if (!(Number(override) > 0))
    throw new Error(`${variable} must be a positive number, not ${JSON.stringify(override)}`);
  return Number(override);
}

/**
 * Pairs each case of a large table with the options of its test. One case in `stride` runs in
 * `npm test`, and the others run in the extended tier.
 */
export function oneIn<T>(stride: number, cases: readonly T[]): [T, { tags: string[] }][] {
  return cases.map((item, index) => [item, { tags: index % stride === 0 ? [] : ['extended'] }]);
}
