// Makes Playwright's `--shard` deal the tests to the shards in turn. By default a shard is a run of
// adjacent tests, so one shard would get all the slow tests of a file.

import type { Reporter } from '@playwright/test/reporter';

export default class SpecShards implements Reporter {
  preprocess: NonNullable<Reporter['preprocess']> = async ({ config, suite, testRun }) => {
    if (!config.shard) return;
    testRun.skipSharding();
    for (const [number, test] of suite.allTests().entries()) {
      // The project `root` needs a second build, which only the first shard makes.
      const shard = test.parent.project()?.name === 'root' ? 1 : (number % config.shard.total) + 1;
      if (shard !== config.shard.current) testRun.exclude(test);
    }
  };

  printsToStdio(): boolean {
    return false;
  }
}
