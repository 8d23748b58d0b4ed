// Scenarios: two transactions change different orders, with or without an index. In the chapter's
// figure two customers redeem a discount. In the exercise, Ann ships the oldest paid orders.

import type { Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { Context, Scenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/ui/format.ts';
import { sqlCaption } from '../../../kit/worlds/sql/captions.ts';
import type { ReadEvent } from '../../../kit/worlds/sql/events.ts';
import { initialState, ordersText, overlaps, projectRace, type RaceState } from './state.ts';
import { type Race, type RaceEvent, runRace } from './world.ts';

export const COLUMNS = ['customer_id', 'status', 'day'] as const;

export interface RaceAction {
  readonly do: 'race';
  /** The indexed columns. */
  readonly columns: readonly string[];
  /** The name of Bob's transaction. */
  readonly bob: string;
}

export type RaceScenario = Scenario<Context<RaceEvent>, RaceAction, RaceState, RaceEvent>;

export const race = (bob: string, ...columns: string[]): RaceAction => ({
  do: 'race',
  columns,
  bob,
});

const discount = (customerId: number) =>
  `UPDATE orders SET total = total - 5 WHERE customer_id = ${customerId}`;
const order = (customerId: number) => `INSERT INTO orders VALUES (13, ${customerId}, 'new', 5, 20)`;

export const ownOrders: RaceScenario = {
  ...raceScenario('own-orders', discount(1), {
    updates: [discount(2)],
    inserts: [order(2)],
    'inserts for Ann': [order(1)],
  }),
  posed: () => [
    'Ann and Bob changed different orders, but Ann had to read Bob’s to find her own, so she aborts. Would an index help?',
  ],
};

export const shipping: RaceScenario = raceScenario(
  'shipping',
  "UPDATE orders SET status = 'sent' WHERE status = 'paid' AND day <= 2",
  { edits: ['DELETE FROM orders WHERE id = 4', 'UPDATE orders SET total = 30 WHERE id = 9'] },
);

/** @param bobs Bob's possible transactions by name, starting with the initial one */
function raceScenario(id: string, ann: string, bobs: Record<string, string[]>): RaceScenario {
  const first = race(Object.keys(bobs)[0] as string);
  const raceOf = ({ columns, bob }: RaceAction): Race => ({
    columns,
    statements: { Ann: [ann], Bob: bobs[bob] ?? [] },
  });
  return {
    id,
    version: 1,
    seed: 1,
    script: [first],
    create: (context) => context,
    apply: ({ trace }, action) => runRace(raceOf(action), trace),
    initial: initialState(raceOf(first)),
    project: projectRace,
    opening: ['Ann and Bob are about to change different orders at the same time.'],
    narrate,
    caption,
    mark: ({ event }) => {
      if (event.type !== 'race.commit') return undefined;
      return event.conflict
        ? { kind: 'error', label: `${event.who} aborts` }
        : { kind: 'write', label: `${event.who} commits` };
    },
    label: ({ columns, bob }) => `Bob ${bob}; index: ${columns.join(', ') || 'none'}`,
    // The controls are on the stage, because they replace the whole run.
    buttons: () => [],
    parse(given) {
      const { do: verb, columns, bob } = (given ?? {}) as Record<string, unknown>;
      if (verb !== 'race' || typeof bob !== 'string' || !Object.hasOwn(bobs, bob)) return undefined;
      return isIndex(columns) ? race(bob, ...columns) : undefined;
    },
  };
}

function isIndex(columns: unknown): columns is string[] {
  if (!Array.isArray(columns) || new Set(columns).size < columns.length) return false;
  return columns.every((column) => COLUMNS.includes(column));
}

function narrate(passage: Passage<RaceAction, RaceState, RaceEvent>): StepDrafts {
  const [bobCommits, annCommits] = passage.all('race.commit');
  const annWrites = passage.all('sql.write').findLast(({ event }) => event.who === 'Ann');
  const read = passage.find('sql.read', ({ event }) => event.who === 'Ann');
  return [
    read && { caption: readCaption(read.event), until: annWrites ?? read, focus: 'Ann' },
    bobCommits && {
      caption: `Meanwhile, Bob writes ${ordersText(passage.after.Bob.writes)} and commits.`,
      until: bobCommits,
      focus: 'Bob',
    },
    annCommits && { caption: caption(annCommits, passage.after), focus: 'Ann' },
  ];
}

function caption({ event }: Recorded<RaceEvent>, state: RaceState): Caption {
  switch (event.type) {
    case 'race.begin':
      return event.race.columns.length === 0
        ? ['The orders are stored in the order of their IDs, and have no other index.']
        : ['The orders have an index on ', { code: event.race.columns.join(', ') }, '.'];
    case 'sql.read':
      return readCaption(event);
    case 'sql.write':
      return [`${event.who} writes ${ordersText(event.writes)}, but has not committed yet.`];
    case 'race.commit':
      if (event.conflict) return abortCaption(state);
      return event.who === 'Bob'
        ? ['Bob commits first, so nothing that he read can have changed.']
        : [
            'Both transactions are ',
            { concept: 'committed' },
            ', because Bob wrote nothing inside the ranges that Ann read.',
          ];
    default:
      return sqlCaption(event);
  }
}

function readCaption({ who, kind, source, keyCount }: ReadEvent): Caption {
  if (kind === 'get') return [`${who} looks up ${plural(keyCount, 'order')} by ID.`];
  return source.kind === 'index'
    ? [`${who} scans one range of the index, and finds ${plural(keyCount, 'entry', 'entries')}.`]
    : [`${who} scans all ${keyCount} orders, because no index can find the matching ones.`];
}

function abortCaption(state: RaceState): Caption {
  const writes = overlaps(state);
  const where = writes.some(({ source }) => source.kind === 'table')
    ? 'the part of the table'
    : 'the range of the index';
  return [
    { concept: 'corrupt', text: 'Ann aborts' },
    `, because Bob wrote ${ordersText(writes)} in ${where} that she read.`,
  ];
}
