// Node loads this module into npm, so that the lock stays held for as long as npm runs.

// @ts-check

import { claim } from './lock.mjs';

claim();
