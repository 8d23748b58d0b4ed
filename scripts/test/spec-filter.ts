// A Playwright reporter that excludes the tests that are outside the run's tiers, slices or chapter.

import { crc32 } from 'node:zlib';
import type { Reporter, Suite, TestCase, TestRun } from '@playwright/test/reporter';
import { limitOf, SLICES } from './slices.ts';
import type { Run } from './stages.ts';
import { includes, tierOf } from './tiers.ts';

export default class SpecFilter implements Reporter {
  readonly #run: Run;
  /** The number of tests seen so far, for each file and tier. */
  readonly #counts = new Map<string, number>();

  constructor(run: Run) {
    this.#run = run;
  }

  async preprocess({ suite, testRun }: { suite: Suite; testRun: TestRun }): Promise<void> {
    for (const test of suite.allTests()) if (!this.#isIncluded(test)) testRun.exclude(test);
  }

  #isIncluded(test: TestCase): boolean {
    const [, project, file, ...titles] = test.titlePath();
    const path = `tests/${file}`.replaceAll('\\', '/');
    if (project === 'root') return true; // in one slice as a whole, because it needs its own build
    const isRepeatWithMouse = project === 'desktop' && test.tags.includes('@phone');
    const tier = isRepeatWithMouse ? 'long' : tierOf(path, test.tags);
    const slice = this.#nextSlice(`${path} ${tier}`);
    const { shared, title = '' } = this.#run;
    if (shared.includes(path) && !new RegExp(title).test(titles.join(' '))) return false;
    return includes(limitOf(this.#run, path, slice), tier);
  }

  /** Deals a group's tests to the slices in turn, independently of the other files in the run. */
  #nextSlice(group: string): number {
    const count = this.#counts.get(group) ?? 0;
    this.#counts.set(group, count + 1);
    return ((crc32(group) + count) % SLICES) + 1;
  }
}
