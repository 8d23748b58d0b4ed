// Installs the tarball with Kysely and Drizzle, and uses the adapters with `import` and `require`.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'rolldown';
import { expect, test } from 'vitest';
import { scratch } from '../cli/ferrisdb.ts';
import { install } from './installation.ts';
import { pack, ROOT, run } from './project.ts';

const PROGRAM = `
import { eq, TransactionRollbackError } from 'drizzle-orm';
import { sqliteTable, text } from 'drizzle-orm/sqlite-core';
import { memoryFiles, open } from 'ferrisdb';
import { drizzle, migrate } from 'ferrisdb/drizzle';
import { FerrisDialect, subscribe } from 'ferrisdb/kysely';
import { sqlDatabase } from 'ferrisdb/sql';
import { Kysely } from 'kysely';

async function main() {
  const sql = sqlDatabase(await open({ files: memoryFiles() }));
  const users = sqliteTable('users', { name: text().notNull() });
  const orm = drizzle(sql, { schema: { users } });
  // @ts-expect-error: the source is missing.
  await migrate(orm).catch(() => {});
  await migrate(orm, { migrationsFolder: ${JSON.stringify(join(ROOT, 'tests/fixtures/drizzle'))} });
  await orm.insert(users).values({ name: 'Ada' });
  // @ts-expect-error: a name is not a number.
  const found: { name: number }[] = await orm.query.users.findMany({ where: eq(users.name, 'Ada') });
  const error = await orm.transaction(async (tx) => tx.rollback()).catch((thrown) => thrown);
  const kysely = new Kysely<{ users: { name: string } }>({ dialect: new FerrisDialect(sql) });
  subscribe(sql, kysely.selectFrom('users').select('name'), (rows) =>
    console.log([found[0].name, rows[0].name, error instanceof TransactionRollbackError].join()),
  );
}
main();
`;

test('the installed adapters compile and run', () => {
  const folder = scratch();
  const tarball = pack();
  writeFileSync(join(folder, 'package.json'), '{"private":true}');
  for (const file of ['app.mts', 'app.cts']) writeFileSync(join(folder, file), PROGRAM);
  const tsc = join(ROOT, 'node_modules/@typescript/native/bin/tsc');
  // Kysely 0.28 has a CommonJS build, and 0.29 does not.
  for (const [kysely, module] of [
    ['kysely@0.29', 'nodenext'],
    ['kysely@0.28', 'node20'],
  ] as const) {
    run('npm', ['install', '--no-audit', '--no-fund', tarball, kysely, 'drizzle-orm@0.45'], folder);
    const flags = ['--strict', '--skipLibCheck', '--module', module];
    run(process.execPath, [tsc, ...flags, 'app.mts', 'app.cts'], folder);
    for (const file of ['app.mjs', 'app.cjs'])
      expect(run(process.execPath, [file], folder)).toBe('Ada,Ada,true\n');
  }
});

test('Drizzle 1.0 gets an error that names the supported version', async () => {
  const folder = install(pack());
  run('npm', ['install', '--no-audit', '--no-fund', 'drizzle-orm@1.0.0-rc.6'], folder);
  const input = join(folder, 'app.mjs');
  writeFileSync(input, "import { drizzle } from 'ferrisdb/drizzle'; drizzle();");
  writeFileSync(join(folder, 'app.cjs'), "require('ferrisdb/drizzle').drizzle();");
  await build({ input, platform: 'browser', output: { file: join(folder, 'bundle.mjs') } });
  for (const file of ['app.mjs', 'app.cjs', 'bundle.mjs'])
    expect(() => run(process.execPath, [file], folder)).toThrow(
      '0.45, but 1.0.0-rc.6 is installed',
    );
});
