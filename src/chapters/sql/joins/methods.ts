// Three ways for an application to list the latest orders with their customers' names.

/** Values are SQL literals. */
export type Rows = readonly (readonly string[])[];

/** The customer's name by order ID, in the order of the list. A name is absent until it is loaded. */
export type Page = Map<string, string | undefined>;

/** Yields each query, and resumes with its rows. */
export type Queries = Generator<string, void, Rows>;

export const ORDER_COUNT = 100;

export const METHOD_NAMES = ['loop', 'join', 'batch'] as const;
export type MethodName = (typeof METHOD_NAMES)[number];

const LATEST = `SELECT id, customer_id FROM orders ORDER BY id DESC LIMIT ${ORDER_COUNT}`;

export const joinQuery = (orderCount: number): string =>
  'SELECT o.id, c.name FROM orders o JOIN customers c ON c.id = o.customer_id ' +
  `ORDER BY o.id DESC LIMIT ${orderCount}`;

export const METHODS: Readonly<Record<MethodName, (page: Page) => Queries>> = {
  *loop(page) {
    for (const [id = '', customerId] of yield* listOrders(page)) {
      const [customer] = yield `SELECT name FROM customers WHERE id = ${customerId}`;
      page.set(id, customer?.[0]);
    }
  },
  *join(page) {
    for (const [id = '', name] of yield joinQuery(ORDER_COUNT)) page.set(id, name);
  },
  *batch(page) {
    const orders = yield* listOrders(page);
    const ids = orders.map(([, customerId]) => customerId).join(', ');
    const customers = yield `SELECT id, name FROM customers WHERE id IN (${ids})`;
    const names = new Map(customers.map(([id, name]) => [id, name]));
    for (const [id = '', customerId] of orders) page.set(id, names.get(customerId));
  },
};

/** Puts the orders on the page without their names, and returns their rows. */
function* listOrders(page: Page): Generator<string, Rows, Rows> {
  const orders = yield LATEST;
  for (const [id = ''] of orders) page.set(id, undefined);
  return orders;
}
