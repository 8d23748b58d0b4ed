// Compares runs on the instrumented engine with those of a figure.

import { expect, onTestFinished } from 'vitest';
import { type History, run, scriptOf } from '../../../../src/kit/play/history.ts';
import type { AnyAction, AnyScenario } from '../../../../src/kit/play/scenario.ts';
import type { CodeEngine } from '../../../../src/tools/code/protocol.ts';
import { openEngine } from '../../../support/code-engine.ts';

/** Opens an engine that is closed after the test. */
export async function opened(...given: Parameters<typeof openEngine>): Promise<CodeEngine> {
  const engine = await openEngine(...given);
  onTestFinished(() => engine.close());
  return engine;
}

/** Returns the script, followed by the suggested press. */
export function pressed(scenario: AnyScenario): History<AnyAction> {
  const script = scriptOf(scenario);
  const { entries } = run(scenario, script);
  const state = entries.reduce(
    (before, entry) => scenario.project(before, entry),
    scenario.initial,
  );
  const buttons = scenario.buttons(state).filter(({ unavailable }) => !unavailable);
  const button = buttons.find(({ isSuggested }) => isSuggested) ?? buttons[0];
  return button ? { ...script, actions: [...script.actions, button.action] } : script;
}

/** Returns the figure's run, after checking that the engine repeats it without any finding. */
export async function expectSameRun(
  engine: CodeEngine,
  scenario: AnyScenario,
  history = pressed(scenario),
) {
  const expected = run(scenario, history);
  expect(expected.error, 'two runs that stop early would also be equal').toBeUndefined();
  const { run: actual, error } = await engine.run(history);
  expect(error).toBeUndefined();
  expect(actual.hash).toBe(expected.hash);
  return expected;
}
