// Answers to the exercise about correlated columns.

import { SOLUTION, START, tryRemedy } from '../../../../src/chapters/sql/planner/check.ts';
import { answers, judged } from './table.ts';

const INDEX = 'CREATE INDEX i ON products (category_id, brand_id)';

export const fixEstimate = answers<string>({
  id: 'planner/fix-estimate',
  judge: (text) => judged(tryRemedy(text)),
  right: {
    'the solution': SOLUTION,
    'the columns in the other order': `${INDEX}; ANALYZE`,
    'an index that makes the error harmless': 'CREATE INDEX i ON sales (product_id, day); ANALYZE',
  },
  wrong: {
    'the starting text': [START, 'expected 1 row from the Filter, which returned 20'],
    'the index without ANALYZE': [INDEX, 'which returned 20'],
    'ANALYZE before the index': [`ANALYZE; ${INDEX}`, 'which returned 20'],
    'ANALYZE of the other table': [`${INDEX}; ANALYZE sales`, 'which returned 20'],
    'a separate index': ['CREATE INDEX i ON products (category_id); ANALYZE', 'its limit is'],
    'deleting the rows': ['DELETE FROM sales', 'CREATE INDEX or ANALYZE statements'],
    'an unknown column': ['CREATE INDEX i ON products (brand)', 'brand'],
    nothing: ['', 'Write at most 3'],
  },
});
