// node test.js        runs the workshop's tests on store.ts
// node test.js 4      runs the tests for step 4

import { judge } from './judge.js';
import project from './package.json' with { type: 'json' };

const step = Number(process.argv[2] ?? project.step);
process.exitCode = (await judge('store.ts', step)) ? 0 : 1;
