// Freezes the data that a release writes, in tests/fixtures/released/NAME:
//
//     node tests/compatibility/write.ts CHECKOUT NAME
//
// CHECKOUT is a checkout of the release with its packages installed and its site built. Run this
// once per release and never regenerate a fixture: every later version must open these bytes.

import { execFileSync } from 'node:child_process';
import {
  cpSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join, resolve } from 'node:path';
import type { Files, FilesSource } from '../../engine/index.ts';
import { importFrom } from './checkout.ts';
import { ownMerge } from './own-merge.ts';
import { poolDirectory } from './pool-directory.ts';
import { liveSetupsIn, scenariosIn } from './scenarios.ts';
import { writeChanges } from './write-changes.ts';
import { writeCluster } from './write-cluster.ts';
import {
  databaseLinks,
  raftLabLinks,
  raftLinks,
  sqliteLinks,
  storageLabRun,
  transactionLabRun,
} from './write-labs.ts';
import { writeSql } from './write-sql.ts';
import { writeSqlVersion2 } from './write-sql-version-2.ts';
import { writeStatistics } from './write-statistics.ts';
import { pageUrls } from './write-urls.ts';

const [checkoutPath, release] = process.argv.slice(2);
if (!checkoutPath || !release)
  throw new Error('usage: node tests/compatibility/write.ts CHECKOUT NAME');
const checkout = resolve(checkoutPath);
const target = join(import.meta.dirname, '../fixtures/released', release);
const from = <T>(path: string): Promise<T> => importFrom(checkout, path);

const engine = {
  ...(await from<typeof import('../../engine/node.ts')>('engine/node.ts')),
  ...(await from<typeof import('../../src/kit/engine.ts')>('src/kit/engine.ts')),
};
const { MAP_MACHINE } = await importFrom(checkout, 'engine/teaching/raft-kv/map-machine.ts');
const { storeMachine } = await importFrom(checkout, 'engine/teaching/raft-kv/store-machine.ts');
const { open, nodeFiles, utf8 } = engine;
engine.useDeflate();

/** The moment at which everything was written. */
const NOW_MS = Date.UTC(2026, 0, 1);
const HOUR_MS = 3_600_000;
const clockAt = (ms: number) => ({ nowMs: () => ms });

const urls = pageUrls(join(checkout, 'dist'));
mkdirSync(target); // fails if the release is already frozen
const scratch = mkdtempSync(join(target, 'scratch-'));
const save = (name: string, content: string | Uint8Array) =>
  writeFileSync(join(target, name), content);
const saveJson = (name: string, value: unknown) =>
  save(name, `${JSON.stringify(value, null, 1)}\n`);

type Database = Awaited<ReturnType<typeof openAt>>;
const openAt = (files: FilesSource, nowMs = NOW_MS) =>
  open({ files, merge: ownMerge, clock: clockAt(nowMs), compaction: 'none' });

const OPERATORS = ['add', 'and', 'or', 'xor', 'min', 'max', 'own'] as const;

/** Every kind of entry, over what the layers before have left. */
async function writeLayer(db: Database, layer: string): Promise<void> {
  for (let i = 0; i < 40; i++)
    await db.put(`${layer}/${String(i).padStart(3, '0')}`, `value ${i} of ${layer}. `.repeat(5));
  await db.put('every layer', layer);
  await db.delete(`${layer}/007`);
  await db.deleteRange({ gte: `${layer}/010`, lt: `${layer}/020` });
  await db.put(`${layer}/015`, 'put after its range was deleted');
  for (const operator of OPERATORS) {
    await db.merge(`merged/${operator}`, operator, operator === 'own' ? layer : layer.length + 2);
    await db.merge(`merged/${layer}/${operator}`, operator, operator === 'own' ? 'x' : 7);
  }
  await db.put(`${layer}/for an hour`, 'x', { ttlMs: HOUR_MS });
  await db.put(`${layer}/for two`, 'x', { ttlMs: 2 * HOUR_MS });
  await db.batch([
    { type: 'put', key: `${layer}/batch`, value: '' },
    { type: 'delete', key: 'every layer but the last' },
    { type: 'put', key: Uint8Array.of(0, 255, layer.length), value: Uint8Array.of(255, 0) },
  ]);
}

/** All there is at a moment: keys and values in hexadecimal. */
async function contentsOf(source: FilesSource, nowMs: number): Promise<[string, string][]> {
  const db = await openAt(source, nowMs);
  const entries = await db.scan().all();
  await db.close();
  return entries.map(([key, value]) => [key.toHex(), value.toHex()]);
}

async function bytesOf(stream: ReadableStream<Uint8Array>): Promise<Uint8Array> {
  return new Uint8Array(await new Response(stream as ReadableStream).arrayBuffer());
}

/** The files of a directory as they lie there, without anybody's lock. */
function copy(directory: string, name: string): void {
  const isLock = (path: string) => /=lock/.test(path);
  cpSync(directory, join(target, name), { recursive: true, filter: (path) => !isLock(path) });
}

async function writeDatabase(): Promise<void> {
  const directory = join(scratch, 'database');
  const db = await openAt(nodeFiles(directory));
  await writeLayer(db, 'compacted');
  await db.compact();
  await db.setOptions({ codec: 'deflate' });
  await writeLayer(db, 'flushed');
  await db.deleteRange({ gte: 'compacted/030', lt: 'compacted/035' });
  await db.flush();
  await db.setOptions({ logBytes: 4096 });
  await writeLayer(db, 'logged');
  await db.deleteRange({ gte: 'flushed/030', lt: 'flushed/035' });
  for (let i = 0; i < 6; i++) await db.put('the last', String(i)); // into zeros written ahead
  copy(directory, 'database');
  save('export', await bytesOf(db.export()));
  save('backup', await bytesOf(db.backup()));
  await db.close();
  copy(directory, 'sealed');
  const later = (hours: number) => contentsOf(nodeFiles(directory), NOW_MS + hours * HOUR_MS);
  saveJson('contents.json', {
    writtenMs: NOW_MS,
    now: await later(0),
    afterAnHour: await later(1),
  });
}

/** Merges on bases that are not counters, or have the sign bit set, in a table and in the log. */
async function writeCounters(): Promise<void> {
  const directory = join(scratch, 'counters');
  const db = await openAt(nodeFiles(directory));
  const bases = {
    digit: '5',
    'eight digits': '12345678',
    'long text': 'longer than a counter',
    empty: '',
    'four bytes': Uint8Array.of(1, 0, 0, 0),
    'sign bit': new Uint8Array(8).fill(0xfe),
  };
  for (const layer of ['flushed', 'logged']) {
    const keys = Object.entries(bases).flatMap(([name, base]) =>
      (['add', 'min', 'max', 'xor'] as const).map((operator) => ({
        key: `${layer}/${name}/${operator}`,
        base,
        operator,
      })),
    );
    for (const { key, base } of keys) await db.put(key, base);
    if (layer === 'flushed') await db.flush();
    for (const { key, operator } of keys) await db.merge(key, operator, 3);
    if (layer === 'flushed') await db.flush();
  }
  await db.close();
  copy(directory, 'counters');
  saveJson('counters.json', await contentsOf(nodeFiles(directory), NOW_MS));
}

/** A closed database with two checkpoints, and the checkpoint of another database. */
async function writeCheckpoints(): Promise<void> {
  for (const [name, ...copies] of [
    ['data', 'older', 'newer'],
    ['other', 'unrelated'],
  ] as const) {
    const db = await openAt(nodeFiles(join(scratch, name)));
    for (const copyName of copies) {
      await db.put('copy', copyName);
      await db.checkpoint(nodeFiles(join(target, 'checkpoints', copyName)));
    }
    await db.close();
  }
  copy(join(scratch, 'data'), 'checkpoints/data');
}

async function writeTree(): Promise<void> {
  const directory = join(scratch, 'b-tree');
  const volume = await nodeFiles(directory).mount();
  const tree = engine.BTree.open({ files: volume.files, pageBytes: 512 });
  for (let i = 0; i < 30; i++) tree.write([[utf8(`key ${i}`), utf8(`value ${i}`)]]);
  tree.write([[utf8('key 20'), undefined]]);
  tree.close();
  await volume.close();
  copy(directory, 'b-tree');
}

/** Files of a pool, as a worker leaves them that was ended. */
async function writePool(): Promise<void> {
  const { OpfsPool } =
    await from<typeof import('../../engine/env/opfs/pool.ts')>('engine/env/opfs/pool.ts');
  const { OpfsFiles } = await from<typeof import('../../engine/env/opfs/files-opfs.ts')>(
    'engine/env/opfs/files-opfs.ts',
  );
  const entries = new Map<string, Uint8Array>();
  const pool = new OpfsPool(poolDirectory(entries));
  const files = new OpfsFiles(pool, await pool.open());
  const upkeep = () => pool.upkeep();
  const volume = { kind: 'opfs' as const, name: 'pool', files, upkeepDue: false, upkeep };
  const source = { kind: 'memory' as const, name: 'pool', destroy: async () => {} };
  const close = async () => {};
  const db = await openAt({ ...source, mount: async () => ({ ...volume, close }) });
  await writeLayer(db, 'flushed');
  await db.flush();
  await writeLayer(db, 'logged');
  mkdirSync(join(target, 'pool'));
  for (const [entry, bytes] of entries) save(`pool/${entry}`, bytes);
  const contents = (await db.scan().all()).map(([key, value]) => [key.toHex(), value.toHex()]);
  saveJson('pool.json', contents);
}

function saveFiles(files: Files, name: string): void {
  mkdirSync(join(target, name), { recursive: true });
  for (const path of files.list()) {
    const file = files.open(path);
    const bytes = new Uint8Array(file.size);
    file.read(0, bytes);
    save(join(name, path), bytes);
  }
}

/** The disks of three servers and their client, at a moment in the middle of their work. */
function writeServers(name: string, machine: 'map' | 'store'): void {
  const { FIRST_CLIENT: node, TICKS_PER_MS } = engine;
  const kind = machine === 'map' ? MAP_MACHINE : storeMachine();
  const replica = { machine: kind, snapshotEntries: 20 };
  const world = engine.clusterWorld({ seed: 7, servers: 3, replica });
  world.run(1000 * TICKS_PER_MS);
  for (let i = 0; i < 50; i++) {
    const call = { call: 'put', key: `key ${i % 30}`, value: `value ${i}` };
    world.act({ do: 'command', node, command: call });
    world.run(200 * TICKS_PER_MS);
  }
  for (const id of [1, 2, 3, node]) saveFiles(world.node(id)!.disk, join(name, String(id)));
}

/** For each figure its script, and a few of the things that a reader may do then. */
async function writeLinks(): Promise<void> {
  const { run, scriptOf } =
    await from<typeof import('../../src/kit/play/history.ts')>('src/kit/play/history.ts');
  const { encodeLink } =
    await from<typeof import('../../src/kit/play/link.ts')>('src/kit/play/link.ts');
  const { connectSqlite } = await from<typeof import('../support/sqlite-figures.ts')>(
    'tests/support/sqlite-figures.ts',
  );
  connectSqlite();
  const links: Record<string, string> = {};
  for (const [id, scenario] of await scenariosIn(checkout)) {
    const random = new engine.Random(1);
    let history = scriptOf(scenario);
    for (let i = 0; i < 6; i++) {
      const { entries } = run(scenario, history);
      const state = entries.reduce(scenario.project, scenario.initial);
      const buttons = scenario.buttons(state).filter(({ unavailable }) => !unavailable);
      const button = buttons[random.below(Math.max(1, buttons.length))];
      if (button !== undefined)
        history = { ...history, actions: [...history.actions, button.action] };
    }
    links[id] = encodeLink(id, { history, cursor: 3 });
  }
  const storage = await storageLabRun(checkout);
  const transactions = await transactionLabRun(checkout);
  saveJson('links.json', {
    ...links,
    ...(await raftLinks(checkout)),
    ...(await raftLabLinks(checkout)),
    ...(await sqliteLinks(checkout)),
    storage: storage.link,
    transactions: transactions.link,
  });
  saveJson('saved-runs.json', { ...storage.session, ...transactions.session });
}

/** A reader who has tried every exercise, with the code of those that are answered by code. */
async function writeProgress(): Promise<void> {
  const progress = await from<typeof import('../../src/kit/exercise/progress.ts')>(
    'src/kit/exercise/progress.ts',
  );
  const answers = (folder: string) =>
    from<Record<string, string>>(`src/chapters/${folder}/exercises/answers.ts`);
  const store = await answers('memory/key-value-store');
  const drafts: Record<string, string | undefined> = {
    'key-value-store/delete': store['DELETE_SOLUTION'],
    'key-value-store/expire': store['EXPIRE_SOLUTION'],
    'key-value-store/fold-case': store['FOLD_SOLUTION'],
    'key-value-store/prefix-scan': store['PREFIX_SOLUTION'],
    'order/scan-reverse': (await answers('memory/order'))['SOLUTION'],
    'recovery/replay-twice': (await answers('durability/recovery'))['SOLUTION'],
  };
  let kept = progress.NO_PROGRESS;
  const sources = globSync('{content,src}/**/{*.mdx,*.svelte,predictions.ts}', { cwd: checkout });
  for (const path of sources.sort())
    for (const [, id = ''] of readFileSync(join(checkout, path), 'utf8').matchAll(
      /\sid(?:="|: ')([a-z0-9-]+\/[a-z0-9-]+)["']/g,
    )) {
      if (id.startsWith('exercises/')) continue; // examples for those who write exercises
      kept = progress.withHints(kept, id, 1);
      kept = progress.withAnswer(kept, id, 'an answer');
      kept = progress.withAttempt(kept, id, false, '2026-01-01');
      kept = progress.withAttempt(kept, id, true, '2026-01-02');
      const draft = drafts[id];
      if (draft !== undefined) kept = progress.withDraft(kept, id, draft);
    }
  save('progress.txt', progress.progressText(kept));
  save('progress-file.json', progress.progressFile(kept));
}

/** A link to a live cluster in each of its setups, after a server has crashed. */
async function writeLiveLinks(): Promise<void> {
  const { liveLink } = await from<typeof import('../../src/labs/live/run/live-link.ts')>(
    'src/labs/live/run/live-link.ts',
  );
  const actions = [{ atTicks: 1_000_000, action: { do: 'crash', node: 1 } }] as const;
  const moments = (await liveSetupsIn(checkout)).map(({ id }) => ({
    history: { setup: id, seed: 7, actions },
    atTicks: 2_000_000,
  }));
  const links = moments.map((moment) => ({ moment, link: liveLink(moment) }));
  saveJson('live-links.json', [...links, ...(await databaseLinks(checkout))]);
}

/** For each challenge, the link to a win and the ID under which the win is saved. */
async function writeChallenges(): Promise<void> {
  const { CHALLENGES, progressIdOf } = await importFrom(
    checkout,
    'src/labs/challenges/challenges.ts',
  );
  const { challengeScenario, winOf } = await importFrom(
    checkout,
    'src/labs/challenges/scenario.ts',
  );
  const { run, scriptOf } = await importFrom(checkout, 'src/kit/play/history.ts');
  const { encodeLink } = await importFrom(checkout, 'src/kit/play/link.ts');
  const wins = [];
  for (const challenge of CHALLENGES) {
    const scenario = challengeScenario(challenge);
    const history = { ...scriptOf(scenario), actions: challenge.solution.moves };
    const state = run(scenario, history).entries.reduce(scenario.project, scenario.initial);
    const { moves, balances } = winOf(challenge, state);
    const link = encodeLink(scenario.id, { history, cursor: 1 });
    wins.push({ id: challenge.id, progressId: progressIdOf(challenge), link, moves, balances });
  }
  saveJson('challenges.json', wins);
}

/**
 * The browser storage of a reader who has solved some steps of a workshop.
 * @param idPrefix the ID of a step's exercise, without its number
 */
async function workshopStorage(directory: string, idPrefix: string, steps: readonly number[]) {
  const progress = await from<typeof import('../../src/kit/exercise/progress.ts')>(
    'src/kit/exercise/progress.ts',
  );
  const solutionOf = (step: number) => {
    const [path] = globSync(join(checkout, directory, `${String(step).padStart(2, '0')}-*.ts`));
    return readFileSync(path!, 'utf8');
  };
  let drafts = progress.NO_PROGRESS;
  for (const step of steps) drafts = progress.withDraft(drafts, idPrefix + step, solutionOf(step));
  const versions = ['failed', 'passed', 'not run'].map((outcome, index) => ({
    step: 1,
    code: `// ${outcome}\n${solutionOf(1)}`,
    outcome,
    atMs: NOW_MS + index,
  }));
  return { progress: progress.progressText(drafts), versions };
}

async function writeWorkshops(): Promise<void> {
  const { LAYOUT } = await from<{ LAYOUT: string }>('src/workshop/work/layout-of-solution.ts');
  const last = globSync(join(checkout, 'src/workshop/solutions/*.ts')).length;
  const storage = await workshopStorage('src/workshop/solutions', 'workshop/step-', [1, last]);
  saveJson('workshop.json', { ...storage, layout: LAYOUT });
  // These three steps use all of the node API between them.
  const raft = workshopStorage('src/workshop/raft/solutions', 'workshop/raft-step-', [3, 5, 11]);
  saveJson('raft-workshop.json', await raft);
}

/** Exports in each text format, and the result of importing each: see tests/cli/round-trip.test.ts. */
function writeTextExports(): void {
  const ferrisdb = (...args: string[]) =>
    execFileSync(process.execPath, [join(checkout, 'cli/main.ts'), ...args], { cwd: scratch });
  mkdirSync(join(target, 'text'));
  const sources = join(target, '../11223b8/text');
  for (const file of globSync('*.{jsonl,json,csv,tsv}', { cwd: sources })) {
    ferrisdb(`${file}.source`, 'import', join(sources, file));
    ferrisdb(`${file}.source`, 'export', join(target, 'text', file));
    ferrisdb(`${file}.copy`, 'import', join(target, 'text', file));
    save(`text/${file}.scan`, ferrisdb(`${file}.copy`, 'scan', '--json'));
  }
}

await writeDatabase();
await writeCounters();
await writeCheckpoints();
await writeTree();
await writePool();
writeServers('servers', 'map');
writeServers('store-servers', 'store');
await writeLinks();
await writeLiveLinks();
await writeChallenges();
await writeProgress();
await writeWorkshops();
writeTextExports();
await writeSql(checkout, target);
await writeSqlVersion2(checkout, target);
await writeStatistics(checkout, target);
saveJson('urls.json', urls);
await writeCluster(checkout, scratch, target);
await writeChanges(checkout, scratch, target);
rmSync(scratch, { recursive: true });
