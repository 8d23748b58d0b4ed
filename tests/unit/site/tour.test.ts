// Tests that the home page tour still matches its text after changes to the engine or a figure.

import { expect, test } from 'vitest';
import { decodeLink } from '../../../src/player/link.ts';
import { addressOf, momentOf, stops } from '../../../src/site/tour.ts';

/** What each stop speaks of, in the order of the tour. */
const EVENTS = [
  { type: 'store.open.end', records: 3 }, // order 0, and two of the three
  { type: 'log.outcome', case: 'tolerate-torn-tail', error: { code: 'FERRIS_CORRUPTION' } },
  { type: 'manifest.edit', added: [4] },
  { type: 'raft.role', role: 'leader', leader: 4 },
  { type: 'raft.truncate' },
  { type: 'transaction.end', call: 'sum', outcome: 'committed', value: '200' },
];

test.each(stops.map((stop, at) => ({ stop, at, title: stop.title })))('$title', ({ stop, at }) => {
  const { entries, cursor } = momentOf(stop);
  expect(entries[cursor - 1]?.event).toMatchObject(EVENTS[at] ?? {});
  const [, fragment = ''] = addressOf(stop).split('/#');
  expect(decodeLink(`#${fragment}`, stop.scenario)).toMatchObject({ ok: true, shared: { cursor } });
});
