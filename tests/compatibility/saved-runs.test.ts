// A run that a release's lab saved in a tab survives a reload into this version.

import { expect, onTestFinished, test, vi } from 'vitest';
import { savedRun } from '../../src/kit/page/saved-run.ts';
import type { AnyScenario } from '../../src/kit/play/scenario.ts';
import { storageLab } from '../../src/kit/worlds/lsm/scenario.ts';
import { transactionLab } from '../../src/labs/transactions/scenario.ts';
import { readFixture, releasesWithDistinct } from './fixtures.ts';

const LABS: AnyScenario[] = [storageLab, transactionLab];

test.each(releasesWithDistinct('saved-runs.json'))('the lab runs of %s', (release) => {
  const session: Record<string, string> = readFixture(release, 'saved-runs.json');
  vi.stubGlobal('sessionStorage', { getItem: (key: string) => session[key] ?? null });
  onTestFinished(() => void vi.unstubAllGlobals());
  for (const place of Object.values(session).map((json) => JSON.parse(json))) {
    const { scenario, version } = place.branches.list[0].history;
    const lab = LABS.find(({ id }) => id === scenario)!;
    expect(savedRun(lab)).toEqual(version === lab.version ? place : undefined);
  }
});
