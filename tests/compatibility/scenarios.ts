// Every figure's scenario, looked up by its id, which is what a share link names.

import { globSync } from 'node:fs';
import type { AnyScenario } from '../../src/kit/play/scenario.ts';
import type { LiveSetup } from '../../src/labs/live/run/setup.ts';
import { importFrom } from './checkout.ts';

/** The scenarios that the modules of a checkout export. */
export async function scenariosIn(checkout: string): Promise<Map<string, AnyScenario>> {
  const found = new Map<string, AnyScenario>();
  for (const path of globSync('src/{chapters,systems,labs}/**/*.ts', { cwd: checkout }).sort()) {
    // These modules run simulations or need a browser as soon as they are imported.
    if (/worker|svelte|facts|harness|predictions|\bdraw\b/.test(path)) continue;
    const module: Record<string, unknown> = await importFrom(checkout, path).catch(() => ({}));
    for (const value of Object.values(module))
      if (isScenario(value) && !found.has(value.id)) found.set(value.id, value);
  }
  return found;
}

/** The setups of the live cluster, whose links have the same format. */
export async function liveSetupsIn(checkout: string): Promise<LiveSetup[]> {
  const { SANDBOX } = await importFrom(checkout, 'src/labs/live/run/sandbox.ts');
  const { INCIDENTS } = await importFrom(checkout, 'src/labs/live/incidents/incidents.ts');
  return [SANDBOX, ...INCIDENTS.map(({ setup }: { setup: LiveSetup }) => setup)];
}

function isScenario(value: unknown): value is AnyScenario {
  const { id, script, parse } = (value ?? {}) as Partial<AnyScenario>;
  return typeof id === 'string' && Array.isArray(script) && typeof parse === 'function';
}
