// Tests `ferrisdb` in the devtools console. It is available on every kind of page and loads on
// first use.

import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, type Page, test } from '@playwright/test';
import { FerrisConsole } from '../../../engine/index.ts';
import { consoleOf, typed } from '../../support/browser/samples.ts';
import { codeBlocks } from '../../support/code-blocks.ts';

const KINDS = {
  home: '',
  start: 'start/getting-started/',
  tutorial: 'durability/recovery/',
  contribute: 'contribute/look/',
};
const INLINE_BYTES_MAX = 1100;

/** The whole console as the page has it; what it gives back is plain data. */
interface Shell {
  cluster(options?: object): Promise<Cluster>;
  open(options?: object): Promise<{ kind: string; runsIn: string }>;
  databases(): Promise<{ name: string }[]>;
  destroy(name: string): Promise<void>;
  put(key: string, value: string, options?: object): Promise<string>;
  get(key: string): Promise<string | undefined>;
  scan(options?: object): Promise<[string, string][]>;
  crash(): Promise<{ written: number; recovered: number; lost: number }>;
  stats(): Promise<{ lastSequence: number }>;
}

interface Cluster {
  run(ms: number): string;
  put(key: string, value: string): string;
  get(key: string): string | null | undefined;
  leader(): number;
  crash(node: number): string;
  status(): { node: number; role: string }[];
}

const use = <T>(page: Page, act: (ferrisdb: Shell) => Promise<T>): Promise<T> =>
  page.evaluate(`(${act.toString()})(window.ferrisdb)`) as Promise<T>;

for (const [kind, path] of Object.entries(KINDS)) {
  test(`on a page of the kind ${kind}: put, get, scan, crash; nothing is loaded before`, {
    tag: '@extended',
  }, async ({ page }) => {
    const loaded: string[] = [];
    page.on('request', (request) => loaded.push(request.url()));
    await page.goto(path);
    await page.waitForLoadState('networkidle');
    const engine = () => loaded.filter((url) => /\/ferrisdb(-worker)?\.js/.test(url));
    expect(engine()).toEqual([]);
    expect(await use(page, (ferrisdb) => ferrisdb.put('crab', 'orange'))).toBe('durable');
    expect(engine().length).toBeGreaterThan(0);
    expect(await use(page, (ferrisdb) => ferrisdb.get('crab'))).toBe('orange');
    expect(await use(page, (ferrisdb) => ferrisdb.scan())).toEqual([['crab', 'orange']]);
    expect(await use(page, (ferrisdb) => ferrisdb.crash())).toMatchObject({ written: 1, lost: 0 });
    expect(await use(page, (ferrisdb) => ferrisdb.get('crab'))).toBe('orange');
  });
}

test('works on the not-found page', { tag: '@extended' }, async ({ page }) => {
  await page.goto('no/such/page/');
  expect(await use(page, (ferrisdb) => ferrisdb.put('crab', 'orange'))).toBe('durable');
});

test('every console function is exposed', async ({ page }) => {
  await page.goto('contribute/look/');
  const verbs = await page.evaluate(() => Object.keys((window as never)['ferrisdb']));
  const own = Object.getOwnPropertyNames(FerrisConsole.prototype);
  expect(verbs.toSorted()).toEqual([...own.filter((n) => n !== 'constructor'), 'load'].toSorted());
});

test('a cluster can be run, crashed and read, and reports its status', {
  tag: '@extended',
}, async ({ page }) => {
  await page.goto('contribute/look/');
  let seen: unknown;
  const said = await consoleOf(page, async () => {
    seen = await use(page, async (ferrisdb) => {
      const cluster = await ferrisdb.cluster({ nodes: 5, seed: 7 });
      const ran = cluster.run(1000);
      const put = cluster.put('crab', 'orange');
      const leader = cluster.leader();
      const crashed = cluster.crash(leader);
      const rows = cluster.status().length;
      return { ran, put, leader, crashed, rows, got: cluster.get('crab') };
    });
  });
  const { leader, ran, crashed } = seen as { leader: number; ran: string; crashed: string };
  expect(seen).toMatchObject({ put: 'ok', rows: 5, got: 'orange' });
  expect(ran).toMatch(new RegExp(`^1000 ms: ${'ABCDE'[leader - 1]} leads in term \\d+$`));
  expect(crashed).toMatch(new RegExp(`^[\\d.]+ ms: no leader; ${'ABCDE'[leader - 1]} is down$`));
  expect(said[0]).toMatch(/^5 servers are running\. Try c\.run\(1000\), /);
});

test('a page that never uses the console loads about a kilobyte for it', {
  tag: '@extended',
}, async ({ page }) => {
  await page.goto('contribute/look/');
  const scripts = await page.locator('script:not([src])').allTextContents();
  const own = scripts.filter((script) => script.includes('ferrisdb.js'));
  expect(own).toHaveLength(1);
  expect(gzipSync(own.join()).length).toBeLessThan(INLINE_BYTES_MAX);
  expect(own.join().length).toBeLessThan(2 * INLINE_BYTES_MAX);
});

test('results that are not awaited are printed, and objects describe themselves', {
  tag: '@extended',
}, async ({ page }) => {
  await page.goto('contribute/look/');
  const kinds: string[] = [];
  const said = await consoleOf(page, async () => {
    const names = await use(page, async (ferrisdb) => {
      void ferrisdb.put('crab', 'orange');
      void ferrisdb.get('crab');
      return [await ferrisdb.open(), await ferrisdb.cluster()].map((one) => one.constructor.name);
    });
    kinds.push(...names);
  });
  expect(said.filter((line) => ['durable', 'orange'].includes(line))).toEqual([
    'durable',
    'orange',
  ]);
  expect(kinds).toEqual(['Database', 'ClusterConsole']);
});

test('the greeting shows five lines to try', { tag: '@extended' }, async ({ page }) => {
  const said = await consoleOf(page, () => page.goto('contribute/look/'));
  expect(said.join('\n').match(/ferrisdb\.\w+\(/g)).toEqual([
    'ferrisdb.put(',
    'ferrisdb.crash(',
    'ferrisdb.scan(',
    'ferrisdb.figure(',
    'ferrisdb.help(',
  ]);
});

test('data survives a reload, and the output says where it is stored', {
  tag: '@extended',
}, async ({ page }) => {
  await page.goto('start/architecture/');
  await use(page, async (ferrisdb) => {
    for (let i = 0; i < 50; i++) await ferrisdb.put(`key ${String(i).padStart(2, '0')}`, 'x');
    return ferrisdb.put('crab', 'orange');
  });
  await page.reload();
  const said = await consoleOf(page, () => use(page, (ferrisdb) => ferrisdb.get('crab')));
  expect(said).toContain(
    'FerrisDB "console" is open on OPFS, in a worker; 51 records recovered from 1 log.',
  );
  const found = await use(page, (ferrisdb) =>
    ferrisdb.scan({ prefix: 'key', reverse: true, limit: 2 }),
  );
  expect(found.map(([key]) => key)).toEqual(['key 49', 'key 48']);
});

test('the README’s value survives a reload, on OPFS', { tag: '@extended' }, async ({ page }) => {
  const blocks = codeBlocks(readFileSync('README.md', 'utf8'));
  const { code } = blocks.find((block) => block.code.startsWith('ferrisdb.'))!;
  const lines = code.replace(/ \/\/.*/g, '').trim();
  await page.goto('');
  expect((await consoleOf(page, () => typed(page, lines))).join()).toContain('OPFS');
  await page.reload();
  expect(await typed(page, lines.split('\n').at(-1)!)).toEqual(['orange']);
});

test('a database is named after a reload, listed, and deleted in every tab', {
  tag: '@extended',
}, async ({ page, context }) => {
  const putInPets = async (ferrisdb: Shell) => {
    await ferrisdb.open({ name: 'pets' });
    await ferrisdb.put('crab', 'orange');
  };
  const names = async (ferrisdb: Shell) => (await ferrisdb.databases()).map(({ name }) => name);
  await page.goto('preface/');
  await use(page, putInPets);
  await page.reload();
  const said = await consoleOf(page, () => use(page, (ferrisdb) => ferrisdb.get('crab')));
  expect(said.join('\n')).toContain('type ferrisdb.open("pets")');
  expect(await use(page, names)).toEqual(['console', 'pets']);

  const second = await context.newPage();
  await second.goto('preface/');
  await use(second, putInPets);
  await use(page, (ferrisdb) => ferrisdb.destroy('pets'));
  await use(page, (ferrisdb) => ferrisdb.destroy('console'));
  expect(await use(page, names)).toEqual([]);
  await expect(use(page, (ferrisdb) => ferrisdb.destroy('pets'))).rejects.toThrow('NOT_FOUND');
  await expect(use(second, (ferrisdb) => ferrisdb.get('crab'))).rejects.toThrow('open it again');
});

test('a second tab shares the database, and takes it over', { tag: '@extended' }, async ({
  page,
  context,
}) => {
  await page.goto('start/architecture/');
  await use(page, (ferrisdb) => ferrisdb.put('crab', 'orange'));
  const second = await context.newPage();
  await second.goto('contribute/look/');
  const said = await consoleOf(second, () =>
    use(second, (ferrisdb) => ferrisdb.put('sea', 'blue')),
  );
  expect(said.join('\n')).toContain('"console" is open on OPFS, in another tab');
  expect(await use(page, (ferrisdb) => ferrisdb.get('sea'))).toBe('blue');
  await page.close();
  expect(await use(second, (ferrisdb) => ferrisdb.get('crab'))).toBe('orange');
});

test('on a simulated disk an unsynced write is lost, and the crash says so', {
  tag: '@extended',
}, async ({ page }) => {
  await page.goto('contribute/look/');
  const crash = () =>
    use(page, async (ferrisdb) => {
      await ferrisdb.open({ simulate: { seed: 7 } });
      await ferrisdb.put('kept', '1');
      await ferrisdb.put('gone', '2', { sync: 'none' });
      const { written, recovered, lost } = await ferrisdb.crash();
      return { written, recovered, lost, entries: await ferrisdb.scan() };
    });
  let first: unknown;
  const said = await consoleOf(page, async () => {
    first = await crash();
  });
  expect(first).toEqual({ written: 2, recovered: 1, lost: 1, entries: [['kept', '1']] });
  expect(said).toContain('The power was cut. Writes: 2. Recovered: 1. Lost: 1, the newest.');
  expect(await crash(), 'the seed has the same luck again').toEqual(first);
});

test('a figure that has not loaded is read, played and shared', { tag: '@long' }, async ({
  page,
}) => {
  await page.goto('contribute/figures/');
  const typed = (code: string) => page.evaluate(`(async () => ${code})()`);
  await typed('void (f = await ferrisdb.figure("first-flush"))');
  expect(await typed('(await f.scan()).length')).toBeGreaterThan(0);
  const tables = '(await f.files()).filter(({ name }) => name.endsWith(".sst")).length';
  expect(await typed(tables)).toBe(0);
  const caption = await typed('f.act("flush")');
  await expect(page.locator('.figure-caption').first()).toContainText(caption as string);
  expect(await typed(tables)).toBe(1);
  const link = (await typed('f.link()')) as string;
  await page.goto('about:blank');
  await page.goto(link);
  await typed('void (f = await ferrisdb.figure("first-flush"))');
  expect(await typed(tables)).toBe(1);
});

test('the live cluster is read and controlled', { tag: '@long' }, async ({ page }) => {
  await page.goto('lab/database/');
  const typed = (code: string) => page.evaluate(`(async () => ${code})()`);
  await typed('void (f = await ferrisdb.figure())');
  expect(await typed('f.get("account/0000")')).toMatch(/^\d+ /);
  await typed('f.act({ do: "crash", node: "S1" })');
  await expect(typed('f.server("S1").scan()')).rejects.toThrow('S1 is down');
});

test('a worker’s log is dumped, and mistakes are answered', { tag: '@long' }, async ({ page }) => {
  await page.goto('contribute/look/');
  const said = await consoleOf(page, () =>
    page.evaluate('ferrisdb.put("crab", "orange"), ferrisdb.dump("wal")'),
  );
  expect(said.join('\n')).toMatch(/63 72 61 62 +key +"crab"/);
  await expect(page.evaluate('ferrisdb.set("a", "1")')).rejects.toThrow('try ferrisdb.put(');
  await expect(page.evaluate('ferrisdb.cluster().run()')).rejects.toThrow(
    'x = await ferrisdb.cluster()',
  );
});

test('any page imports the module, and its types are served beside it', async ({ page }) => {
  await page.goto('contribute/look/');
  const address = new URL('../../ferrisdb.js', page.url()).href;
  const text = await page.evaluate(async (url) => {
    const { open, memoryFiles } = await import(url);
    const db = await open({ files: memoryFiles(), encoding: 'utf8' });
    await db.put('crab', 'orange');
    return db.get('crab');
  }, address);
  expect(text).toBe('orange');
  const types = await page.request.get(address.replace(/\.js$/, '.d.ts'));
  expect(await types.text()).toContain("export * from './types/index.js'");
  const index = await page.request.get(new URL('types/public.d.ts', address).href);
  expect(await index.text()).toContain('memoryFiles');
});
