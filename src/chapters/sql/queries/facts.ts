// Records the plan that the chapter quotes.

import { recorded } from '../../../kit/recorded.ts';
import { QUERIES, SETUP } from '../../../systems/sql/query/queries.ts';
import { openDatabase, planOf } from '../../../systems/sql/recorded-connection.ts';

export const LIMIT_PLAN = recorded('queries/limit-plan', () =>
  planOf(openDatabase(SETUP), QUERIES.limit.text),
);
