// Tests the planning and playing of cues, also on a cluster, a recording and a figure with a worker.

import { beforeEach, expect, test, vi } from 'vitest';
import { crashTransfer } from '../../../../src/chapters/distribution/commit/crash-scenario.ts';
import { replication } from '../../../../src/chapters/distribution/replication/scenario.ts';
import { heapPage } from '../../../../src/chapters/sql/vacuum/scenario.ts';
import { memtable } from '../../../../src/chapters/tree/memtable/scenario.ts';
import { type Cue, planCue } from '../../../../src/kit/cue/cue.ts';
import { isShowing } from '../../../../src/kit/cue/marks.ts';
import { type AnyPlayer, Player } from '../../../../src/kit/play/player.svelte.ts';
import { captionText } from '../../../../src/kit/text/caption.ts';
import { captionFor } from '../../../support/captions.ts';
import { checkCues } from '../../../support/page-cues.ts';

const FLUSH: Cue = { of: memtable, play: { do: 'flush' }, steps: 2, outcome: '5' };
const FREEZES = captionFor(memtable, { play: [{ do: 'flush' }], step: 1 });
/** The details of the memtable's six entries precede this step. */
const WRITES = captionFor(memtable, { play: [{ do: 'flush' }], step: 8 });

beforeEach(() => {
  vi.stubGlobal('requestAnimationFrame', () => 1);
  vi.stubGlobal('cancelAnimationFrame', () => {});
});

/** Plays a cue to its end, and returns the captions that appeared. */
async function play(player: AnyPlayer, cue: Cue): Promise<string[]> {
  await player.showCue(planCue(cue).plan, true);
  const captions = new Set<string>();
  while (player.playing) {
    player['tick'](100);
    captions.add(captionText(player.caption));
  }
  return [...captions].filter(Boolean);
}

test.each<[Partial<Cue>, RegExp | string]>([
  [{ outcome: '4 of the 6 entries' }, `promises 4 of the 6 entries, but stops at “${WRITES}”`],
  [{ outcome: WRITES.replace(/^.*?\w(?=\w)/, '') }, /promises/], // begins inside a word
  [{ outcome: [/./, () => false] }, /promises/],
  [{ outcome: [] }, /states no outcome/],
  [{ steps: 6 }, `has no step 6\n  1. ${FREEZES}`],
  [{ play: { do: 'fly' } }, /not a valid action/],
])('a cue with %o is rejected', (change, message) => {
  expect(() => planCue({ ...FLUSH, ...change })).toThrow(message);
});

test('the check of a page names each wrong cue', { tags: 'extended' }, async () => {
  const source = `import { FLUSH, memtable } from '#src/chapters/tree/memtable/scenario.ts';

<Cue of={memtable} play={FLUSH} outcome={({ frozen }) => !frozen}>Right</Cue>

- <Cue of={memtable} play={FLUSH} outcome="THIS IS FALSE">Flush *now*</Cue>`;
  expect(await checkCues('page.mdx', source)).toEqual({
    count: 2,
    problems: [
      expect.stringMatching(/“Flush now” in page.mdx is wrong: it promises THIS IS FALSE/),
    ],
  });
});

test('a cue plays only its steps, and Play then continues to the end', async () => {
  const player = new Player(memtable);
  expect(await play(player, FLUSH)).toEqual([expect.stringMatching(/copied/), WRITES]);
  expect(isShowing(player, planCue(FLUSH).plan, false)).toBe(true);
  player.play();
  while (player.playing) player['tick'](100);
  expect(player.cursor).toBe(player.length);
  expect(isShowing(player, planCue(FLUSH).plan, false)).toBe(false);
});

test('cues share a branch, which becomes the reader’s when they extend it', async () => {
  const player = new Player(memtable);
  const names = () => player.branches.list.map(({ name }) => name);
  await play(player, FLUSH);
  await play(player, FLUSH);
  expect(names()).toEqual(['script', 'from the text']);
  player.act({ do: 'put', key: 'tuna' });
  await play(player, FLUSH);
  expect(names()).toEqual(['script', 'your run: Put tuna', 'from the text']);
});

const REPAIR = [
  { do: 'tell', state: 'divergent logs' },
  { do: 'heal', forTicks: 400_000 },
];

test.each<[string, Cue]>([
  ['a cluster', { of: replication, play: REPAIR, outcome: /./ }],
  [
    'a recording',
    { of: heapPage, given: [{ do: 'update' }], play: { do: 'vacuum' }, outcome: /./ },
  ],
])('a cue on %s has the same result after any presses', { tags: 'extended' }, async (_, cue) => {
  const [fresh, used] = [new Player(cue.of), new Player(cue.of)];
  for (const { action } of used.buttons) used.act(action);
  const { history } = used.run;
  expect(await play(used, cue)).toEqual(await play(fresh, cue));
  expect(used.stateHash()).toBe(fresh.stateHash());
  expect(used.branches.list.map((branch) => branch.history)).toContain(history);
});

test('a cue waits for a figure’s worker, and gives way to a later cue', async () => {
  const waiting: (() => void)[] = [];
  const preload = () => new Promise<void>((resolve) => waiting.push(resolve));
  const player = new Player({ ...memtable, preload });
  const [early, late] = [
    play(player, { ...FLUSH, steps: 1, outcome: FREEZES }),
    play(player, FLUSH),
  ];
  waiting[1]!();
  expect(await late).toHaveLength(2); // the step's phrase, and then its sentence
  waiting[0]!();
  expect(await early).toEqual([]);
  expect(captionText(player.caption)).toBe(WRITES);
});

test('a stage is not marked while another cue plays a different action of its kind', async () => {
  const put = (key: string) => ({
    of: memtable,
    given: [],
    play: { do: 'put', key },
    outcome: key,
  });
  const player = new Player(memtable);
  await play(player, put('eel'));
  expect(isShowing(player, planCue(put('crab')).plan, true)).toBe(false);
});

test('a followed cue shows its last step at once, and the reader’s run stays one press away', () => {
  const player: AnyPlayer = new Player(memtable);
  const { plan } = planCue(FLUSH);
  player.showCue(plan, false);
  expect([player.playing, player.isFollowing, player.hasRunAside]).toEqual([false, true, false]);
  expect(captionText(player.caption)).toBe(WRITES);
  player.leaveCue();
  expect(player.isPrompting).toBe(true);

  player.act({ do: 'put', key: 'tuna' });
  player.seek(player.length - 1);
  const own = player.stateHash();
  for (const _cue of [1, 2]) player.showCue(plan, false);
  expect(player.hasRunAside).toBe(true);
  player.back();
  expect(player.isFollowing).toBe(false);
  player.leaveCue();
  expect(player.stateHash()).toBe(own);
});

test('Back and Replay leave out the setup, but a link into it opens', () => {
  const player = new Player(replication);
  const opening = player.cursor;
  expect(player.start).toBe(opening);
  player.seek(player.length);
  for (let presses = 0; presses < 20; presses++) player.back();
  expect(player.cursor).toBe(opening);
  player.seek(player.length);
  player.play();
  expect(player.cursor).toBe(opening);

  player.visit(player.run.history, 30);
  expect([player.cursor, player.start]).toEqual([30, 0]);
  player.reset();
  expect(player.start).toBe(opening);
});

test('Back in “Distributed commit” never shows an empty bank', () => {
  const player = new Player(crashTransfer);
  const { cursor } = player;
  player.back();
  expect(player.cursor).toBe(cursor);
});
