// node test.js        runs the workshop's tests for the step that you downloaded
// node test.js 4      runs the tests for step 4

import { judge } from './judge.js';
import project from './package.json' with { type: 'json' };

const step = Number(process.argv[2] ?? project.step);
process.exitCode = (await judge(import.meta.dirname, step)) ? 0 : 1;
