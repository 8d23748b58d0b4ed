// The figures of the chapter on change streams, and the statements that its page makes.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { memoryFiles, open } from '../../../../engine/index.ts';
import { flightsAt } from '../../../../src/chapters/operation/change-streams/flights.ts';
import {
  CHANGE,
  CHANGE_TWICE,
  dualWrite,
  emails,
  FINISH,
  KILL,
  redelivery,
  STREAM,
  trialWith,
  type WriteAction,
} from '../../../../src/chapters/operation/change-streams/scenario.ts';
import { emailsOf } from '../../../../src/chapters/operation/change-streams/trials.ts';
import {
  KEYS,
  priceText,
  staleIn,
} from '../../../../src/chapters/operation/change-streams/world.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { actionsAt, scriptOf } from '../../../../src/kit/play/history.ts';
import { sentencesAfter } from '../sentences.ts';

const staleAfter = (...actions: WriteAction[]) =>
  staleIn(resultOfRun(dualWrite, actions).state).map(priceText);

const historyOf = (actions: readonly WriteAction[]) => ({ ...scriptOf(dualWrite), actions });

test('a kill between the writes leaves a stale price, until another write replaces it', () => {
  expect(staleAfter(CHANGE_TWICE, FINISH)).toEqual([]);
  expect(staleAfter(CHANGE_TWICE, KILL, FINISH, KILL)).toEqual(['tea $12']);
  expect(staleAfter(CHANGE_TWICE, KILL, CHANGE, FINISH)).toEqual([]);
});

test('the change stream repairs the cache, and keeps it correct through later kills', () => {
  expect(staleAfter(CHANGE, KILL, CHANGE, KILL, STREAM)).toEqual([]);
  expect(staleAfter(STREAM, CHANGE, KILL, CHANGE, CHANGE, KILL)).toEqual([]);
});

test('the suggested presses show the stale price, its repair and a harmless kill', () => {
  const actions: WriteAction[] = [];
  while (actions.length < 5) {
    const buttons = dualWrite.buttons(resultOfRun(dualWrite, actions).state);
    actions.push(buttons.find((one) => one.isSuggested && !one.unavailable)!.action);
  }
  expect(actions).toEqual([CHANGE_TWICE, KILL, STREAM, CHANGE, KILL]);
});

test.each([
  ['dual writes', [CHANGE_TWICE, FINISH, CHANGE, KILL, CHANGE, FINISH]],
  ['a change stream', [CHANGE_TWICE, KILL, STREAM, CHANGE, CHANGE, FINISH]],
  ['a stream that starts between the writes', [CHANGE_TWICE, STREAM]],
])(
  'with %s, a kill at any event keeps what was sent, and loses the rest',
  { tags: 'extended' },
  (_, actions) => {
    const whole = checkRewind(dualWrite, historyOf(actions));
    for (let cursor = 0; cursor <= whole.entries.length; cursor++) {
      const drawn = whole.entries[cursor - 1]?.event.view ?? dualWrite.initial;
      if (drawn.down) continue;
      const killed = actionsAt(whole, cursor, KILL);
      const { entries } = checkRewind(dualWrite, historyOf(killed));
      const held = entries.at(-1)!.event.view;
      const teaOf = (store: 'database' | 'cache') =>
        drawn.writes?.find(({ to, stage }) => to === store && stage === 'sent')?.price[1] ??
        new Map(drawn[store]).get('tea');
      const [paid, seen] = [teaOf('database'), teaOf(drawn.isStreaming ? 'database' : 'cache')];
      expect([held.database.at(-1), held.cache.at(-1)]).toEqual([
        ['tea', paid],
        ['tea', seen],
      ]);
      expect(held.log.at(-1)?.[0]?.[1] ?? '10').toBe(paid);
      const said = sentencesAfter(dualWrite, (player) => player.actInstead(killed));
      expect(said.at(-1)).toContain(
        paid === seen ? 'the cache matches the database' : `see $${seen} and pay $${paid}`,
      );
      // A card that is in flight continues on its route.
      const [flight] = flightsAt(whole.entries, cursor);
      if (flight && flight.text !== 'OK' && whole.entries[cursor - 1]?.event.type !== 'sync.apply')
        expect(flightsAt(entries, cursor + 1)).toEqual([flight]);
    }
  },
);

test('each card of a trial carries the price that the cache then has', () => {
  const { entries } = resultOfRun(emails, [trialWith('after', 'position and product')]);
  const applied = entries.filter(({ event }) => event.type === 'sync.apply');
  const carried = applied.map(({ index }) => flightsAt(entries, index)[0]?.text);
  expect(carried).toEqual(['tea $8', 'mug $12', 'mug $12', 'tea $9', 'tea $8']);
  for (const [nth, { event }] of applied.entries())
    expect(event.view.cache.map(priceText)).toContain(carried[nth]);
});

test.each([
  ['after', ['tea $8', 'mug $12', 'mug $12'], []],
  ['before', ['tea $8'], ['mug $15']],
] as const)('a consumer that saves its position %s applying crashes', (saves, inbox, stale) => {
  const { state } = resultOfRun(redelivery, [trialWith(saves)]);
  expect(state.inbox.map(priceText)).toEqual(inbox);
  expect(staleIn(state).map(priceText)).toEqual(stale);
});

test.each([
  ['before', 'none', ['never sent']],
  ['after', 'none', ['delivered', 'duplicate']],
  ['after', 'position', ['delivered', 'repeat ignored']],
] as const)('saving %s with the key %s marks the emails of commit 2', (saves, key, fates) => {
  const { entries } = resultOfRun(redelivery, [trialWith(saves, key)]);
  expect(emailsOf(entries).map(({ fate }) => fate)).toEqual(['delivered', ...fates]);
});

test.each(KEYS)('the exercise narrates the key %s', { tags: 'extended' }, (key) => {
  for (const saves of ['before', 'after'] as const)
    checkRewind(emails, { ...scriptOf(emails), actions: [trialWith(saves, key)] });
});

test('the page’s consumer copies the data, and later resumes from its position', async () => {
  const page = readFileSync('content/docs/operation/change-streams.mdx', 'utf8');
  const code = /```js\n(await db\.retainChanges[^`]+)/.exec(page)![1];
  const consume = new Function('db', 'cache', `return (async () => { ${code} })()`);
  const openInMemory = () => open({ files: memoryFiles(), encoding: 'utf8' });
  const [first, cache] = [await openInMemory(), await openInMemory()];
  // The loop would otherwise wait for further commits.
  const db = {
    retainChanges: () => first.retainChanges(),
    changes: (options: { after?: string }) => first.changes({ ...options, follow: false }),
  };
  await first.put('tea', '10');
  await consume(db, cache);
  expect(await cache.get('tea')).toBe('10');
  await cache.put('tea', 'not copied again');
  await first.put('mug', '15');
  await consume(db, cache);
  expect(await cache.getMany(['tea', 'mug'])).toEqual(['not copied again', '15']);
  await Promise.all([first.close(), cache.close()]);
});

test('a restored database refuses the position of the original', async () => {
  await using original = await open({ files: memoryFiles() });
  await original.retainChanges();
  await original.put('tea', '10');
  const files = memoryFiles();
  await original.checkpoint(files);
  await original.put('tea', '14');
  const after = (await original.changeLog())?.newest;
  await using restored = await open({ files });
  await restored.retainChanges();
  const commits = restored.changes({ after, follow: false })[Symbol.asyncIterator]();
  await expect(commits.next()).rejects.toMatchObject({ code: 'FERRIS_POSITION_UNKNOWN' });
});
