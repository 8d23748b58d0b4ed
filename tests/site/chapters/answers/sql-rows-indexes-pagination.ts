// Answers to the exercises about primary keys, indexes and pagination.

import * as indexes from '../../../../src/chapters/sql/indexes/check.ts';
import * as pagination from '../../../../src/chapters/sql/pagination/check.ts';
import * as rows from '../../../../src/chapters/sql/rows/check.ts';
import { answers, judged } from './table.ts';

const keyed = (columns: string) => rows.START.replace('KEY (id)', `KEY (${columns})`);

export const chooseKey = answers<string>({
  id: 'rows/choose-a-key',
  judge: (text) => judged(rows.tryTable(text)),
  right: {
    'the solution': rows.SOLUTION,
    'WITHOUT ROWID': `${rows.SOLUTION} WITHOUT ROWID`,
    'by day within a customer': keyed('customer_id, day, id'),
    'descending columns': keyed('customer_id DESC, id DESC'),
    'other column order and spelling': `create table ORDERS (customer_id int, id int, day int,
      total int, status text, primary key (customer_id, id));`,
  },
  wrong: {
    'the starting text': [rows.START, 'read 18 keys'],
    'the customer second': [keyed('id, customer_id'), 'not sorted by customer first'],
    'the customer alone': [keyed('customer_id'), /Order 5, .* was rejected/],
    'every column but the ID': [keyed('customer_id, day, status, total'), /Order 18, .* rejected/],
    'a key that replaces earlier orders': [
      rows.START.replace('KEY (id)', 'KEY (customer_id) ON CONFLICT REPLACE'),
      'keeps only 4 of the 18 orders',
    ],
    'a flexible key column': [
      rows.SOLUTION.replace('_id INTEGER', '_id NUMERIC'),
      'INTEGER or TEXT',
    ],
    'a unique constraint': [keyed('id), UNIQUE (customer_id, id'), 'Use only the primary key'],
    'an index': [`${rows.START}; CREATE INDEX i ON orders (customer_id)`, '1 CREATE TABLE'],
    'another table': [rows.SOLUTION.replace('orders', 'sales'), 'must be named orders'],
    'an unknown column': [keyed('customer, id'), 'customer'],
    'a syntax error': [keyed('customer_id id'), 'line 7'],
    nothing: ['', 'Write 1 CREATE TABLE statement'],
  },
});

const indexed = (...lists: string[]) =>
  lists.map((columns, number) => `CREATE INDEX i${number} ON orders (${columns});`).join('\n');

export const twoIndexes = answers<string>({
  id: 'indexes/two-indexes',
  judge: (text) => judged(indexes.tryIndexes(text)),
  right: {
    'the solution': indexes.SOLUTION,
    'a partial index': `${indexed('customer_id, day')} CREATE INDEX p ON orders (day) WHERE status = 'new'`,
    'descending days': indexed('status, day DESC', 'customer_id, day DESC'),
    'covering indexes': indexed(
      'customer_id, day, status, total',
      'status, day, customer_id, total',
    ),
    'a unique index that includes the ID': `${indexed('status, day')} CREATE UNIQUE INDEX u ON orders (customer_id, day, id)`,
  },
  wrong: {
    'the starting text': [indexes.START, /Query 2 read.* as a filter/],
    'columns in the order of the WHERE clause': [
      indexed('day, customer_id', 'status, day'),
      /Query 1 read 600 keys.*whole table/,
    ],
    'no column for the sort': [indexed('customer_id, day', 'status'), /Query 3 read.*sorts them/],
    'the sort column first': [indexed('customer_id, day', 'day, status'), 'Query 3 read'],
    'a partial index of other rows': [
      `${indexed('customer_id, day')} CREATE INDEX p ON orders (day) WHERE status = 'sent'`,
      'Query 3 read',
    ],
    'three indexes': [indexed('customer_id', 'customer_id, day', 'status, day'), 'at most 2'],
    'deleting the rows': ['DELETE FROM orders', 'CREATE INDEX statements and nothing else'],
    'an unknown column in the second statement': [indexed('day', 'state'), 'line 2'],
    'an index that is unique only in the sample': [
      `${indexed('status, day')} CREATE UNIQUE INDEX u ON orders (customer_id, day, total)`,
      'repeats an order',
    ],
  },
});

const page = (where: string, rest = 'ORDER BY total DESC, id DESC LIMIT 20') =>
  `SELECT id, total FROM orders WHERE ${where} ${rest}`;
const AFTER = 'total <= :total AND (total < :total OR id < :id)';

export const nextPage = answers<string>({
  id: 'pagination/next-page',
  judge: (text) => judged(pagination.tryNextPage(text)),
  right: {
    'the solution': pagination.SOLUTION,
    'a row value': page('(total, id) < (:total, :id)'),
    'the standard OR form': page('total < :total OR (total = :total AND id < :id)'),
    'the tie first, with the operands swapped': page(
      '(:total = total AND :id > id) OR :total > total',
    ),
    'other column order': pagination.SOLUTION.replace('id, total', 'total, id'),
    'an alias and column numbers': page(AFTER, 'ORDER BY 2 DESC, 1 DESC LIMIT 20').replace(
      'id, total',
      'id, total AS amount',
    ),
  },
  wrong: {
    'the starting text': [pagination.START, 'Page 2 repeats order'],
    'ignoring ties': [page('total < :total'), 'like the last order of the previous page'],
    'including ties': [page('total <= :total'), 'repeats order'],
    'both columns with AND': [page('total <= :total AND id < :id'), 'skips order'],
    'an expression that the index cannot serve': [
      page('total * 1000 + id < :total * 1000 + :id'),
      /is correct, but read \d+ keys/,
    ],
    'a row value that includes the cursor': [page('(total, id) <= (:total, :id)'), 'repeats order'],
    'endless recursion': [
      'WITH n(id) AS (SELECT 1 UNION ALL SELECT id FROM n) SELECT max(id) FROM n',
      'does not need recursion',
    ],
    'a short page': [page(AFTER, 'ORDER BY total DESC, id DESC LIMIT 10'), '10 rows instead of 20'],
    'an unknown parameter': [page('id < :last'), 'The parameters are'],
    'a join': ['SELECT a.id FROM orders a, orders b, orders c, orders d', 'does not need a join'],
    'no ID': ['SELECT total FROM orders LIMIT 20', 'must return the id column'],
    'ties are left to the index': [
      page(AFTER, 'ORDER BY total DESC LIMIT 20'),
      'only because the index',
    ],
    'no total for the next cursor': [
      page(AFTER).replace('id, total', 'id'),
      'cursor for the next page',
    ],
    'another value named total': [
      page(AFTER, 'ORDER BY orders.total DESC, id DESC LIMIT 20').replace(
        'id, total',
        'id, 0 AS total',
      ),
      'cursor for the next page',
    ],
    'every column': [page(AFTER).replace('id, total', '*'), /read 40 keys.*not in the index/],
    'a negated condition': [
      page('total <= :total AND NOT (total = :total AND id >= :id)'),
      /read 60 keys.*NOT.* as a filter/,
    ],
    'a sort by expressions': [page(AFTER, 'ORDER BY -total, -id LIMIT 20'), 'sorts them'],
  },
});
