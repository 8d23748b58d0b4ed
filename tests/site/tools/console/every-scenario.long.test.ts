// Tests that the console can read every figure that has a store or a cluster.

import { expect, test } from 'vitest';
import { databasesOf } from '../../../../engine/console/figure/figure-databases.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { Player } from '../../../../src/kit/play/player.svelte.ts';
import type { AnyScenario } from '../../../../src/kit/play/scenario.ts';
import { scenarios } from '../../../../src/site/scenarios.ts';
import { inspectAt } from '../../../../src/tools/console/inspect-at.ts';

/** The reasons that a step of a figure with a store may have nothing to read. */
const EXPLAINED = /power is off|recovery|is down|FERRIS_CORRUPTION/;

test.each(
  scenarios.map(({ page, scenario }): [string, AnyScenario] => [
    `${page}: ${scenario.id}`,
    scenario,
  ]),
)('%s is readable on arrival, and during and after its first press', (_, scenario) => {
  const player = new Player(scenario);
  const button = scenario.preload ? undefined : player.buttons.find((one) => !one.unavailable);
  const history = {
    ...scriptOf(scenario),
    actions: [...scenario.script, ...(button ? [button.action] : [])],
  };
  const pressed = run(scenario, history);
  const { first = 0, end = 0 } = pressed.spans.at(-1) ?? {};
  for (const cursor of new Set([player.cursor, (first + end) >> 1, end]))
    inspectAt(scenario, pressed, cursor, (systems) => {
      const hasStore = systems.some(({ kind }) => kind === 'store');
      const [database] = databasesOf(systems);
      if (hasStore) expect(database).toBeDefined();
      try {
        database?.read();
      } catch (error) {
        expect(String(error)).toMatch(hasStore ? EXPLAINED : /FERRIS_(UNSUPPORTED|CLOSED)/);
      }
    });
  expect(run(scenario, history).hash, 'a read leaves nothing behind').toBe(pressed.hash);
});
