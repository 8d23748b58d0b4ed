// The conformance cases that every file system must pass (see engine/env/files.ts).

import { access } from './files-access.ts';
import { large } from './files-large.ts';
import { lasting } from './files-lasting.ts';
import type { ConformanceCase } from './suite.ts';

/** Every case, in order. */
export const filesConformance: readonly ConformanceCase[] = [
  ...access.cases,
  ...lasting.cases,
  ...large.cases,
];
