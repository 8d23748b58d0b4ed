// The code behind the steps of the round trips figure.

import { type Breakpoints, plain } from '../../../kit/play/breakpoint.ts';
import sql from '../../../systems/sql/common-breakpoints.ts';

const APPLICATION = 'src/chapters/sql/joins/methods.ts';

export default {
  fetch: {
    ...sql['sql.fetch'],
    note: 'The server looks up all of the customers itself, before it responds.',
  },
  batch: {
    path: APPLICATION,
    symbol: 'METHODS',
    line: 'const customers',
    values: ['orders.length', 'customers.length'],
  },
  list: {
    path: APPLICATION,
    symbol: 'listOrders',
    line: 'yield LATEST',
    values: ['orders.length'],
  },
  loop: {
    path: APPLICATION,
    symbol: 'METHODS',
    line: 'const [customer]',
    values: [plain('id'), plain('customerId'), plain('customer')],
  },
} satisfies Breakpoints;
