// The code behind the steps of the scattered rows figure.

import { type Breakpoints, labeled } from '../../../../kit/play/breakpoint.ts';

export default {
  choice: {
    path: 'engine/sql/plan/optimize/access-path.ts',
    symbol: 'chooseAccessPath',
    line: 'cost < best.cost',
    note: 'Without an index, the only path is a scan of the primary key.',
    values: [labeled('paths', 'paths.map(({ kind }) => kind)'), 'path.kind', 'readsEveryRow(path)'],
  },
  discard: {
    path: 'engine/sql/query/scan.ts',
    symbol: 'Scan.#sendBatch',
    line: 'yield* sink(',
    values: [labeled('rows read', 'batch.size'), 'batch.discarded', 'batch.rows.length'],
  },
  build: {
    path: 'engine/sql/schema/index-build.ts',
    symbol: 'indexRange',
    line: 'yield* addEntries(',
    values: ['build.index.name', 'rows', 'entries.length'],
  },
  range: {
    path: 'engine/sql/query/key-ranges.ts',
    symbol: 'scanRanges',
    line: 'boundedRange(',
    note: 'The range covers the keys that begin with prefix, which is the customer’s ID.',
    values: ['path.index.name', 'prefix'],
  },
} satisfies Breakpoints;
