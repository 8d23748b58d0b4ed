// The code behind the steps that several SQL figures share.

import { type Breakpoints, labeled, plain } from '../../kit/play/breakpoint.ts';

const WRITER = 'engine/sql/modify/table-writer.ts';
const QUERY = 'engine/sql/query';

export default {
  'sql.row': {
    path: WRITER,
    symbol: 'TableWriter.change',
    line: 'pending.put(',
    values: [labeled('after.key', 'after.row[0]'), 'after.row'],
  },
  'sql.entry': {
    path: WRITER,
    symbol: 'TableWriter.change',
    line: 'yield* addEntry(',
    values: [
      plain('table.indexes', 'table.indexes.map(({ name }) => name)'),
      plain('index', 'index.name'),
      labeled('added', '[after.row[index.parts[0].column], after.row[0]]'),
    ],
  },
  'sql.fetch': {
    path: 'engine/sql/query/scan.ts',
    symbol: 'Scan.#fetch',
    line: "yield { kind: 'get'",
    values: ['source.table', 'keys.length'],
  },
  'query.plan': {
    path: `${QUERY}/index.ts`,
    symbol: 'planSelect',
    line: 'return createQuery(',
    note: 'The planner resolves the names in the query, and then builds its operators.',
    values: [plain('query.columns', 'query.columns.map(({ name }) => name)')],
  },
  'query.filter': {
    path: `${QUERY}/streaming.ts`,
    symbol: 'Filter.#filter',
    line: 'const positions',
    note: 'A column that the query does not use is null.',
    values: ['rows[0]', 'positions.length'],
  },
  'query.stop': {
    path: `${QUERY}/streaming.ts`,
    symbol: 'Limit.run',
    line: 'return this.#emitPart(',
    note: 'Once seen reaches end, the limit returns false to its input, and the scan stops.',
    values: ['seen', 'end'],
  },
  'query.sort': {
    path: `${QUERY}/sort.ts`,
    symbol: 'Sort.#sort',
    line: 'cutoff !== undefined',
    note: 'With a limit, a row is kept only if it precedes the cutoff.',
    values: [
      labeled('row', 'row.slice(0, 2)'),
      labeled('cutoff', 'cutoff?.slice(0, 2)'),
      'kept.length',
    ],
  },
  'query.group': {
    path: `${QUERY}/aggregate.ts`,
    symbol: 'Aggregate.#add',
    line: 'accumulator.add(values)',
    values: ['group.key', 'values', 'groups.size'],
  },
  'query.build': {
    path: `${QUERY}/hash-table.ts`,
    symbol: 'HashTable.add',
    line: 'const bucket',
    note: 'A nested loop has no join key, so all of its rows go into one bucket.',
    values: ['values', labeled('bucket.length', 'bucket?.length ?? 0')],
  },
  'query.pair': {
    path: `${QUERY}/join.ts`,
    symbol: 'Join.#emitMatches',
    line: 'const matches',
    note: 'A candidate has the columns of an order, followed by those of a customer.',
    values: ['candidates[0]', 'matches.length'],
  },
  'query.output': {
    path: `${QUERY}/operator.ts`,
    symbol: 'Operator.emitAll',
    line: 'yield* this.emit(',
    note: 'The operator has consumed all of its input, and now sends the rows that it holds.',
    values: ['rows.length'],
  },
} satisfies Breakpoints;
