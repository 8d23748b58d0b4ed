// The lab's sample data, and the statements that it offers as buttons.

import type { ShopSize } from '../../systems/sql/shop.ts';
import { type Connection, type RunAction, runAction } from './actions.ts';

export const SEED = 1;
/** Almost every customer has six orders. */
export const SHOP: ShopSize = { customers: 1_666, orders: 10_000 };
export const OPENING_QUERY = 'SELECT * FROM customers WHERE id = 42';

export interface Example {
  readonly label: string;
  readonly action: RunAction;
}

/** Examples to run in order. */
export interface Guide {
  readonly name: string;
  readonly examples: readonly Example[];
}

const FIND_ORDERS = runAction('SELECT * FROM orders WHERE customer_id = 42');
const CREATE_INDEX = runAction('CREATE INDEX by_customer ON orders (customer_id)', 'A', true);

export const SLOW_QUERY: Guide = {
  name: 'Crash',
  examples: [
    { label: 'Run a slow query', action: FIND_ORDERS },
    { label: 'Add an index during a crash', action: CREATE_INDEX },
    { label: 'Run the query again', action: FIND_ORDERS },
  ],
};

export const CONFLICT: Guide = {
  name: 'Conflict',
  examples: [
    {
      label: 'A begins and updates',
      action: runAction('BEGIN; UPDATE orders SET total = total + 10 WHERE id = 7'),
    },
    {
      label: 'B updates the same row',
      action: runAction('UPDATE orders SET total = 0 WHERE id = 7', 'B'),
    },
    { label: 'A tries to commit', action: runAction('COMMIT') },
  ],
};

export const EXAMPLES: readonly Example[] = [
  { label: 'Run a slow query', action: FIND_ORDERS },
  {
    label: 'Join',
    action: runAction(
      'SELECT o.id, c.name, o.total FROM orders o JOIN customers c ON c.id = o.customer_id WHERE o.id > 9995',
    ),
  },
  {
    label: 'Group',
    action: runAction('SELECT status, count(*), sum(total) FROM orders GROUP BY status'),
  },
  {
    label: 'Insert',
    action: runAction(
      "INSERT INTO orders (customer_id, status, day, total) VALUES (7, 'new', 3334, 25) RETURNING *",
    ),
  },
  { label: 'Typo', action: runAction('SELECT id, totl FROM orders') },
];

export const GUIDES: readonly Guide[] = [SLOW_QUERY, CONFLICT];

/** Reports whether a text is one of the lab's own statements, which need the sample. */
export function isExample(text: string): boolean {
  const examples = [...EXAMPLES, ...GUIDES.flatMap((guide) => guide.examples)];
  return text === OPENING_QUERY || examples.some(({ action }) => action.text === text);
}

/** Returns the number of a guide's steps that the statements include, in order. */
export function stepsTaken(
  { examples }: Guide,
  statements: readonly { readonly who: Connection; readonly text: string }[],
): number {
  let taken = 0;
  for (const { who, text } of statements) {
    const next = examples[taken]?.action;
    if (next?.who === who && next.text.endsWith(text)) taken++;
  }
  return taken;
}
