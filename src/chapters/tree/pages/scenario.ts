// Scenarios: lookups and inserts in a small SQLite table, and lookups in a large one.

import recorded from '../../../../content/recorded/sqlite/pages.json' with { type: 'json' };
import { integer, oneOf } from '../../../kit/play/action-schema.ts';
import { defineScenario } from '../../../kit/play/scenario.ts';
import { grouped } from '../../../kit/text/format.ts';
import { type Recording, type Replay, Results } from '../../../systems/sql/sqlite/replay.ts';
import { open, STORIES } from './histories.ts';
import {
  type Action,
  EMPTY,
  LARGE_ROWS,
  type PagesEvent,
  type PagesState,
  project,
  SAMPLE_LOOKUPS,
  type Table,
} from './state.ts';
import { events, narrate } from './story.ts';

/** A longer key would not fit in a leaf on a phone. */
export const KEY_MAX = 999;

export const results = new Results<Action, PagesEvent>(
  recorded as Recording<PagesEvent>,
  () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' }),
);

function treeScenario(id: string, table: Table, prompt: string) {
  return defineScenario<Replay<Action, PagesEvent>, Action, PagesState, PagesEvent>({
    id,
    actions: {
      open: {
        label: 'Open another table',
        fields: { table: oneOf<Table>(table === 'small' ? ['full-leaf', 'full-root'] : []) },
      },
      find: { label: ({ key }) => `Look up ${key}`, fields: { key: integer(1, LARGE_ROWS) } },
      insert: { label: ({ key }) => `Insert ${key}`, fields: { key: integer(1, KEY_MAX) } },
      sample: `${grouped(SAMPLE_LOOKUPS)} lookups`,
    },
    ...results.startingWith(open(table)),
    buttons: () => [{ action: STORIES[table][0]! }],
    initial: EMPTY,
    project,
    events,
    narrate,
    prompt,
  });
}

export const pageTree = treeScenario(
  'page-tree',
  'small',
  'These are the pages of a real SQLite table. Look up key 42, or type a key of your own.',
);
export const largeTree = treeScenario(
  'large-tree',
  'large',
  `This table has ${grouped(LARGE_ROWS)} rows, and the drawing shows only the pages near one key. Look up any key.`,
);
export const fillLeaves = treeScenario(
  'fill-leaves',
  'gaps',
  'A leaf holds four rows. Type a key, and insert it.',
);
