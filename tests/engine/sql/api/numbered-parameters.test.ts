// Calls in the style of a PostgreSQL driver.

import { expect, test } from 'vitest';
import { sqlDatabase } from '../../../../engine/sql/index.ts';
import { openEmpty } from '../../api/backends.ts';

test('$2 is the second value of an array, wherever it appears', async () => {
  const sql = sqlDatabase(await openEmpty('local'));
  expect((await sql.query('SELECT $2, $1, $2', ['a', 'b'])).rows).toEqual([['b', 'a', 'b']]);
  expect((await sql.query('SELECT :0, :1', ['a', 'b'])).rows).toEqual([['a', 'b']]);
});

test('an argument after the values is refused', async () => {
  const sql = sqlDatabase(await openEmpty('local'));
  const query = Reflect.apply(sql.query, sql, ['SELECT ?', [1], { transaction: {} }]);
  await expect(query).rejects.toThrow('sql.query has no option "transaction"');
});
