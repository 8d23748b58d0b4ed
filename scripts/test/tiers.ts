// The three tiers of tests (docs/testing.md). A run of one tier includes the tiers before it.

export const TIERS = ['default', 'extended', 'long'] as const;
export type Tier = (typeof TIERS)[number];

/** Returns the tier that a file's name declares. */
export function tierOf(path: string): Tier {
  return TIERS.find((tier) => path.includes(`.${tier}.`)) ?? 'default';
}

/** Returns the tiers that a run omits. Without TEST_TIER, Vitest and Playwright omit none. */
export function tiersAfter(name = process.env['TEST_TIER'] ?? 'long'): Tier[] {
  const index = TIERS.indexOf(name as Tier);
  if (index < 0) throw new Error(`There is no tier "${name}". Use ${TIERS.join(', ')}.`);
  return TIERS.slice(index + 1);
}
