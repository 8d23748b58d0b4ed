// The check for the exercise of leaving three kinds of orphaned file with at most two power cuts.

import type { Verdict } from '../../../kit/exercise/check.ts';
import type { HistoryResult } from '../../../kit/exercise/history.ts';
import { correct, incorrect, undecided } from '../../../kit/exercise/verdicts.ts';
import { type ManifestState, NOTHING_YET, projectManifest } from './projection.ts';
import { betweenSteps, COMPACT } from './scenario.ts';
import { manifestsOf, tablesOf } from './view.ts';
import type { ManifestAction, ManifestEvent } from './world.ts';

const CUTS_MAX = 2;

const NEVER_LISTED = 'a table that was never on the table list';
const UNREFERENCED = 'a manifest that no superblock references';
const REMOVED = 'a table that was removed from the table list';
const WANTED = [NEVER_LISTED, UNREFERENCED, REMOVED];

/** @param listed the tables that have ever been on the table list */
function orphansIn(state: ManifestState, listed: ReadonlySet<number>): string[] {
  const tables = tablesOf(state).filter(({ role }) => role === 'garbage');
  const kinds = tables.map(({ number }) => (listed.has(number) ? REMOVED : NEVER_LISTED));
  return manifestsOf(state).at(-1)?.role === 'garbage' ? [...kinds, UNREFERENCED] : kinds;
}

export function leavesThree({
  entries,
}: HistoryResult<ManifestAction, ManifestState, ManifestEvent>): Verdict {
  const found = new Set<string>();
  const listed = new Set<number>();
  let state = NOTHING_YET;
  for (const entry of entries) {
    state = projectManifest(state, entry);
    for (const table of state.version) listed.add(table);
    if (entry.event.type === 'client.check')
      for (const kind of orphansIn(state, listed)) found.add(kind);
  }
  const cuts = entries.filter(({ event }) => event.type === 'power.cut').length;
  const hasRestarted = entries.some(({ event }) => event.type === 'power.restored');
  if (cuts > CUTS_MAX)
    return incorrect(`You cut the power ${cuts} times, but the limit is ${CUTS_MAX}. Start over.`);
  if (!hasRestarted) return undecided('Choose a step, cut the power there, and restart.');
  const missing = WANTED.filter((kind) => !found.has(kind));
  if (missing.length === 0)
    return correct('All three files were left behind, and every key was still correct.');
  const there = WANTED.filter((kind) => found.has(kind));
  const had =
    there.length > 0
      ? `Found after a restart: ${there.join(' and ')}. `
      : 'None of the three files was left behind. ';
  const message = `${had}Missing: ${missing.join(' and ')}.`;
  return { verdict: cuts < CUTS_MAX ? 'open' : 'wrong', message };
}

/** The events until the new manifest is durable, but no superblock references it. */
const UNTIL_MANIFEST = 18;
/** The events until the second compaction, which first deletes the orphans, has switched. */
const UNTIL_SWITCH = 30;

export const SOLUTION: readonly ManifestAction[] = [
  ...betweenSteps.script,
  { do: 'cut', after: UNTIL_MANIFEST },
  { do: 'restart', survive: 'nothing' },
  COMPACT,
  { do: 'cut', after: UNTIL_SWITCH },
  { do: 'restart', survive: 'nothing' },
];
