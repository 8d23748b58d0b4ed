// Every migration and statement either runs once or is reported.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { warnOnce } from '../../../../engine/api/arguments.ts';
import { drizzle, migrate } from '../../../../engine/sql/adapters/drizzle.ts';
import { sqlDatabase } from '../../../../engine/sql/index.ts';
import { scratch } from '../../../cli/ferrisdb.ts';
import { openEmpty } from '../../api/backends.ts';

vi.mock('../../../../engine/api/arguments.ts', { spy: true });
beforeEach(() => void vi.mocked(warnOnce).mockReset().mockReturnValue());

const BREAK = '--> statement-breakpoint';
const log = (text: string): string => `INSERT INTO log VALUES ('${text}')`;

/** In `journal`, "a1" is a migration at time 1 that logs "a". */
function bundle(journal: string, scripts: Record<string, string> = {}) {
  const entries = journal.split(' ').map((tag, idx) => ({ idx, tag, when: Number(tag[1]) }));
  const files = entries.map(({ tag }) => [`${tag}.sql`, log(tag[0]!)]);
  return { journal: { entries }, migrations: { ...Object.fromEntries(files), ...scripts } };
}

async function setUp() {
  const sql = sqlDatabase(await openEmpty('local'));
  await sql`CREATE TABLE log (line TEXT)`;
  const logged = async () => (await sql.query('SELECT line FROM log')).rows.join('');
  return { sql, orm: drizzle(sql), logged };
}

async function expectOutcome(call: Promise<unknown>, error: string): Promise<void> {
  if (error === '') await call;
  else await expect(call).rejects.toThrow(error);
}

function expectWarning(text: string): void {
  const messages = new Set(vi.mocked(warnOnce).mock.calls.flat());
  expect([...messages]).toEqual(text === '' ? [] : [expect.stringContaining(text)]);
}

test.each([
  ['times out of order', ['a1 b3 c2'], 'abc', ''],
  ['equal times', ['a1 b1', 'a1 b1 c1'], 'abc', ''],
  ['equal texts', ['a1', 'a1 a3 a2', 'a4'], 'aaaa', ''],
  ['a repeated entry', ['a1 a1'], 'a', ''],
  ['an older migration at the end', ['a1 b3', 'a1 b3 c2 d4'], 'abcd', ''],
  ['newer migrations in the middle', ['a1 b2', 'a1 c4 d3 b2'], 'abcd', ''],
  ['a replaced migration', ['a1', 'b1'], 'a', 'b1 has changed'],
  ['an older application', ['a1 b2', 'a1'], 'ab', ''],
  ['a corrected future time', ['a1 b9', 'a1 b2 c3'], 'abc', ''],
])('a journal with %s', async (_, journals, expected, warning) => {
  const { orm, logged } = await setUp();
  for (const journal of journals) {
    await Promise.all([migrate(orm, bundle(journal)), migrate(orm, bundle(journal))]);
    await migrate(orm, bundle(journal));
  }
  expect(await logged()).toBe(expected);
  expectWarning(warning);
});

test.each([
  ['an older migration in the middle', 'a1 b3', 'a1 c2 b3 d4', 'c2'],
  ['an equal time in the middle', 'a1 b3', 'c1 a1 b3 d4', 'c1'],
  ['squashed migrations', 'a1 b2', 's0 d3', 's0'],
])('a journal with %s is rejected until that migration is recorded', async (_, old, next, tag) => {
  const { sql, orm, logged } = await setUp();
  await migrate(orm, bundle(old));
  const error = await migrate(orm, bundle(next)).catch((thrown) => thrown);
  expect(error.message).toMatch(`FERRIS_INVALID_ARGUMENT: migration ${tag} cannot be applied`);
  expect(await logged()).toBe('ab');
  await sql.exec(/INSERT.*/.exec(error.message)![0]);
  await migrate(orm, bundle(next));
  expect(await logged()).toBe('abd');
});

test('a failed migration with an older time runs in the next call', async () => {
  const { orm, logged } = await setUp();
  await expect(migrate(orm, bundle('a2 b1', { 'b1.sql': 'SELECT x' }))).rejects.toThrow('b1');
  await migrate(orm, bundle('a2 b1'));
  expect(await logged()).toBe('ab');
});

test('other line endings and an empty hash are not changes', async () => {
  const { sql, orm, logged } = await setUp();
  const files = (a: string, b: string) => ({ 'a1.sql': log('a') + a, 'b2.sql': log('b') + b });
  await migrate(orm, bundle('a1 b2', files('\n', '\r\n')));
  await sql`INSERT INTO __drizzle_migrations (hash, created_at) VALUES ('', 3)`;
  await migrate(orm, bundle('a1 b2 c3', files('\r\n', '\n')));
  expect(await logged()).toBe('ab');
  expectWarning('');
});

test.each([
  [`${log('a')};${BREAK} ${log('b')};${BREAK}${log('c')}`, 'abc', ''],
  [`${BREAK}\r\n${log('a')} -- it's\r\n${BREAK}\r\n${log('b')}\n${BREAK}`, 'ab', ''],
  [`SELECT 1 "'", 2 [/*], 3 \`--\`${BREAK} ${log(BREAK)}`, BREAK, ''],
  [`/* ${log('a')};${BREAK}\n${log('b')}; */`, '', ''],
  [`-- ${log('a')};${BREAK}\n${log('b')}`, 'b', ''],
  [`${log('a')}; -- note ${BREAK} ${log('b')}`, '', 'inside a comment'],
  [log('caf\ufffd'), '', 'save it as UTF-8'],
  [[...log('a')].join('\0'), '', 'save it as UTF-8'],
  [`${log('a')} -- caf\ufffd`, 'a', ''],
  [`${log('x')}; ROLLBACK; BEGIN; ${log('y')}`, '', 'remove ROLLBACK'],
  [`ROLLBACK; BEGIN; ${log('y')}`, 'y', ''],
])('the migration %j', async (script, expected, error) => {
  const { orm, logged } = await setUp();
  await expectOutcome(migrate(orm, bundle('a1', { 'a1.sql': script })), error);
  expect(await logged()).toBe(expected);
});

test.each(['utf8', 'utf16le'] as const)(
  'a folder in %s with byte-order marks',
  async (encoding) => {
    const { orm, logged } = await setUp();
    const folder = scratch();
    const save = (name: string, text: string) => writeFileSync(join(folder, name), text, encoding);
    const source = bundle('a1', { 'a1.sql': `\ufeff${log('é')}` });
    mkdirSync(join(folder, 'meta'));
    save('meta/_journal.json', `\ufeff${JSON.stringify(source.journal)}`);
    save('a1.sql', source.migrations['a1.sql']);
    await migrate(orm, { migrationsFolder: folder });
    // The recorded hash covers the mark, or this would report a changed migration.
    await migrate(orm, source);
    expect(await logged()).toBe('é');
    expectWarning('');
  },
);

test('a file that the journal omits is rejected', async () => {
  const { orm, logged } = await setUp();
  const source = bundle('a1', { './0001_lost.sql': log('b') });
  await expect(migrate(orm, source)).rejects.toThrow('does not list ./0001_lost.sql');
  expect(await logged()).toBe('');
});

test('an ambiguous journal is rejected', async () => {
  const { orm, logged } = await setUp();
  const entries = bundle('a1 b2').journal.entries.map((entry) => ({ ...entry, idx: 0 }));
  const merged = { journal: { entries }, migrations: { m0000: log('a') } };
  await expect(migrate(orm, merged)).rejects.toThrow('same idx');
  await expect(migrate(orm, bundle('a1 b?'))).rejects.toThrow('"when"');
  expect(await logged()).toBe('');
});

test('a migration that ends its transaction is not recorded', async () => {
  const { orm, logged } = await setUp();
  for (const end of ['ROLLBACK', 'COMMIT'])
    await expect(migrate(orm, bundle('a1', { 'a1.sql': `${log('x')}; ${end}` }))).rejects.toThrow(
      `remove ${end}`,
    );
  await migrate(orm, bundle('a1'));
  expect(await logged()).toBe('a');
});

test.each([
  ['an older rebuild that omits a column fails', 'c2', 'id', ['id', 'email'], 'users.email'],
  ['an older rebuild that keeps every column runs', 'c2', 'EMAIL, id', ['EMAIL', 'id'], ''],
  ['the newest migration can omit a column', 'c4', 'id', ['id'], ''],
])('%s', async (_, tag, kept, expected, error) => {
  const { sql, orm, logged } = await setUp();
  const scripts = {
    'a1.sql': 'CREATE TABLE users (id INTEGER); CREATE TABLE unused (id INTEGER)',
    'b3.sql': "ALTER TABLE users ADD email TEXT; INSERT INTO users VALUES (1, 'ada@example.com')",
    [`${tag}.sql`]: `CREATE TABLE copy (${kept}); INSERT INTO copy SELECT ${kept} FROM users;
      DROP TABLE users; ALTER TABLE copy RENAME TO users; DROP TABLE unused`,
  };
  await migrate(orm, bundle('a1 b3', scripts));
  await expectOutcome(migrate(orm, bundle(`a1 b3 ${tag} d5`, scripts)), error);
  expect((await sql`SELECT * FROM users`).map(Object.keys)).toEqual([expected]);
  expect(await logged()).toBe(error ? '' : 'd');
});
