// The three tiers of tests (docs/testing.md). A run of one tier includes the tiers before it.

export const TIERS = ['default', 'extended', 'long'] as const;
export type Tier = (typeof TIERS)[number];

/** Returns the tier of a test: the last one that its file name or one of its tags names. */
export function tierOf(path: string, tags: readonly string[] = []): Tier {
  const isNamed = (tier: Tier): boolean => path.includes(`.${tier}.`) || tags.includes(`@${tier}`);
  return TIERS.findLast(isNamed) ?? 'default';
}

/** Reports whether a run up to `limit` includes `tier`. Without a limit, nothing runs. */
export function includes(limit: Tier | undefined, tier: Tier): boolean {
  return limit !== undefined && TIERS.indexOf(tier) <= TIERS.indexOf(limit);
}
