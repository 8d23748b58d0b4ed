// Tests the trials of the Raft and transaction chapters with their experiments and other edits.

import { describe, expect, test } from 'vitest';
import { type Change, CONSISTENCY_TRIALS } from '../../../mutants/trials/consistency.ts';
import { Random } from '../../../src/kit/engine.ts';
import { scriptOf } from '../../../src/kit/play/history.ts';
import type { AnyTrial } from '../../../src/kit/play/trial.ts';
import { opened } from '../tools/code/replays.ts';

const CANDIDATES = 30;
const ACTIONS_MAX = 8;

for (const [page, { trial, experiments, harmful, harmless }] of Object.entries(CONSISTENCY_TRIALS))
  describe(page, { timeout: 120_000 }, () => {
    for (const [index, { label }] of trial.experiments.entries())
      test(`${label}: one of the first runs shows the harm`, async () => {
        const { editable } = await opened(trial.scenario.id);
        const runs = await expectHarm(
          trial,
          editable!.experiments[index]!.text,
          experiments[index]!,
        );
        expect(runs).toBeLessThanOrEqual(4);
      });

    for (const [find, replace, harm] of harmful)
      test(`replacing ${find} with “${replace}” does harm`, async () => {
        await expectHarm(trial, await edited(trial, [find, replace]), harm);
      });

    for (const change of harmless)
      test(`replacing ${change[0]} with “${change[1]}” raises no alarm`, async () => {
        expect(await firstAlarm(trial, await edited(trial, change))).toBeUndefined();
      });

    test('no candidate fails on the original engine', async () => {
      expect(await firstAlarm(trial, undefined)).toBeUndefined();
    });
  });

async function edited(trial: AnyTrial, [find, replace]: Change): Promise<string> {
  const { text } = (await opened(trial.scenario.id)).editable!;
  const changed = text.replace(find, replace);
  expect(changed).not.toBe(text);
  return changed;
}

/** Returns the number of runs that the search took. */
async function expectHarm({ scenario }: AnyTrial, text: string, harm: RegExp): Promise<number> {
  const engine = await opened(scenario.id, text);
  const verdict = await engine.search(scriptOf(scenario), () => {});
  if (verdict.kind !== 'failure') expect.fail(JSON.stringify(verdict));
  const { failure, run } = verdict;
  expect(failure.harm?.sentence).toMatch(harm);
  expect(failure.broken.cursor).toBeLessThanOrEqual(failure.harm!.cursor);
  expect(failure.broken.sentence.length).toBeLessThanOrEqual(140);
  expect(failure.harm!.sentence.length).toBeLessThanOrEqual(140);
  if (failure.harm!.sentence.includes('overwrite a committed')) expect(failure.tab).toBe('logs');
  expect(run.history.actions.length).toBeLessThanOrEqual(ACTIONS_MAX);
  expect(run.history.actions.map(scenario.parse)).toEqual(run.history.actions);
  return verdict.runs;
}

/** Runs a fixed number of candidates, because a search runs as many as time allows. */
async function firstAlarm(trial: AnyTrial, text: string | undefined) {
  const engine = await opened(trial.scenario.id, text);
  const random = new Random(1);
  for (let attempt = 0; attempt < CANDIDATES; attempt++) {
    const history = { ...scriptOf(trial.scenario), ...trial.candidate(attempt, random) };
    const { run, failure, error = run.error } = await engine.run(history);
    if (failure || error) return { history, failure, error };
  }
  return undefined;
}
