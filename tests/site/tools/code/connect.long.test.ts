// Tests the instrumented engine on every scenario, and faulty edits of every trial's function.

import { expect, test } from 'vitest';
import { trialFiles } from '../../../../src/build/instrumented-files.mjs';
import { election } from '../../../../src/chapters/distribution/election/scenario.ts';
import { memtable } from '../../../../src/chapters/tree/memtable/scenario.ts';
import { actionsAt, run, scriptOf } from '../../../../src/kit/play/history.ts';
import type { AnyScenario } from '../../../../src/kit/play/scenario.ts';
import type { AnyTrial } from '../../../../src/kit/play/trial.ts';
import { scenarios as challenges } from '../../../../src/labs/challenges/all-scenarios.ts';
import { scenarios } from '../../../../src/site/scenarios.ts';
import type { EditRejected } from '../../../../src/tools/code/protocol.ts';
import { codeOfSteps } from '../../../../src/tools/code/step-code.ts';
import { expectSameRun, opened, pressed } from './replays.ts';

const trials: AnyTrial[] = await Promise.all(
  trialFiles('.').map(
    async (path) => (await import(/* @vite-ignore */ `../../../../${path}`)).trial,
  ),
);

function titleOf({ id }: AnyScenario): string {
  return `${scenarios.find(({ scenario }) => scenario.id === id)?.page ?? 'challenges'}: ${id}`;
}

/** The figures with recorded cues run SQLite instead of the engine, and have no Code button. */
const engineScenarios = scenarios.map((one) => one.scenario).filter((one) => !one.preload);

for (const scenario of [...engineScenarios, ...challenges])
  test(`${titleOf(scenario)}: a replay has the figure’s hash`, async () => {
    await expectSameRun(await opened(scenario.id), scenario);
  });

test('a power cut at any event gives the figure’s hash, and keeps later calls in step', async () => {
  const engine = await opened(memtable.id);
  const whole = run(memtable, scriptOf(memtable));
  for (let cursor = 1; cursor < whole.entries.length; cursor++) {
    const actions = [
      ...actionsAt(whole, cursor, { do: 'cut' }),
      { do: 'restart' },
      memtable.script[0]!,
    ];
    const history = { ...whole.history, actions };
    const result = await expectSameRun(engine, memtable, history);
    const at = result.entries.findLast(({ event }) => event.type === 'wal.append')!;
    const step = { action: actions.length - 1, end: at.index + 1, at };
    expect(await codeOfSteps(engine, result, [step])).toMatchObject([{ kind: 'call' }]);
  }
});

/** Inserts a line at the start of a function's body, and returns the text and the line's index. */
function withFirstLine(text: string, inserted: string): [string, number] {
  const lines = text.split('\n');
  const line = lines.findIndex((one) => one.endsWith('{')) + 1;
  return [lines.toSpliced(line, 0, inserted).join('\n'), line];
}

for (const { scenario, editable } of trials)
  test(`${titleOf(scenario)}: edits of ${editable.symbol} run, and their faults have lines`, async () => {
    const { text } = (await opened(scenario.id)).editable!;
    await expectSameRun(await opened(scenario.id, withFirstLine(text, '')[0]), scenario);
    for (const [inserted, kind] of [
      ['missing();', 'exception'],
      ['for (;;);', 'endless loop'],
    ] as const) {
      const [edited, line] = withFirstLine(text, inserted);
      // A scenario that runs the engine while it loads meets the fault then.
      const outcome = await opened(scenario.id, edited).then(
        (engine) => engine.search(pressed(scenario), () => {}),
        ({ fault }: EditRejected) => ({ error: fault }),
      );
      expect(outcome).toMatchObject({ error: { kind, line } });
    }
    const [invalid, line] = withFirstLine(text, 'let = ;');
    await expect(opened(scenario.id, invalid)).rejects.toMatchObject({ fault: { line } });
    await expect(opened(scenario.id, '')).rejects.toThrow('the edit must declare it');
  });

test('the watchdog stops an edit that hangs outside any loop', async () => {
  const { text } = (await opened(election.id)).editable!;
  const [edited] = withFirstLine(
    text,
    'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0);',
  );
  const engine = await opened(election.id, edited, 5_000);
  expect((await engine.run(scriptOf(election))).error).toMatchObject({ kind: 'endless loop' });
  expect((await engine.run({ ...scriptOf(election), actions: [] })).error).toBeUndefined();
});
