// The code behind the steps of the pagination figure.

import { type Breakpoints, labeled, plain } from '../../../kit/play/breakpoint.ts';
import sql from '../../../systems/sql/common-breakpoints.ts';

const LIMIT = {
  path: 'engine/sql/query/streaming.ts',
  symbol: 'Limit.run',
  line: 'const taken',
  values: [
    labeled('rows read', 'seen + rows.length'),
    labeled('start (the OFFSET)', 'start'),
    'taken.length',
  ],
};

export default {
  'shop.page': [
    { ...LIMIT, for: { method: 'offset' } },
    { ...LIMIT, for: { number: 1 } },
    {
      path: 'engine/sql/query/key-ranges.ts',
      symbol: 'boundedRange',
      line: 'const range = isLower',
      values: [plain('column', 'bounds[position].column'), 'operator', 'bound.value'],
    },
  ],
  'shop.insert': {
    ...sql['sql.row'],
    note: 'Pages start at the highest key, so this row now comes before all of the others.',
  },
  'shop.delete': {
    ...sql['sql.row'],
    line: 'pending.delete(',
    values: [labeled('before.key', 'before.row[0]')],
  },
} satisfies Breakpoints;
