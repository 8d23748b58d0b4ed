// Tests a player on an edited engine. The "edit" is a ledger that writes one number too many.

import { expect, test, vi } from 'vitest';
import { run } from '../../../../../src/kit/play/history.ts';
import { Player } from '../../../../../src/kit/play/player.svelte.ts';
import type { AnyScenario } from '../../../../../src/kit/play/scenario.ts';
import type { Failure } from '../../../../../src/kit/play/trial.ts';
import { Editing } from '../../../../../src/tools/code/panel/editing.svelte.ts';
import { rowsOf } from '../../../../../src/tools/code/panel/rows.ts';
import { type CodeEngine, EditRejected } from '../../../../../src/tools/code/protocol.ts';
import { handleOf } from '../../../../../src/tools/console/handles.ts';
import { ledger } from '../../../kit/play/ledger.ts';

vi.stubGlobal('requestAnimationFrame', () => 1);
vi.stubGlobal('cancelAnimationFrame', () => {});

const FAILURE = {
  broken: { cursor: 5, sentence: 'One number too many.' },
  harm: { cursor: 9, sentence: 'The total is wrong.' },
  tab: 'totals',
};

const generous: typeof ledger = {
  ...ledger,
  apply: (world, action) =>
    ledger.apply(world, action.do === 'write' ? { ...action, count: action.count + 1 } : action),
};

function engineOf(scenario: AnyScenario, failure?: Failure): CodeEngine {
  const engine: Pick<CodeEngine, 'run' | 'search' | 'close'> = {
    run: async (history) => ({ run: run(scenario, history), ...(failure && { failure }) }),
    search: async (history) =>
      failure
        ? { kind: 'failure', runs: 1, run: run(scenario, history), failure }
        : { kind: 'nothing found', runs: 1, calls: 1 },
    close: vi.fn(),
  };
  return engine as CodeEngine;
}

async function edited(engine: CodeEngine, scenario = ledger) {
  const player = new Player(scenario);
  player.seek(3);
  const editing = new Editing(player, engineOf(ledger), async () => engine);
  await editing.apply('edited');
  return { player, editing };
}

test('a failure plays from its actions to the broken rule, and continues to the harm', async () => {
  const { player } = await edited(engineOf(generous, FAILURE));
  expect(player.sentencesAhead().slice(0, 4)).toMatchInlineSnapshot(`
    [
      "The next action is “write 3”.",
      "One number too many.",
      "The next action is “write 1”.",
      "The total is wrong.",
    ]
  `);
  expect(player.marks.filter(({ kind }) => kind === 'error').map(({ cursor }) => cursor)).toEqual([
    5, 9,
  ]);
});

test('a replay uses the scenario’s steps only until the events differ', async () => {
  const late = { broken: { cursor: 8, sentence: 'Broken.' } };
  const sentencesOn = async (scenario: AnyScenario) =>
    (await edited(engineOf(scenario, late))).player.sentencesAhead();
  expect(await sentencesOn(ledger)).toContain('The action is write.');
  expect(await sentencesOn(generous)).not.toContain('The action is write.');
});

test('a failure’s context replaces the steps of its actions', async () => {
  const context = [{ cursor: 7, sentence: 'Meanwhile.' }];
  const { player } = await edited(engineOf(generous, { ...FAILURE, context }));
  expect(player.sentencesAhead().slice(0, 3)).toEqual([
    'One number too many.',
    'Meanwhile.',
    'The total is wrong.',
  ]);
});

test('a failure names its tab until the original is restored', async () => {
  const { player, editing } = await edited(engineOf(generous, FAILURE));
  expect(player.failureTab).toBe('totals');
  editing.restore();
  expect(player.failureTab).toBeUndefined();
});

test('the scenario narrates only a run that the edit did not change', async () => {
  const own = 'The action is write.';
  expect((await edited(engineOf(ledger))).player.sentencesAhead()).toContain(own);
  expect((await edited(engineOf(generous))).player.sentencesAhead()).not.toContain(own);
});

test('commands wait in order for the runs of the edited engine', async () => {
  const { player } = await edited(engineOf(generous));
  player.replace({ ...player.run.history, actions: [] }, 'empty');
  player.act({ do: 'write', count: 1 });
  player.act({ do: 'write', count: 2 });
  await vi.waitUntil(() => !player.isPreloading, { interval: 1 });
  expect(player.stateAt(player.length).numbers).toHaveLength(5);
  expect(player.playing).toBe(true);
});

test('restoring returns to the earlier run and position, even during a press', async () => {
  const engine = engineOf(generous, FAILURE);
  const { player, editing } = await edited(engine);
  player.act({ do: 'write', count: 1 });
  editing.restore();
  await new Promise((resolve) => setTimeout(resolve));
  expect([player.hash, player.cursor]).toEqual([new Player(ledger).hash, 3]);
  expect(engine.close).toHaveBeenCalled();
});

test('an edited run is neither shared nor inspected, and a link leaves it', async () => {
  const { player } = await edited(engineOf(generous));
  expect(() => player.share('ledger')).toThrow('cannot carry an edit');
  await expect(handleOf(player, {} as never).inspect(() => 1)).rejects.toThrow('edited engine');
  await player.open(new Player(ledger).share('ledger'));
  expect([player.isEdited, player.hash]).toEqual([false, new Player(ledger).hash]);
});

test('a projection that throws on an edited run keeps its previous state', async () => {
  const project: typeof ledger.project = (state, entry) => {
    if (state.numbers.length > 8) throw new Error('impossible');
    return ledger.project(state, entry);
  };
  const { player } = await edited(engineOf(generous), { ...ledger, project });
  expect(player.stateAt(player.length).numbers).toHaveLength(9);
});

test('a rejected edit leaves the figure on the original engine', async () => {
  const player = new Player(ledger);
  const fault = { kind: 'syntax', message: 'Unexpected token.', line: 2 } as const;
  const editing = new Editing(player, engineOf(ledger), () =>
    Promise.reject(new EditRejected(fault)),
  );
  await editing.apply('(');
  expect([editing.error, player.isEdited]).toEqual([fault, false]);
});

test('marks follow the edited text around a removed line', () => {
  const name = { path: 'engine/a.ts', symbol: 'f' };
  const source = { ...name, firstLine: 40, text: 'f() {\n  return 2;\n}' };
  const call = { ...name, node: 0, lines: [1], decidingLines: [1], outcomes: {}, values: [] };
  const rows = rowsOf(source, call, 'f() {\n  if (a) return 1;\n  return 2;\n}');
  expect(rows.map(({ number, change, hasRun }) => [number, change, hasRun])).toEqual([
    [1, undefined, false],
    [undefined, 'removed', false],
    [2, undefined, true],
    [3, undefined, false],
  ]);
});
