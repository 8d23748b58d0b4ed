// Tests the lines that a reader guesses: each works, or prints what to type instead.

import { readFileSync } from 'node:fs';
import ts from 'typescript';
import { expect, test } from 'vitest';
import { ClusterConsole } from '../../../engine/console/cluster-console.ts';
import { DatabaseConsole } from '../../../engine/console/database-console.ts';
import { FigureConsole } from '../../../engine/console/figure/figure-console.ts';
import { SimulationConsole } from '../../../engine/console/simulation-console.ts';
import { refuseSurplus } from '../../../engine/console/surplus-arguments.ts';
import { knownNames, remedyFor } from '../../../engine/console/verbs.ts';
import { Database, FerrisConsole } from '../../../engine/index.ts';
import { codeBlocks } from '../../support/code-blocks.ts';
import { openConsole, statementsOf } from '../../support/console-session.ts';

const TICK = 'await new Promise((resolve) => setTimeout(resolve))';
const RAFT = 'c = await ferrisdb.cluster(3)';
const FULL = 'd = await ferrisdb.distributed()';

test.each([
  ["ferrisdb.scan('a', 'z')", 'ferrisdb.scan({ gte: "a", lt: "z" })'],
  ["ferrisdb.scan('c*')", 'no wildcards'],
  ['(await Array.fromAsync(ferrisdb.scan())).join()', 'crab,orange'],
  ['(await ferrisdb.scan().all()).join()', 'crab,orange'],
  ["ferrisdb.getMany(['crab'])", "['orange']"],
  [`ferrisdb.size, ${TICK}`, 'ferrisdb.scan()).length'],
  [`db.size, ${TICK}`, 'db has no property "size"'],
  [`ferrisdb.storage = 'idb', ${TICK}`, "files: 'memory'"],
  ['db.stats.tables', 'await db.stats()'],
  ['ferrisdb.memtable()', 'lab/storage/'],
  ["ferrisdb.crash('A')", 'ferrisdb.cluster()'],
  ["ferrisdb.open({ files: 'memory' }); ferrisdb.put('a', '1')", 'in memory only'],
  ["open({ files: memoryFiles('mine') })", '"mine" is open on memory'],
  ["ferrisdb.open(ferrisdb.memoryFiles('mine'))", '"mine" is open on memory'],
  ["open({ files: nodeFiles('data') })", 'use opfsFiles("data")'],
  ['open({ files: ferrisdb.xyzzy() })', 'no call "xyzzy"'],
  ["open({ files: 'disk' })", "files: 'memory'"],
  [
    "ferrisdb.open({ valueEncoding: 'json' }); ferrisdb.put('a', [1]); ferrisdb.scan('a')",
    "[['a', [1]]]",
  ],
  ["db.put('x', '1'); (await db.scan('c').all()).length + ' key'", '1 key'],
  [`ferrisdb.files = 'memory', ${TICK}`, "ferrisdb.open({ files: 'memory' })"],
  ["ferrisdb.memoryFiles('shop', {}).mount()", 'x = await ferrisdb.memoryFiles("shop", …), and'],
  ["(await Array.fromAsync(ferrisdb.scan('c').pages()))[0][0].join()", 'crab,orange'],
  ['ferrisdb.scan().next()', 'x = await ferrisdb.scan(), which returns an array'],
  ['ferrisdb.scan().map(String)', 'and then x.map(…)'],
  [`ferrisdb.color = 'red', ${TICK}`, 'stores nothing; type ferrisdb.put("color"'],
  ["db.color = 'red'", 'stores nothing; type db.put("color"'],
  ["ferrisdb.delete('user:*')", 'ferrisdb.deleteRange({ prefix: "user:" })'],
  ["db.get('user:*')", 'db.scan({ prefix: "user:" })'],
  [`ferrisdb.get('crab') + 1, ${TICK}`, 'returns a promise'],
  ["db.get('crab') + 1", 'returns a promise'],
  ["ferrisdb.mget('a', 'b')", 'ferrisdb.getMany(['],
  ['ferrisdb.createReadStream()', 'ferrisdb.scan('],
  ['ferrisdb.keys()', 'try ferrisdb.scan(),'],
  ['db.getAll()', 'try db.scan(),'],
  [`${FULL}; d.iterator()`, 'try d.scan(),'],
  ["ferrisdb.dump('memtable')", "try ferrisdb.dump('wal') for its writes"],
  ["db.dump('SSTable')", 'try db.flush()'],
  [`${FULL}; d.dump('S1', 'memtable', {})`, "try d.dump('S1', 'wal')"],
  ["ferrisdb.scan(Object.create({ prefix: 'z' }))", 'No key is in this range'],
  ["ferrisdb.scan(Object.create({ lower: 'z' }))", 'no option "lower"'],
  [`ferrisdb.subscribe({}, String), ${TICK}`, 'stop = await ferrisdb.subscribe('],
  ["tx = ferrisdb.begin(), tx.catch(() => {}), tx.put('a', '1')", 'ferrisdb.transact('],
  [`ferrisdb.get('crab').name, ${TICK}`, 'returns a promise'],
  ["ferrisdb.on('flush', String)", 'ferrisdb.open({ watch: true })'],
  ["db.set('a', '1')", "try db.put('crab'"],
  ["db.dump('wal')", '"crab"'],
  [
    `${RAFT}; c.crash('A'); c.pause('B'); c.get('a')`,
    "1 is running. Try c.restart('A'), c.resume('B')",
  ],
  [`${RAFT}; c.partition(['A'], ['B'], ['C']); c.get('a')`, 'c.heal()'],
  [`${FULL}; d.heal('A')`, 'd.heal takes no arguments'],
  [`${FULL}; d.crash(d.leader())`, 'is down'],
  [`${FULL}; d.delete('account/0000'); (await d.scan().all()).length + ' keys'`, '3 keys'],
])('%s', async (lines, expected) => {
  const enter = await openConsole();
  await enter("db = await ferrisdb.open(), db.put('crab', 'orange')");
  let output: string[] = [];
  for (const line of lines.split('; '))
    output = await enter(line).catch((error) => [error.message]);
  expect(output.join('\n')).toContain(expected);
});

test.each([
  ["ferrisdb.put('crab', 'red', 'blue')", "for example, ferrisdb.put('crab', 'orange')"],
  ["ferrisdb.put('crab', 'red', {}, 1)", 'ferrisdb.put takes at most 3 arguments'],
  ["ferrisdb.delete('crab', 'b')", "for example, ferrisdb.delete('crab')"],
  ["ferrisdb.deleteRange('a', 'z')", 'for example, ferrisdb.deleteRange({ prefix:'],
  ["db.deleteRange({ gte: 'a', end: 'b' })", 'use lt'],
  ["db.scan('a', 'z')", 'db.scan({ gte: "a", lt: "z" })'],
  ["ferrisdb.has('a', 'b')", 'at most 1 argument'],
  ["ferrisdb.watch('crab', String)", 'ferrisdb.watch(key).then(callback)'],
  ["db.files('wal')", 'db.files takes no arguments'],
  ["db.dump('wal', {}, 1)", 'db.dump takes at most 2 arguments'],
  ["db.help('put', 'get')", 'db.help takes at most 1 argument'],
  ['ferrisdb.scan(/z/)', '{ prefix: key }'],
  ["db.scan(new Map([['prefix', 'z']])).all()", 'not Map'],
  ['ferrisdb.compact(/z/)', 'not RegExp'],
  ['ferrisdb.subscribe(/z/, String)', 'not RegExp'],
  ["ferrisdb.open({ storage: 'memory' })", "files: 'memory'"],
  ["ferrisdb.open({ simulate: true, files: 'idb' })", 'simulate has its own disk'],
  ["ferrisdb.open({ name: 'pets', files: memoryFiles('shop') })", 'opfsFiles("pets")'],
  ["(await ferrisdb.cluster(3)).crash('A', 'torn', 'B')", 'c.crash takes at most 2 arguments'],
  ["(await ferrisdb.cluster(3)).act({ do: 'crash', node: 'A', keep: 'torn' })", 'no field "keep"'],
])('%s fails and changes nothing', async (code, expected) => {
  const enter = await openConsole();
  await enter("db = await ferrisdb.open(), await db.put('crab', 'orange')");
  await expect(enter(`await ${code}`)).rejects.toMatchObject({
    code: 'FERRIS_INVALID_ARGUMENT',
    message: expect.stringContaining(expected),
  });
  expect(await enter("await db.get('crab')")).toEqual(["'orange'"]);
});

test.each([
  "ferrisdb.open({ name: 'memory', files: 'memory' })",
  "ferrisdb.open({ name: 'shop', files: memoryFiles('shop') })",
  "ferrisdb.has('a', { sync: 'none' })",
  "ferrisdb.put('a', '1', undefined, undefined)",
  'open({ files: wrapFiles(memoryFiles(), () => ({})) })',
  'open(memoryFiles())',
  'ferrisdb.open(memoryFiles())',
  'ferrisdb.checkpoint(memoryFiles())',
  'db.checkpoint(memoryFiles())',
  "ferrisdb.scan(), ferrisdb.scan(null), ferrisdb.scan('c'), ferrisdb.compact()",
  "ferrisdb.scan(Object.assign(Object.create(null), { prefix: 'c' }))",
  "ferrisdb.scan(new (class { prefix = 'c' })())",
])('%s gets no warning', async (code) => {
  const enter = await openConsole();
  await enter('db = await ferrisdb.open()');
  await enter(`await (${code}), ${TICK}`);
  expect(console.warn).not.toHaveBeenCalled();
});

test.each([
  ["ferrisdb.add('crab')", false],
  ["ferrisdb.put('a', '1', { ttlMs: -1 })", false],
  ["ferrisdb.scan({ gte: 'a', gt: 'b' })", false],
  ["ferrisdb.open({ encoding: 'hex' })", false],
  ["ferrisdb.deleteRange('a')", true],
  ["ferrisdb.merge('n', 'multiply', 2)", true],
  ["(await ferrisdb.cluster(1)).dump('wal')", true],
])('the error of %s has an example: %s', async (code, hasExample) => {
  const enter = await openConsole();
  await enter("ferrisdb.put('crab', 'orange')");
  const error = await enter(code).catch((error) => error);
  expect(error.code).toBe('FERRIS_INVALID_ARGUMENT');
  expect(error.message.includes('for example')).toBe(hasExample);
});

test.each([
  ['ferrisdb.subscribe({}, String)', 'ferrisdb.crash()'],
  ['ferrisdb.subscribe({}, String)', "ferrisdb.open('other')"],
  ['db.subscribe({}, String)', 'db.close()'],
  ['db.retainChanges(), db.changes()', 'db.crash()'],
])('after %s, %s reports the end once', async (start, end) => {
  const enter = await openConsole();
  const ended = expect.stringContaining('subscriptions and change streams');
  await enter('db = await ferrisdb.open()');
  await enter(start);
  expect(await enter("ferrisdb.open({ files: 'disk' }).catch(String)")).not.toContainEqual(ended);
  expect(await enter(end)).toContainEqual(ended);
  expect(await enter('ferrisdb.crash()')).not.toContainEqual(ended);
});

const CLASSES = {
  ferrisdb: FerrisConsole,
  c: ClusterConsole,
  d: DatabaseConsole,
  f: FigureConsole,
};

test.each(['ferrisdb', 'c', 'd', 'f'] as const)(
  'every verb on %s leads to calls that exist',
  (topic) => {
    for (const name of knownNames(topic)) {
      const calls = [...remedyFor(topic, name).matchAll(/\b(ferrisdb|c|d|f)\.(\w+)/g)];
      expect(calls, name).not.toEqual([]);
      for (const [code, owner, member = ''] of calls) {
        const exists =
          member in CLASSES[owner as typeof topic].prototype ||
          (owner === 'ferrisdb' && member in Database.prototype) ||
          ['d.db', 'ferrisdb.load'].includes(code);
        expect(exists, `${name}: ${code}`).toBe(true);
      }
    }
  },
);

test('the remedy for clear deletes every key', async () => {
  const enter = await openConsole();
  await enter("await ferrisdb.put('crab', 'orange')");
  await enter(/ferrisdb.*\)/.exec(remedyFor('ferrisdb', 'clear'))![0]);
  expect(await enter("await ferrisdb.has('crab')")).toEqual(['false']);
});

test('a cluster supports every call that a remedy suggests on its database', async () => {
  const enter = await openConsole();
  await enter(FULL);
  const remedies = knownNames('d').map((name) => remedyFor('d', name));
  const calls = new Set(remedies.join('\n').match(/d\.db\.(?!close|watch)\w+\(.*\)/g));
  expect(calls.size).toBeGreaterThan(10);
  for (const call of calls) {
    const code = await enter(`await ${call}`).catch((error) => error.code);
    expect.soft(code, call).not.toBe('FERRIS_UNSUPPORTED');
  }
});

test('destroy works on a backend that has not been awaited', async () => {
  const enter = await openConsole();
  await enter("db = await ferrisdb.open({ files: (shop = memoryFiles('shop')) })");
  await enter("await db.put('crab', 'orange'), await db.close()");
  await enter('await shop.destroy({ force: true })');
  expect((await enter("await db.has('crab')")).at(-1)).toBe('false');
});

test('no declared parameter counts as surplus', async () => {
  await openConsole();
  for (const type of [...Object.values(CLASSES), SimulationConsole, Database]) {
    const source = ts.createSourceFile('class.js', String(type), ts.ScriptTarget.Latest);
    const methods = (source.statements[0] as ts.ClassDeclaration).members.filter(
      ts.isMethodDeclaration,
    );
    expect(methods.length).toBeGreaterThan(5);
    const subject = { name: type.name, members: [], methods: type.prototype };
    for (const { name, parameters } of methods)
      expect(() => refuseSurplus(subject, name.getText(source), parameters)).not.toThrow();
  }
});

test('the manual’s wrapper runs in the console', async () => {
  const enter = await openConsole();
  const [sample] = codeBlocks(readFileSync('content/docs/start/storage-backends.mdx', 'utf8'));
  const printed: string[] = [];
  for (const { code } of statementsOf(sample!.code).slice(1)) printed.push(...(await enter(code)));
  const lines = printed.filter((line) => /^(append|sync|The second)/.test(line));
  expect(lines).toEqual(sample!.output!.trim().split('\n'));
});
