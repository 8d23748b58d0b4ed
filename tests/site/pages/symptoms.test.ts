// The links of the symptoms page: each opens its figure on a caption that states the failure.

import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { captionText } from '../../../src/kit/play/caption.ts';
import { Player } from '../../../src/kit/play/player.svelte.ts';
import type { AnyScenario } from '../../../src/kit/play/scenario.ts';
import type { LabAction } from '../../../src/labs/sql/actions.ts';
import { finish } from '../../../src/labs/sql/run/backend.ts';
import { LabDatabase } from '../../../src/labs/sql/run/database.ts';
import { Recording, sqlLab } from '../../../src/labs/sql/scenario.ts';
import { figureOf, momentOf, type SeeRun } from '../../../src/site/moment-of.ts';
import { moments } from '../../../src/site/symptoms.ts';
import { FAILURES } from './symptom-captions.ts';

const NAMES = Object.keys(moments) as (keyof typeof moments)[];

/** The lab replays a recording, which its worker makes in a browser. */
function scenarioOf({ figure, actions }: SeeRun): AnyScenario {
  if (figure !== 'sql-lab') return figureOf(figure).scenario;
  const database = new LabDatabase(new Map(), () => {});
  const recording = new Recording(finish(database.open()));
  const statements = actions as LabAction[];
  recording.add(
    statements,
    statements.map((action) => finish(database.apply(action))),
  );
  return sqlLab(recording);
}

/** The lab's caption gives only counts, so these failures are visible in the rows. */
const ROWS: Partial<Record<keyof typeof moments, string[][]>> = {
  nullComparison: [['2', "'Bob'"]],
  repeatedByJoin: [['34', '102']],
  floatSum: [['0.30000000000000004']],
  lastDay: [["'2026-01-30 15:00'"]],
  utf8Bytes: expect.arrayContaining([["'𝄞'", "'F09D849E'"]]),
  collation: [['0', '1']],
  orphan: [['1']],
};

test('the page links to every moment', () => {
  const source = readFileSync('content/docs/symptoms.mdx', 'utf8');
  expect([...new Set(source.match(/(?<=\.\.\.moments\.)\w+/g))]).toEqual(NAMES);
});

test.each(NAMES)('the link %s opens on the failure', { tags: 'extended' }, async (name) => {
  vi.stubGlobal('requestAnimationFrame', () => 1);
  vi.stubGlobal('cancelAnimationFrame', () => {});
  const player = new Player(scenarioOf(moments[name]));
  await player.open(momentOf(moments[name]).fragment);
  expect(player.run.error).toBeUndefined();
  expect(player.run.history.actions).toEqual(moments[name].actions);
  expect(captionText(player.caption)).toMatch(FAILURES[name]);
  const rows = ROWS[name];
  if (rows) expect(player.entries.at(-1)?.event).toMatchObject({ outcome: { rows } });
});
