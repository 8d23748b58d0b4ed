// Fails a test of the book that `npm test -- PART/PAGE` would not run for any page.

import { beforeEach } from 'vitest';
import { lacksPage, NAME_THE_PAGE } from '../../scripts/test/chapters.ts';

beforeEach(({ task }) => {
  if (lacksPage(task.file.name, task.fullTestName)) throw new Error(NAME_THE_PAGE);
});
