// The scenarios of the chapters, for Playwright, which cannot run the Vite glob in
// src/site/scenarios.ts.

import { globSync } from 'node:fs';
import { join, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { scenariosIn } from '../../../src/kit/play/scenario.ts';
import { transactionLab } from '../../../src/labs/transactions/scenario.ts';
import type { PageScenario } from '../../../src/site/scenarios.ts';
import { storageLab } from '../../../src/systems/store/lsm/scenario.ts';

const CHAPTERS = join(import.meta.dirname, '../../../src/chapters');

const modules = globSync('**/{,*-}scenario.ts', { cwd: CHAPTERS }).map(async (path) => {
  const page = path.split(sep).slice(0, 2).join('/');
  const module = await import(pathToFileURL(join(CHAPTERS, path)).href);
  return scenariosIn(module).map((scenario) => ({ page, scenario }));
});

export const scenarios: readonly PageScenario[] = [
  ...(await Promise.all(modules)).flat(),
  { page: 'lab/storage', scenario: storageLab },
  { page: 'lab/transactions', scenario: transactionLab },
];
