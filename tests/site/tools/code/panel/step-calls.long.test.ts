// Tests which code the panel shows, on the original engine and after each experiment.

import { expect, onTestFinished, test, vi } from 'vitest';
import { CONSISTENCY_TRIALS } from '../../../../../mutants/trials/consistency.ts';
import { STORAGE_TRIALS } from '../../../../../mutants/trials/storage.ts';
import { election } from '../../../../../src/chapters/distribution/election/scenario.ts';
import { Player } from '../../../../../src/kit/play/player.svelte.ts';
import { Editing } from '../../../../../src/tools/code/panel/editing.svelte.ts';
import { StepCalls } from '../../../../../src/tools/code/panel/step-calls.svelte.ts';
import { opened } from '../replays.ts';

vi.stubGlobal('requestAnimationFrame', () => 1);
vi.stubGlobal('cancelAnimationFrame', () => {});

async function shownBy(calls: StepCalls, edit?: Editing['applied']) {
  calls.follow(edit);
  await vi.waitUntil(() => !calls.isStale, { timeout: 60_000 });
  return calls.shown!;
}

test('the panel opens without marks, and then follows steps and single events', async () => {
  const engine = await opened(election.id);
  const player = new Player(election);
  const calls = new StepCalls(player, engine);
  const opening = await shownBy(calls);
  expect([opening.source?.symbol, opening.call]).toEqual(['decideVote', undefined]);

  const replay = vi.spyOn(engine, 'replay');
  const symbols = [];
  for (const step of player.stepsOf(1).slice(0, 4)) {
    player.seek(step.end);
    symbols.push((await shownBy(calls)).call?.symbol);
  }
  expect(symbols).toEqual(['onWake', 'campaign', 'decideVote', 'countVote']);
  expect(replay).toHaveBeenCalledOnce();

  const { source } = calls.shown!;
  player.seek(player.entries.findIndex(({ event }) => event.type === 'node.crash') + 1);
  const note = expect.stringContaining('No code runs');
  expect(await shownBy(calls)).toEqual({ source, note });
  expect(await shownBy(new StepCalls(player, engine))).toEqual({ source: opening.source, note });
});

for (const [page, { trial }] of Object.entries({ ...STORAGE_TRIALS, ...CONSISTENCY_TRIALS }))
  test(`${page}: each experiment's replay shows a call of the edited function`, async () => {
    const original = await opened(trial.scenario.id);
    const player = new Player(trial.scenario);
    const editing = new Editing(player, original, (text) => opened(trial.scenario.id, text));
    onTestFinished(() => editing.restore());
    for (const { label, text } of original.editable!.experiments) {
      await editing.apply(text);
      const story = player.sentencesAhead();
      player.seek(player.length);
      const { call, note } = await shownBy(new StepCalls(player, original), editing.applied);
      if (process.env['SHOW_CODE'])
        console.log(label, story, text.split('\n')[call?.decidingLines[0] ?? -1], call?.values);
      expect(call?.values.length, `${label}: ${note}`).toBeGreaterThan(0);
    }
  });
