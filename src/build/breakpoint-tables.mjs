// Loads all tables of breakpoints (src/kit/play/breakpoint.ts) for build-code.mjs, and numbers them.

import { dirname, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { VALUES_MAX } from '../kit/play/breakpoint.ts';
import { findFiles } from './find-files.mjs';
import { COMMON_TABLES, OWN_TABLES } from './instrumented-files.mjs';

/** @type {import('../kit/play/breakpoint.ts').CompiledBreakpoint[]} */
export const breakpoints = [];

const common = {};
for (const file of findFiles(COMMON_TABLES)) Object.assign(common, await loadTable(file));

const ownTables = new Map();
for (const file of findFiles(OWN_TABLES))
  ownTables.set(dirname(resolve(file)), await loadTable(file));

/** Returns the breakpoints for the scenarios of a file, and the first of its directory's own. */
export function tableFor(scenarioFile) {
  const own = ownTables.get(dirname(resolve(scenarioFile))) ?? {};
  const opening = Object.values(own).find(Array.isArray)?.[0];
  return { breakpoints: { ...common, ...own }, opening };
}

async function loadTable(file) {
  const entries = Object.entries((await import(pathToFileURL(file).href)).default);
  return Object.fromEntries(
    entries.map(([name, entry]) => [
      name,
      typeof entry === 'string' ? entry : [entry].flat().map(add),
    ]),
  );
}

/** @param {import('../kit/play/breakpoint.ts').Breakpoint} breakpoint */
function add(breakpoint) {
  if (breakpoint.values.length > VALUES_MAX)
    throw new Error(`a breakpoint in ${breakpoint.symbol} has more than ${VALUES_MAX} values`);
  const values = breakpoint.values.map((one) =>
    typeof one === 'string' ? { expression: one } : one,
  );
  breakpoints.push({ ...breakpoint, values, id: breakpoints.length });
  return breakpoints.at(-1);
}
