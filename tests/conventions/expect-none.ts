import { expect } from 'vitest';

/** Fails with the list of problems, and with what to do about them. */
export function expectNone(problems: readonly string[], advice: string): void {
  expect(problems, `${advice}\n  ${problems.join('\n  ')}\n`).toHaveLength(0);
}
