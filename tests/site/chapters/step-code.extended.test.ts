// Tests that every step of every figure with a Code button names code that ran, or says why none
// did. With SHOW_CODE=1, it prints each kind of caption with its deciding line and values.

import { existsSync, readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { joinMethods, joinSums } from '../../../src/chapters/sql/joins/methods-scenario.ts';
import { memory } from '../../../src/chapters/sql/queries/scenario.ts';
import { type AnyScenario, scenariosIn } from '../../../src/kit/play/scenario.ts';
import { scenarios as challenges } from '../../../src/labs/challenges/all-scenarios.ts';
import { transactionLab } from '../../../src/labs/transactions/scenario.ts';
import { clusterOfSize } from '../../../src/labs/world/scenario.ts';
import { allChapters } from '../../../src/site/contents.ts';
import { storageLab } from '../../../src/systems/store/lsm/scenario.ts';
import { pageOf, quotationsIn } from '../pages/listings.ts';
import { checkStepCode } from './step-code.ts';

/** The ID of the opening scenario, where its component can also show others. */
const SCENARIO_IDS: Record<string, string> = {
  'transactions/races': 'race-lost-update',
  'distribution/replica-lag': 'replica-lag',
};

/** Returns the path of the page's first interactive component. */
function openingComponent(slug: string): string {
  const page = pageOf(slug);
  const name = /^<(\w+)[^>]*\sclient:/m.exec(page)![1];
  return resolve('src', new RegExp(`^import ${name} from '#src/(.+)'`, 'm').exec(page)![1]!);
}

/** Reports whether the component, or one beside it that it imports, passes `hasCode={false}`. */
function omitsCode(component: string): boolean {
  const source = readFileSync(component, 'utf8');
  const parts = [...source.matchAll(/from '(\.\/.+\.svelte)'/g)];
  return (
    source.includes('hasCode={false}') ||
    parts.some(([, path]) => omitsCode(resolve(dirname(component), path!)))
  );
}

async function openingScenario(slug: string): Promise<AnyScenario> {
  const component = openingComponent(slug);
  const imports = readFileSync(component, 'utf8').matchAll(
    /import {([^}]+)} from '(.*scenario\.ts)'/g,
  );
  const found: AnyScenario[] = [];
  for (const [, names = '', path = ''] of imports) {
    const module = await import(/* @vite-ignore */ resolve(dirname(component), path));
    found.push(...scenariosIn(names.split(',').map((one) => module[one.trim()])));
  }
  const matching = found.filter(({ id }) => id === (SCENARIO_IDS[slug] ?? id));
  expect(matching.map(({ id }) => id)).toHaveLength(1);
  return matching[0]!;
}

for (const { slug } of allChapters.filter((one) => !omitsCode(openingComponent(one.slug))))
  test(`${slug}: each step names its code, and one shows the editable listing`, async () => {
    const shown = await checkStepCode(slug, await openingScenario(slug));
    expect(shown).not.toEqual([]);
    const trial = resolve('src/chapters', slug, 'trial.ts');
    const module = existsSync(trial) ? await import(/* @vite-ignore */ trial) : {};
    const symbol = module.trial?.editable.symbol;
    if (symbol === undefined) return;
    expect(shown).toContain(symbol);
    expect(quotationsIn(slug).map((one) => one.symbol)).toContain(symbol);
  });

for (const [slug, scenario] of [
  ['sql/queries', memory],
  ['sql/joins', joinMethods],
  ['sql/joins', joinSums],
] as const)
  test(`${slug}: each step of ${scenario.id} names its code`, async () => {
    expect(await checkStepCode(slug, scenario)).not.toEqual([]);
  });

test('lab/storage: each step names its code', async () => {
  expect(await checkStepCode('lab/storage', storageLab)).not.toEqual([]);
});

test('lab/transactions: each step names its code', async () => {
  expect(await checkStepCode('lab/transactions', transactionLab)).toContain(
    'CoordinatorState.#findAbort',
  );
});

test('lab/world: each step names its code', async () => {
  expect(await checkStepCode('lab/world', clusterOfSize(5))).toContain('decideVote');
});

for (const scenario of challenges)
  test(`challenges/${scenario.id.replace('break-', '')}: each step names its code`, async () => {
    expect(await checkStepCode('lab/challenges', scenario)).not.toEqual([]);
  });
