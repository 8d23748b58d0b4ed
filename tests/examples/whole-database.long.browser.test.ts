import { test } from 'vitest';
import { opfsFiles } from '../../engine/index.ts';
import { startInBrowser } from '../../examples/three-workers/browser.ts';
import { checkWholeDatabase } from './whole-database.ts';

test('seven workers of a page run the whole database on private files', async () => {
  const place = (id: number) => `whole-database-${id}`;
  for (const id of [1, 2, 3, 11, 12, 13, 14]) await opfsFiles(place(id)).destroy();
  await checkWholeDatabase(startInBrowser, place);
});
