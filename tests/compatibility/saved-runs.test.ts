// A run that a release's storage lab saved in a tab survives a reload into this version.

import { expect, onTestFinished, test, vi } from 'vitest';
import { savedRun } from '../../src/kit/play/saved-run.ts';
import { storageLab } from '../../src/kit/worlds/lsm/scenario.ts';
import { readFixture, releasesWithDistinct } from './fixtures.ts';

test.each(releasesWithDistinct('saved-runs.json'))('the storage lab run of %s', (release) => {
  const session: Record<string, string> = readFixture(release, 'saved-runs.json');
  vi.stubGlobal('sessionStorage', { getItem: (key: string) => session[key] ?? null });
  onTestFinished(() => void vi.unstubAllGlobals());
  const [place] = Object.values(session).map((json) => JSON.parse(json));
  const isCurrent = place.branches.list[0].history.version === storageLab.version;
  expect(savedRun(storageLab)).toEqual(isCurrent ? place : undefined);
});
