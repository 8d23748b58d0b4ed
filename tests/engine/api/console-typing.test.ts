// Tests the console as a person uses it: what each line prints, and how it answers mistakes.

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { ClusterConsole } from '../../../engine/console/cluster-console.ts';
import { FerrisConsole } from '../../../engine/console/console.ts';
import { DatabaseConsole } from '../../../engine/console/database-console.ts';
import { FigureConsole } from '../../../engine/console/figure/figure-console.ts';
import { CREATORS, EXAMPLES, exampleOf, memberIn } from '../../../engine/console/help.ts';
import { membersOf } from '../../../engine/console/present.ts';
import { firstFlush } from '../../../src/chapters/contribute/figures/scenario.ts';
import { Player } from '../../../src/kit/play/player.svelte.ts';
import { raftScenario } from '../../../src/systems/raft/scenario.ts';
import { storageLab } from '../../../src/systems/store/lsm/scenario.ts';
import { type Enter, openConsole, pageFigure } from '../../support/console-session.ts';

/** Enters a line without awaiting its result, and returns what is printed until `next` has run. */
async function unawaited(enter: Enter, code: string, next = 'ferrisdb.has("")'): Promise<string> {
  return (await enter(`(${code}, ${next})`)).slice(0, -1).join('\n');
}

describe('help', () => {
  test.each([
    ['ferrisdb', FerrisConsole, ['load']],
    ['c', ClusterConsole, []],
    ['d', DatabaseConsole, ['db']],
    ['f', FigureConsole, []],
  ] as const)('%s has an example of every call', (topic, { prototype }, others) => {
    const members = membersOf(prototype).filter((name) => !name.endsWith('Files')); // one example covers the backends
    const listed = new Set(EXAMPLES[topic].map(([code]) => memberIn(code)));
    expect([...listed].sort()).toEqual([...members, ...others].sort());
  });

  test.each(['ferrisdb', 'c', 'd', 'f'] as const)(
    'the examples of %s run',
    { tags: 'extended' },
    async (topic) => {
      const cluster = raftScenario({ id: 'raft', script: [{ do: 'run', ticks: 500_000 }] });
      const players = [new Player(firstFlush), new Player(cluster), new Player(storageLab)];
      const enter = await openConsole(players.map((player, index) => pageFigure(player, !index)));
      const [help] = await enter(`ferrisdb.help('${topic}')`);
      if (topic !== 'ferrisdb') await enter(exampleOf('ferrisdb', CREATORS[topic]) as string);
      for (const [code] of EXAMPLES[topic]) {
        expect(help).toContain(code);
        if (code.startsWith('f.server')) await enter('f = await ferrisdb.figure(2)');
        if (code.startsWith('f.put')) await enter('f = await ferrisdb.figure(3)');
        if (code.startsWith('f.seek(5)')) await enter('f = await ferrisdb.figure(1)');
        if (code.includes('.destroy(')) continue; // only a browser stores databases
        // A watch resolves only after the next example.
        const output = await enter(code.includes('.watch(') ? `void ${code}` : code);
        if (!/watch\(|transact|\.db\./.test(code)) expect(output, code).not.toEqual(['undefined']);
      }
    },
  );
});

describe('the handle that open returns', () => {
  const later = 'new Promise((resolve) => setTimeout(resolve, 20))';

  test('prints a scan that is not used, and the guarantee of a write', async () => {
    const enter = await openConsole();
    await enter('db = await ferrisdb.open()');
    expect(await unawaited(enter, "db.put('a', '1')", later)).toBe('durable');
    expect(await unawaited(enter, 'db.scan()', later)).toContain("key: 'a', value: '1'");
    expect(await unawaited(enter, 'await db.scan().all()', later)).toBe('');
  });

  test.each(['db.crash()', 'db.close()', 'ferrisdb.crash()', 'ferrisdb.close()'])(
    'works after %s, as ferrisdb does, even without await',
    async (call) => {
      const enter = await openConsole();
      await enter('db = await ferrisdb.open()');
      await enter("db.put('a', '1')");
      expect((await enter(`(${call}, db.get('a'))`)).at(-1)).toBe("'1'");
      expect((await enter(`(await ${call}, ferrisdb.get('a'))`)).at(-1)).toBe("'1'");
      expect(await enter('Array.fromAsync(db.scan())')).toEqual(["[['a', '1']]"]);
    },
  );

  test('is closed by the next open', async () => {
    const enter = await openConsole();
    await enter('db = await ferrisdb.open()');
    await enter("ferrisdb.open('other')");
    await expect(enter("db.put('a', '1')")).rejects.toMatchObject({ code: 'FERRIS_CLOSED' });
  });
});

describe('output', () => {
  test('a database in memory never calls a write durable', async () => {
    const enter = await openConsole();
    await enter('db = await ferrisdb.open({ files: (await ferrisdb.load()).memoryFiles() })');
    for (const write of ["ferrisdb.put('a', '1')", "ferrisdb.delete('a')", "db.put('a', '1')"])
      expect(await enter(write)).toEqual(["'in memory only'"]);
  });

  test('results that are not awaited are printed, also by returned objects', async () => {
    const enter = await openConsole();
    expect(await unawaited(enter, "ferrisdb.put('a', '1')")).toBe('durable');
    expect(await unawaited(enter, "ferrisdb.get('b')")).toBe('The key does not exist.');
    expect(await unawaited(enter, 'ferrisdb.transact(() => ({ left: 2 }))')).toBe('{ left: 2 }');
    await enter('s = await ferrisdb.snapshot()');
    expect(await unawaited(enter, "s.get('a')", "s.get('a')")).toBe('1');
    await enter('d = await ferrisdb.distributed()');
    const typed = "d.put('a', '2'), d.get('a')";
    expect(await unawaited(enter, typed, "d.get('a')")).toBe('durable\n2');
    expect(await unawaited(enter, "d.db.has('a')", "d.put('b', await d.get('a'))")).toBe('true');
  });

  test('a returned object describes itself, and is still an instance of its class', async () => {
    const enter = await openConsole();
    await enter('db = await ferrisdb.open()');
    expect(await enter('({ ...db })')).toEqual([
      `{ about: 'The database "memory", in this thread.' }`,
    ]);
    expect(await enter('db instanceof (await ferrisdb.load()).Database')).toEqual(['true']);
    await enter("db.put('a', '1')");
    expect(await enter('Array.fromAsync(db.scan())')).toEqual(["[['a', '1']]"]);
  });

  test('scan decodes counters and SQL rows, and returns them as stored', async () => {
    const enter = await openConsole();
    await enter("ferrisdb.add('visits', 200)");
    await enter(`ferrisdb.sql("CREATE TABLE Pets (id INTEGER PRIMARY KEY, name TEXT)")`);
    await enter(`ferrisdb.sql("CREATE INDEX by_name ON pets (name)")`);
    await enter(`ferrisdb.sql("INSERT INTO pets VALUES (7, 'crab')")`);
    const [table, result] = await enter('ferrisdb.scan()');
    expect(table).toContain("{ key: 'visits', value: '200 (counter)' }");
    expect(table).toContain(`{ key: 'Pets/7', value: "id: 7, name: 'crab'" }`);
    expect(table).toContain(`key: "by_name/'crab'/7"`);
    expect(table).not.toMatch(/\\x|0x/);
    expect(result).toContain("'\\x02sql");
  });

  test('files are listed and dumped without a flush', async () => {
    const enter = await openConsole();
    await enter("ferrisdb.put('crab', 'orange')");
    expect((await enter('ferrisdb.files()'))[0]).toMatch(/name: '\d+\.wal'/);
    expect((await enter("ferrisdb.dump('wal')"))[0]).toMatch(/63 72 61 62 +key +"crab"/);
    expect((await enter("ferrisdb.dump('wal', { max: 2 })"))[0]).toContain('after 2 lines');
    await expect(enter("ferrisdb.dump('sst')")).rejects.toThrow(/the files are .*\.wal/);
    expect((await enter('ferrisdb.flush()'))[0]).toContain('has 1 sorted table');
    expect((await enter("ferrisdb.dump('sst')"))[0]).toContain('a sorted table');
  });
});

describe('SQL transactions', () => {
  async function opened(): Promise<(text: string) => Promise<string[]>> {
    const enter = await openConsole();
    await enter("ferrisdb.sql('CREATE TABLE t (a INTEGER PRIMARY KEY)')");
    return (text) => enter(text.startsWith('ferrisdb') ? text : `ferrisdb.sql("${text}")`);
  }

  test('span calls, with no time limit', async () => {
    const sql = await opened();
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
    onTestFinished(() => void vi.useRealTimers());
    await sql('BEGIN');
    expect(await sql('INSERT INTO t VALUES (1)')).toContain('Rows changed: 1. Not committed yet.');
    vi.advanceTimersByTime(3_600_000);
    vi.useRealTimers();
    expect(await sql('COMMIT')).toContain('Committed.');
    await sql('BEGIN; DELETE FROM t');
    expect(await sql('ROLLBACK')).toContain('Rolled back.');
    expect(await sql('SELECT * FROM t')).toContain('[{ a: 1 }]');
  });

  test('stay open after an error, unless one call has the whole transaction', async () => {
    const sql = await opened();
    await sql('BEGIN; INSERT INTO t VALUES (1)');
    await expect(sql('INSERT INTO t VALUES (1)')).rejects.toThrow('FERRIS_SQL_CONSTRAINT');
    await expect(sql('SELEC')).rejects.toThrow('FERRIS_SQL_SYNTAX');
    await sql('COMMIT');
    const script = 'BEGIN; INSERT INTO t VALUES (2); INSERT INTO t VALUES (1); COMMIT';
    await expect(sql(script)).rejects.toThrow('FERRIS_SQL_CONSTRAINT');
    await expect(sql('COMMIT')).rejects.toThrow('no transaction is in progress');
    expect(await sql('SELECT * FROM t')).toContain('[{ a: 1 }]');
  });

  test('are rolled back by a crash, and do not include key-value writes', async () => {
    const sql = await opened();
    await sql('BEGIN; INSERT INTO t VALUES (1)');
    expect((await sql("ferrisdb.put('a', '1')"))[0]).toContain('not part of the open SQL');
    expect(await sql('ferrisdb.crash()')).toContain('The open SQL transaction was rolled back.');
    expect(await sql('SELECT * FROM t')).toContain('No rows.');
  });
});

describe('mistakes', () => {
  test.each([
    ["ferrisdb.put('n', 42)", 'type ferrisdb.put("n", "42"), or ferrisdb.add("n", 42) for a'],
    ["ferrisdb.put('n', { a: 1 })", 'type ferrisdb.put("n", JSON.stringify(value))'],
    ['ferrisdb.get(7)', 'type ferrisdb.get("7")'],
    ['ferrisdb.put()', "for example, ferrisdb.put('crab', 'orange')"],
    ["ferrisdb.set('a', '1')", "try ferrisdb.put('crab', 'orange')"],
    ['ferrisdb.scna()', 'try ferrisdb.scan('],
    ['ferrisdb.leader()', 'type c = await ferrisdb.cluster('],
    ['ferrisdb.xyzzy()', 'ferrisdb.help() lists all calls'],
    ["(await ferrisdb.cluster()).kill('A')", "try c.crash('A')"],
    ["(await ferrisdb.snapshot()).put('a', '1')", 'snapshot has no call "put"; it has '],
    ['ferrisdb.figure()', 'this page has no figures'],
    ["ferrisdb.transact(() => ferrisdb.put('a', '1'))", 'type tx.put instead'],
    ["ferrisdb.transact(async (tx) => [await tx.get('a'), await ferrisdb.get('a')])", 'tx.get'],
  ])('%s', async (code, remedy) => {
    const enter = await openConsole();
    await expect(enter(code)).rejects.toThrow(remedy);
    expect(await enter("ferrisdb.put('next', 'call')")).toEqual(["'durable'"]);
  });

  test('a call that waits for a transaction function prints a warning, and then runs', {
    tags: 'extended',
  }, async () => {
    const enter = await openConsole();
    await enter('gate = Promise.withResolvers(), started = Promise.withResolvers()');
    await enter('void ferrisdb.transact(() => (started.resolve(), gate.promise))');
    await enter('started.promise');
    const put = enter("ferrisdb.put('a', '1')");
    await vi.waitFor(() =>
      expect(console.warn).toHaveBeenCalledWith(expect.stringMatching(/tx.put/)),
    );
    await enter('gate.resolve()');
    expect(await put).toContain("'durable'");
  });
});
