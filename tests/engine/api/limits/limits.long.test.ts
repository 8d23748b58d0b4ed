// Tests the documented limits that take megabytes to reach.

import { test } from 'vitest';
import { expectEnforced, isLarge, LIMITS } from './limits.ts';

for (const limit of LIMITS.filter(isLarge)) test(limit.title, () => expectEnforced(limit));
