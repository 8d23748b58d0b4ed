// The scenarios of the chapters, for Playwright, which cannot run the Vite glob in
// src/site/scenarios.ts.

import { globSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type AnyScenario, scenariosIn } from '../../src/kit/play/scenario.ts';

const CHAPTERS = join(import.meta.dirname, '../../src/chapters');
/** This module imports source files as text, which also requires Vite. */
const NEEDS_VITE = join('memory', 'typescript', 'scenario.ts');

const modules = globSync('**/{,*-}scenario.ts', { cwd: CHAPTERS })
  .filter((path) => path !== NEEDS_VITE)
  .map((path) => import(pathToFileURL(join(CHAPTERS, path)).href));

export const scenarios: readonly AnyScenario[] = (await Promise.all(modules)).flatMap(scenariosIn);
