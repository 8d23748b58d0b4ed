// Repeats the measurements of `recordedLong`. This file belongs to no shard, so `.ci/run` skips it.

import { test } from 'vitest';
import { longFiles } from '../../../src/kit/recorded.ts';
import { calls, expectCurrent } from './recorded-calls.ts';

for (const [page, file] of calls.filter(([, file]) => longFiles.has(file)))
  test(`${page}: ${file} is current`, () => expectCurrent(file));
