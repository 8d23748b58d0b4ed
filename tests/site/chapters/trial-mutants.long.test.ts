// Runs each trial on the generated mutants of its function. The survivors must be exactly those in
// mutants/trials/survivors/CHAPTER.txt. This file belongs to no shard, so `.ci/run` skips it.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { type Mutant, mutantsOf } from '../../../mutants/storage-workshop/mutate.ts';
import { readSurvivors } from '../../../mutants/storage-workshop/survivors.ts';
import { CONSISTENCY_TRIALS } from '../../../mutants/trials/consistency.ts';
import { STORAGE_TRIALS } from '../../../mutants/trials/storage.ts';
import { STORAGE_BUGS } from '../../../mutants/trials/storage-bugs.ts';
import { scriptOf } from '../../../src/kit/play/history.ts';
import type { AnyTrial } from '../../../src/kit/play/trial.ts';
import { type CodeEngine, EditRejected } from '../../../src/tools/code/protocol.ts';
import { findDeclaration, textOf } from '../../../src/tools/code/symbols.ts';
import { openEngine } from '../../support/code-engine.ts';
import { opened } from '../tools/code/replays.ts';

/** The histories for each mutant. A slow machine runs them well within the panel's time limit. */
const RUNS = 20;
const SILENCE_MS_MAX = 20_000;

const TRIALS = { ...STORAGE_TRIALS, ...CONSISTENCY_TRIALS };

for (const [page, { trial }] of Object.entries(TRIALS))
  test(`${page}: only the listed mutants survive`, async () => {
    expect(await passes(trial, undefined)).toBe(true);
    const mutants = mutantsOfFunction(trial);
    const survivors: string[] = [];
    for (const { name, code } of mutants) if (await passes(trial, code)) survivors.push(name);
    console.log(`${page}: ${mutants.length - survivors.length} of ${mutants.length} rejected`);
    expect(survivors.length).toBeLessThan(mutants.length);
    const listed = readSurvivors(`mutants/trials/survivors/${basename(page)}.txt`);
    expect(survivors.sort().join('\n')).toBe(listed.sort().join('\n'));
  });

for (const [page, bugs] of Object.entries(STORAGE_BUGS))
  for (const [name, [find, replace]] of Object.entries(bugs))
    test(`${page}: shows the harm if ${name}`, async () => {
      const { scenario } = TRIALS[page]!.trial;
      const { text } = (await opened(scenario.id)).editable!;
      const engine = await opened(scenario.id, text.replace(find, replace));
      expect(await engine.search(scriptOf(scenario), () => {}, RUNS)).toMatchObject({
        failure: { harm: { sentence: expect.stringMatching(/^.{1,140}$/) } },
      });
    });

/** Mutates the whole file, because a method cannot be parsed alone, and cuts out the function. */
function mutantsOfFunction({ editable }: AnyTrial): Mutant[] {
  const source = readFileSync(editable.path, 'utf8');
  const text = textOf(source, findDeclaration(source, editable));
  const start = source.indexOf(text);
  const firstLine = source.slice(0, start).split('\n').length;
  return mutantsOf(source)
    .filter(({ line }) => line >= firstLine && line < firstLine + text.split('\n').length)
    .map(({ name, line, code }) => ({
      name,
      line,
      code: code.slice(start, start + text.length + code.length - source.length),
    }));
}

async function passes({ scenario }: AnyTrial, text: string | undefined): Promise<boolean> {
  let engine: CodeEngine | undefined;
  try {
    engine = await openEngine(scenario.id, text, SILENCE_MS_MAX);
    return (await engine.search(scriptOf(scenario), () => {}, RUNS)).kind === 'nothing found';
  } catch (error) {
    // A scenario may run the function while it loads.
    if (error instanceof EditRejected && error.fault.kind !== 'syntax') return false;
    throw error;
  } finally {
    engine?.close();
  }
}
