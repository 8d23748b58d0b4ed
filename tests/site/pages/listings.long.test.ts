// Tests that the opening figure of each chapter runs the function in the chapter's first listing.

import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { restartAt } from '../../../src/chapters/durability/recovery/outcome.ts';
import { HONEST_DISK } from '../../../src/chapters/durability/recovery/world.ts';
import { type History, run, scriptOf } from '../../../src/kit/play/history.ts';
import { type AnyAction, type AnyScenario, scenariosIn } from '../../../src/kit/play/scenario.ts';
import { opened } from '../kit/code/replays.ts';
import { listingsIn, pageOf, QUOTING_CHAPTERS } from './listings.ts';

/** The ID of the opening scenario, where its component can also show others. */
const SCENARIO_IDS: Record<string, string> = {
  'transactions/races': 'race-lost-update',
  'distribution/replica-lag': 'replica-lag',
  'distribution/scaling-writes': 'scaling-writes',
};

/** The suggested press, where the component declares it instead of the scenario. */
const PRESSES: Record<string, readonly AnyAction[]> = {
  'durability/files-sync-crash': [{ do: 'cut' }, { do: 'restart', luck: 'any' } as AnyAction],
  'durability/recovery': [{ do: 'cut' }, restartAt(0, HONEST_DISK)],
};

/** Returns the scenario that the page's first interactive component imports. */
async function openingScenario(slug: string): Promise<AnyScenario> {
  const page = pageOf(slug);
  const name = /^<(\w+)[^>]*\sclient:/m.exec(page)![1];
  const file = new RegExp(`^import ${name} from '#src/(.+)'`, 'm').exec(page)![1]!;
  const component = resolve('src', file);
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

/** Yields the script, and then the script followed by each available press, suggested ones first. */
function* firstHistories(slug: string, scenario: AnyScenario): Generator<History<AnyAction>> {
  const script = scriptOf(scenario);
  yield script;
  const { entries } = run(scenario, script);
  const state = entries.reduce(
    (before, entry) => scenario.project(before, entry),
    scenario.initial,
  );
  const presses = scenario
    .buttons(state)
    .filter(({ unavailable }) => !unavailable)
    .toSorted((a, b) => Number(b.isSuggested ?? false) - Number(a.isSuggested ?? false))
    .map(({ action }) => [action]);
  for (const press of PRESSES[slug] ? [PRESSES[slug]] : presses)
    yield { ...script, actions: [...script.actions, ...press] };
}

/** The figures of sql/vacuum replay PostgreSQL, so they run no listing and have no Code button. */
const RUNNING_CHAPTERS = QUOTING_CHAPTERS.filter((slug) => slug !== 'sql/vacuum');

test.each(RUNNING_CHAPTERS)('%s: the opening figure runs the first listing', async (slug) => {
  const scenario = await openingScenario(slug);
  const engine = await opened(scenario.id);
  const listing = listingsIn(slug)[0]!;
  let shown: { readonly symbol: string } | undefined;
  for (const history of firstHistories(slug, scenario)) {
    const { entries, spans } = (await engine.run(history)).run;
    // The calls that create the world belong to no press.
    if (spans[0]) [shown] = await engine.callsIn(history, spans[0].first, entries.length, listing);
    if (shown?.symbol === listing.symbol) break;
  }
  expect(shown).toMatchObject(listing);
});
