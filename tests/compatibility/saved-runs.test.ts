// A run of the storage, transaction, Raft or SQL lab is the reader's work. Whether a release saved
// it in a tab or shared it as a link, it opens in this version with all its actions.

import { assert, expect, onTestFinished, test, vi } from 'vitest';
import { shareLink } from '../../engine/console/share-link.ts';
import { savedRun } from '../../src/kit/page/saved-run.ts';
import { run } from '../../src/kit/play/history.ts';
import { decodeLink } from '../../src/kit/play/link.ts';
import type { AnyScenario } from '../../src/kit/play/scenario.ts';
import { Recording, sqlLab } from '../../src/labs/sql/scenario.ts';
import { transactionLab } from '../../src/labs/transactions/scenario.ts';
import { clusterOfSize, clusters } from '../../src/labs/world/scenario.ts';
import { storageLab } from '../../src/systems/store/lsm/scenario.ts';
import { readFixture, releasesWith, releasesWithDistinct } from './fixtures.ts';
import { contentsOf } from './link-version.ts';

const LABS: AnyScenario[] = [storageLab, transactionLab, ...clusters];

function open(link: string, lab: AnyScenario) {
  const opened = decodeLink(link, lab);
  assert(opened.ok, 'A released run of a lab must open. Keep its version, and accept its actions.');
  return opened.shared.history;
}

function expectReplay(link: string, lab: AnyScenario): void {
  const history = open(link, lab);
  expect(history.actions).toEqual(contentsOf(link).actions);
  expect(run(lab, history).error).toBeUndefined();
}

test.each(releasesWithDistinct('saved-runs.json'))('the lab runs of %s', (release) => {
  const session: Record<string, string> = readFixture(release, 'saved-runs.json');
  vi.stubGlobal('sessionStorage', { getItem: (key: string) => session[key] ?? null });
  onTestFinished(() => void vi.unstubAllGlobals());
  for (const place of Object.values(session).map((json) => JSON.parse(json))) {
    const { scenario } = place.branches.list[0].history;
    expect(savedRun(LABS.find(({ id }) => id === scenario)!)).toEqual(place);
  }
});

const released = releasesWith('links.json').map((release) => readFixture(release, 'links.json'));

for (const lab of LABS) {
  const links = new Set<string>(released.flatMap((byFigure) => byFigure[lab.id] ?? []));
  for (const [index, link] of [...links].entries())
    test(`link ${index + 1} to the lab ${lab.id}`, () => expectReplay(link, lab));
}

// The released fixtures have no links like the following two.

test.each([1, 2])('a version %i link to the Raft lab, with the former presets', (version) => {
  const lab = clusterOfSize(5);
  const actions = [
    { do: 'run', ticks: 500_000 },
    { do: 'tell', state: 'stale leader' },
    { do: 'tell', state: 'divergent logs' },
  ];
  expectReplay(shareLink(lab.id, { version, seed: 7, actions, cursor: 0 }), lab);
});

test('a link to the SQL lab, with every released form of its actions', () => {
  const lab = sqlLab(new Recording([]));
  const select = { do: 'run', who: 'B', text: 'SELECT * FROM orders' };
  const csv = { do: 'import', table: 'prices', checksum: 7 };
  const actions = [
    select,
    { ...select, crashes: true, isThrottled: true, timeMs: 1 },
    { do: 'restart', server: 1 },
    { do: 'crash', server: 2 },
    { do: 'try', text: 'CREATE INDEX by_total ON orders (total)' },
    { ...csv, decimal: ',' },
    { ...csv, isTsv: true, replaces: false, encoding: 'windows-1252', delimiter: ';' },
    { ...csv, header: 0, footer: 'skip', quotes: false },
    { do: 'open', name: 'shop.db', checksum: 8, timeMs: 2 },
    { do: 'open', name: 'shop.db', checksum: 8, timeMs: 2, isOnStore: true },
    { ...select, isThrottled: true, stoppedAt: 3 },
    { do: 'sample' },
  ];
  const history = open(shareLink(lab.id, { version: 1, seed: 1, actions, cursor: 0 }), lab);
  // `isThrottled` affected only timing.
  const untimed = (action: object) => ({ ...action, isThrottled: undefined });
  expect(history.actions.map(untimed)).toEqual(actions.map(untimed));
});
