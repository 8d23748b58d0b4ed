// Whatever moves for over half a second does so under a phrase. A figure is checked after its
// script and each button, and in the slower tiers also after each cue and after random presses.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { planCue } from '../../../src/kit/cue/cue.ts';
import { missingPhrases } from '../../../src/kit/play/check-scenario.ts';
import { allChapters } from '../../../src/site/contents.ts';
import { scenarios } from '../../../src/site/scenarios.ts';
import { cuesOf } from '../../support/page-cues.ts';
import { connectSqlite } from '../../support/sqlite-figures.ts';
import { oneIn, sampleSize } from '../../support/tiers.ts';
import { buttonHistories, played } from './button-histories.ts';

beforeAll(connectSqlite);

const WALKS = sampleSize(3, 9, 'PHRASE_WALKS') - 1;

/** Keeps one of the faults that differ only in their numbers and servers. */
function distinct(faults: readonly string[]): string[] {
  return [...new Map(faults.map((one) => [one.replace(/\d+|\b[A-H]\b/g, ''), one])).values()];
}

for (const { page, scenario } of oneIn(10, scenarios))
  test(`${page}: ${scenario.id} has a phrase for each step that moves`, () => {
    const faults = [...buttonHistories(scenario, WALKS)].flatMap((actions) =>
      missingPhrases(scenario, played(scenario, actions).result),
    );
    expect(distinct(faults)).toEqual([]);
  });

for (const { slug } of allChapters)
  test(`${slug}: each cue has a phrase for each step that moves`, {
    tags: 'extended',
  }, async () => {
    const path = `content/docs/${slug}.mdx`;
    const cues = await cuesOf(path, readFileSync(path, 'utf8'));
    const faults = cues.flatMap((cue) => missingPhrases(cue.of, planCue(cue).run));
    expect(distinct(faults)).toEqual([]);
  });
