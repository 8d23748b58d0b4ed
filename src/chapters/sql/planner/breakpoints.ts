// The code behind the steps of the stale statistics figure.

import { type Breakpoints, labeled, plain } from '../../../kit/play/breakpoint.ts';
import sql from '../../../systems/sql/common-breakpoints.ts';

const ESTIMATE = {
  path: 'engine/sql/plan/optimize/estimate.ts',
  symbol: 'equalityShare',
  line: 'return entry.share',
  when: "values[0] === 'new'",
  note: 'The estimate for by_status comes from this share, which only ANALYZE updates.',
  values: [
    'values',
    plain('entry.share', "(100 * entry.share).toFixed(1) + '% of the analyzed rows'"),
  ],
};

export default {
  estimate: ESTIMATE,
  stale: {
    ...ESTIMATE,
    note: 'This share predates the import, so by_status still seems to have almost no new orders.',
  },
  analyzed: {
    ...ESTIMATE,
    note: 'With this share, by_status has far more entries to read, so the planner uses by_customer.',
  },
  'orders.analyze': {
    path: 'engine/sql/statistics/distribution.ts',
    symbol: 'KeySample.summarize',
    line: 'const common',
    when: "common.some(({ values }) => values[0] === 'new')",
    values: [
      'this.sampledRows',
      plain('common', "common.map(({ values, count }) => values + ': ' + count)"),
    ],
  },
  'orders.plan': {
    path: 'engine/sql/plan/optimize/access-path.ts',
    symbol: 'chooseAccessPath',
    line: 'cost < best.cost',
    when: 'path === paths.at(-1)',
    values: [
      plain(
        'entries',
        "paths.filter(({ kind }) => kind === 'index').map(({ index, size }) => index.name + ': ' + Math.round(size.entries))",
      ),
      plain('cost', "path.index.name + ': ' + Math.round(cost)"),
      plain('best.cost', "best.path.index.name + ': ' + Math.round(best.cost)"),
    ],
  },
  import: { ...sql['sql.entry'], when: "index.name === 'by_status'" },
  discard: {
    path: 'engine/sql/query/scan.ts',
    symbol: 'Scan.#sendBatch',
    line: 'yield* sink(',
    when: 'batch.rows.length > 0',
    values: [
      plain('path.index.name'),
      labeled('discarded in this batch', 'batch.discarded'),
      'batch.rows.length',
    ],
  },
} satisfies Breakpoints;
