// Captures the engine's warnings for the duration of a test.

import { onTestFinished, vi } from 'vitest';
import { forgetWarnings } from '../../engine/api/arguments.ts';

/** Returns an array that receives each warning, even one that an earlier test has caused. */
export function captureWarnings(): string[] {
  const warnings: string[] = [];
  forgetWarnings();
  const spy = vi.spyOn(console, 'warn').mockImplementation((text) => warnings.push(text));
  onTestFinished(() => spy.mockRestore());
  return warnings;
}
