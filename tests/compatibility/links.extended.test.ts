// A share link from a release replays the same events, or is rejected as another version's link.
//
// golden/hashes/links.json has the behavior hash of each link. `npm run record` adds the hashes of
// new links but never replaces one, because that would hide a link that now shows a different run.

import { globSync, readFileSync } from 'node:fs';
import { crc32 } from 'node:zlib';
import { assert, beforeAll, expect, test } from 'vitest';
import { run } from '../../src/kit/play/history.ts';
import { decodeLink } from '../../src/kit/play/link.ts';
import { openLiveLink, REPLAY_IDS, versionOf } from '../../src/labs/live/run/live-link.ts';
import { LiveRun } from '../../src/labs/live/run/live-run.ts';
import { replaySetup } from '../../src/labs/live/run/replays.ts';
import { clusterOfSize, SIZES } from '../../src/labs/world/scenario.ts';
import { swarmOf } from '../../src/labs/world/swarm.ts';
import { scenarios as chapterScenarios } from '../../src/site/scenarios.ts';
import recorded from '../fixtures/golden/hashes/links.json';
import { behaviorHash } from '../support/behavior-hash.ts';
import { expectGolden } from '../support/golden.ts';
import { connectSqlite } from '../support/sqlite-figures.ts';
import { readFixture, releasesWith } from './fixtures.ts';
import { contentsOf, expectOutdated } from './link-version.ts';
import { liveSetupsIn, scenariosIn } from './scenarios.ts';

beforeAll(connectSqlite);

const DIFFERENT_RUN = `A released link to this figure now replays different events. Do one of the following:
- If the change is unintended, restore the old behavior.
- If the figure now shows anything different, reject the old links, so that they say why. In its \`defineScenario\` call, increment \`version\` (by default 1). If the servers have changed, follow "Raising a behavior version" in tests/compatibility/README.md.
- If an event has only gained a field, or its free text was reworded, follow "Changing an event without changing the run" in the same file.
Then use npm run record.`;
const REMOVED = 'This released figure is missing. Restore it, or name it in a page’s <Replaces>.';

const scenarios = await scenariosIn(process.cwd());
for (const scenario of SIZES.map(clusterOfSize)) scenarios.set(scenario.id, scenario);
const replacements = globSync('content/docs/**/*.mdx')
  .flatMap((page) => readFileSync(page, 'utf8').match(/<Replaces [^>]*>/g) ?? [])
  .join();
const isReplaced = (figure: string): boolean => replacements.includes(`'${figure}'`);
const hashes: Record<string, string> = { ...recorded };

const checksum = (text: string): string => crc32(text).toString(16).padStart(8, '0');

function expectSameReplay(figure: string, link: string, hash: string): void {
  const key = `${figure}, link ${checksum(link)}`;
  hashes[key] ??= hash;
  assert(hash === hashes[key], DIFFERENT_RUN);
}

function checkLink(figure: string, link: string): void {
  const scenario = scenarios.get(figure) ?? swarmOf(figure);
  assert(scenario, REMOVED);
  const { seed, actions, cursor } = contentsOf(link);
  const opened = decodeLink(link, scenario);
  if (!opened.ok) {
    expectOutdated(link, scenario.version, opened.refusal.message);
    return;
  }
  expect(opened.shared).toMatchObject({ history: { seed }, cursor });
  // A figure drops the fields that it no longer has. The hash shows whether they mattered.
  expect(actions).toMatchObject(opened.shared.history.actions);
  const { entries, error } = run(scenario, opened.shared.history);
  expect(error).toBeUndefined();
  expectSameReplay(figure, link, behaviorHash(entries));
}

const links = releasesWith('links.json')
  .flatMap((release) => Object.entries<string>(readFixture(release, 'links.json')))
  .filter(([figure]) => !isReplaced(figure));

for (const figure of new Set(links.map(([id]) => id))) {
  const page = chapterScenarios.find(({ scenario }) => scenario.id === figure)?.page;
  test(`${page ? `${page}: ` : ''}the links to the figure ${figure}`, () => {
    const own = links.filter(([id]) => id === figure).map(([, link]) => link);
    for (const link of new Set(own)) checkLink(figure, link);
  });
}

const setups = await liveSetupsIn(process.cwd());
const liveLinks = releasesWith('live-links.json')
  .flatMap((release) => readFixture(release, 'live-links.json'))
  .filter(({ moment }) => !isReplaced(moment.history.setup));

for (const [link, moment] of new Map(liveLinks.map((one) => [one.link, one.moment])))
  test(`the link to the live cluster ${moment.history.setup}, seed ${moment.history.seed}`, () => {
    const { setup: id, seed } = moment.history;
    const setup = REPLAY_IDS.includes(id)
      ? replaySetup(id, seed)
      : setups.find((one) => one.id === id);
    assert(setup, REMOVED);
    const opened = openLiveLink(link, setup);
    if (typeof opened === 'string') return expectOutdated(link, versionOf(id), opened);
    expect(opened).toEqual(moment);
    const live = new LiveRun(setup, moment.history);
    live.advanceTo(moment.atTicks);
    expectSameReplay(setup.id, link, behaviorHash(live.entries));
  });

test('every link that was replayed has a recorded hash', () => {
  expectGolden('hashes/links.json', Object.fromEntries(Object.entries(hashes).sort()));
});
