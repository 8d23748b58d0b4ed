// The trials of the storage chapters, on edited engines: each experiment, other harmful edits, and a
// correct rewrite.

import { describe, expect, test } from 'vitest';
import { STORAGE_TRIALS, type Substitution } from '../../../mutants/trials/storage.ts';
import { scriptOf } from '../../../src/kit/play/history.ts';
import type { AnyTrial } from '../../../src/kit/play/trial.ts';
import { findingsOf } from '../../../src/tools/code/panel/edited-narration.ts';
import type { Editable, Verdict } from '../../../src/tools/code/protocol.ts';
import { openEngine } from '../../support/code-engine.ts';

async function editableOf({ scenario }: AnyTrial): Promise<Editable> {
  const engine = await openEngine(scenario.id);
  engine.close();
  return engine.editable as Editable;
}

async function verdictOn({ scenario }: AnyTrial, text: string): Promise<Verdict> {
  const engine = await openEngine(scenario.id, text);
  try {
    return await engine.search(scriptOf(scenario), () => {});
  } finally {
    engine.close();
  }
}

function substitute(text: string, [find, replace]: Substitution): string {
  expect(text).toMatch(find);
  return text.replace(find, replace);
}

function expectHarm(verdict: Verdict, story: RegExp): void {
  if (verdict.kind !== 'failure') expect.fail(JSON.stringify(verdict));
  const { broken, harm } = verdict.failure;
  const sentences = findingsOf(verdict.failure).map(({ sentence }) => sentence);
  expect(sentences.join(' ')).toMatch(story);
  expect(harm?.cursor).toBeGreaterThanOrEqual(broken.cursor);
  for (const sentence of sentences) expect(sentence.length, sentence).toBeLessThanOrEqual(140);
}

describe.for(Object.entries(STORAGE_TRIALS))(
  '%s',
  { timeout: 120_000 },
  ([, { trial, ...edits }]) => {
    test('each experiment shows its harm within three runs', async () => {
      const { experiments } = await editableOf(trial);
      expect(experiments).toHaveLength(edits.experiments.length);
      for (const [index, { text }] of experiments.entries()) {
        const verdict = await verdictOn(trial, text);
        expectHarm(verdict, edits.experiments[index] as RegExp);
        expect(verdict.runs).toBeLessThanOrEqual(3);
      }
    });

    test.for(Object.entries(edits.harmful))('caught: %s', async ([, [find, replace, story]]) => {
      const { text } = await editableOf(trial);
      expectHarm(await verdictOn(trial, substitute(text, [find, replace])), story);
    });

    test('a correct rewrite raises no alarm', async () => {
      const { text } = await editableOf(trial);
      const verdict = await verdictOn(trial, edits.harmless.reduce(substitute, text));
      expect(verdict.kind === 'failure' ? verdict.failure : verdict).toMatchObject({
        kind: 'nothing found',
      });
      expect(verdict).not.toMatchObject({ calls: 0 });
    });
  },
);
