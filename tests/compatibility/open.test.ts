// Everything that a released version has stored opens, and is all there. The files were written by
// that version itself: write.ts.

import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { OpfsFiles } from '../../engine/env/opfs/files-opfs.ts';
import { OpfsPool } from '../../engine/env/opfs/pool.ts';
import type { Program } from '../../engine/env/program.ts';
import { useDeflate } from '../../engine/lsm/table/deflate.ts';
import {
  client,
  type Files,
  type FilesSource,
  memoryFiles,
  nodeFiles,
  open,
  replica,
  restore,
  TICKS_PER_MS,
  text,
  utf8,
} from '../../engine/node.ts';
import { FIRST_CLIENT } from '../../engine/sim/cluster-world.ts';
import { World } from '../../engine/sim/world.ts';
import { BTree } from '../../engine/teaching/btree/tree.ts';
import { MAP_MACHINE } from '../../engine/teaching/raft-kv/map-machine.ts';
import type { ReplicaView } from '../../engine/teaching/raft-kv/replica.ts';
import { storeMachine } from '../../engine/teaching/raft-kv/store-machine.ts';
import { parseProgress, parseProgressFile } from '../../src/kit/exercise/progress.ts';
import type { Harness } from '../../src/tools/runner/harness.ts';
import { byCode } from '../site/chapters/answers/table.ts';
import { importFrom } from './checkout.ts';
import { copyFixture, fixtureNames, releasesWith } from './fixtures.ts';
import { ownMerge } from './own-merge.ts';
import { poolDirectory } from './pool-directory.ts';

const ROOT = join(import.meta.dirname, '../..');
const RELEASED = join(ROOT, 'tests/fixtures/released');
const HOUR_MS = 3_600_000;
/** The text of the files that declare exercises. */
const SITE = globSync('{content,src}/**/{*.mdx,*.svelte,predictions.ts}', { cwd: ROOT })
  .map((name) => readFileSync(join(ROOT, name), 'utf8'))
  .join('\n');

type Entries = readonly (readonly [key: string, value: string])[];

let scratch = '';
beforeAll(() => {
  useDeflate();
  scratch = mkdtempSync(join(tmpdir(), 'ferrisdb-'));
});
afterAll(() => rmSync(scratch, { recursive: true }));

async function contentsOf(files: FilesSource, nowMs: number): Promise<Entries> {
  const db = await open({ files, merge: ownMerge, clock: { nowMs: () => nowMs } });
  const { problems } = await db.verify();
  expect(problems).toEqual([]);
  const entries = await db.scan().all();
  await db.close();
  return entries.map(([key, value]) => [key.toHex(), value.toHex()]);
}

describe.each(fixtureNames(RELEASED))('version %s', (version) => {
  const path = (name: string) => join(RELEASED, version, name);
  const read = (name: string) => readFileSync(path(name));
  const readJson = (name: string) => JSON.parse(read(name).toString());
  const streamOf = (name: string) => new Blob([read(name)]).stream();
  /** A directory to write in. */
  const copyOf = (name: string) => {
    const copy = join(mkdtempSync(join(scratch, 'copy-')), name);
    copyFixture(version, name, copy);
    return copy;
  };
  const contents: { writtenMs: number; now: Entries; afterAnHour: Entries } =
    readJson('contents.json');

  test('a database: what was compacted, flushed and logged, of every kind', async () => {
    const files = nodeFiles(copyOf('database'));
    expect(await contentsOf(files, contents.writtenMs)).toEqual(contents.now);
    const hourLater = contents.writtenMs + HOUR_MS;
    expect(await contentsOf(files, hourLater)).toEqual(contents.afterAnHour);
  });

  if (releasesWith('sealed').includes(version))
    test('a closed database', async () => {
      expect(await contentsOf(nodeFiles(copyOf('sealed')), contents.writtenMs)).toEqual(
        contents.now,
      );
    });

  if (releasesWith('counters').includes(version))
    test('merges on other values', async () => {
      const files = nodeFiles(copyOf('counters'));
      expect(await contentsOf(files, contents.writtenMs)).toEqual(readJson('counters.json'));
      const db = await open({ files });
      await db.compact();
      const copy = memoryFiles();
      const imported = await open({ files: copy });
      await imported.import(db.export());
      await Promise.all([db.close(), imported.close()]);
      expect(await contentsOf(copy, contents.writtenMs)).toEqual(readJson('counters.json'));
    });

  test('an export and a backup', async () => {
    const files = memoryFiles();
    const db = await open({ files, merge: ownMerge });
    expect(await db.import(streamOf('export'))).toBe(contents.now.length);
    await db.close();
    expect(await contentsOf(files, contents.writtenMs)).toEqual(contents.now);
    const restored = memoryFiles();
    await restore(streamOf('backup'), restored);
    expect(await contentsOf(restored, contents.writtenMs)).toEqual(contents.now);
  });

  test('a B-tree', async () => {
    const volume = await nodeFiles(copyOf('b-tree')).mount();
    const tree = BTree.open({ files: volume.files });
    for (let i = 0; i < 30; i++) {
      const value = tree.get(utf8(`key ${i}`));
      expect(value && text(value)).toBe(i === 20 ? undefined : `value ${i}`);
    }
    tree.close();
    await volume.close();
  });

  test('the pool of files that a browser keeps', async () => {
    const entries = new Map(fixtureNames(path('pool')).map((name) => [name, read(`pool/${name}`)]));
    const pool = new OpfsPool(poolDirectory(entries));
    const files = new OpfsFiles(pool, await pool.open());
    const volume = { kind: 'memory' as const, name: 'pool', files, upkeepDue: false };
    const mounted = { ...volume, upkeep: () => pool.upkeep(), close: async () => {} };
    const source = { kind: 'memory' as const, name: 'pool', destroy: async () => {} };
    const found = await contentsOf({ ...source, mount: async () => mounted }, contents.writtenMs);
    expect(found).toEqual(readJson('pool.json'));
  });

  test.each([
    ['servers', MAP_MACHINE],
    ['store-servers', storeMachine()],
  ])('the disks of %s: they elect a leader, and have every write', (name, machine) => {
    const servers = [1, 2, 3];
    const configuration = { voters: servers, outgoing: [], learners: [], learnersNext: [] };
    const ticks = { electionTicksMin: 150_000, electionTicksMax: 300_000, heartbeatTicks: 50_000 };
    const raft = { configuration: { ...configuration, autoLeave: false }, ...ticks };
    const nodes = [...servers, FIRST_CLIENT].map((id) => {
      const program: Program =
        id === FIRST_CLIENT ? client({ servers }) : replica({ raft, machine });
      return { id, program: onDisk(path(join(name, String(id))), program) };
    });
    const world = new World({ seed: 1, nodes });
    world.run(2000 * TICKS_PER_MS);
    const command = { call: 'put', key: 'key 0', value: 'written now' };
    world.act({ do: 'command', node: FIRST_CLIENT, command });
    world.run(2000 * TICKS_PER_MS);
    const expected = Array.from({ length: 30 }, (_, i) => [
      `key ${i}`,
      i === 0 ? 'written now' : `value ${i < 20 ? i + 30 : i}`,
    ]);
    for (const id of servers) {
      expect(world.node(id)?.error).toBeUndefined();
      const view = world.node(id)?.program as ReplicaView;
      const found = view.machine?.list(100).map(({ key, value }) => [text(key), text(value)]);
      expect(found).toEqual(expected.sort(([a = ''], [b = '']) => (a < b ? -1 : 1)));
    }
  });

  test("a reader's progress, and the code they had typed", async () => {
    const parsed = parseProgress(read('progress.txt').toString());
    if (parsed.kind !== 'progress') throw new Error(parsed.kind);
    for (const [id, { attempts, hints, solved, answer, draft }] of parsed.progress) {
      expect({ attempts, hints, solved, answer }, id).toEqual({
        attempts: 2,
        hints: 1,
        solved: '2026-01-02',
        answer: 'an answer',
      });
      const isDeclared = SITE.includes(`id="${id}"`) || SITE.includes(`id: '${id}'`);
      expect(isDeclared, `the exercise ${id} is still there`).toBe(true);
      if (draft === undefined) continue;
      const { harness } = (await importFrom(ROOT, HARNESSES[id]!)) as { harness: Harness };
      expect(await byCode(harness)(draft), id).toMatchObject({ verdict: 'right' });
    }
    const file = parseProgressFile(read('progress-file.json').toString());
    expect(file.kind === 'progress' && [...file.progress.keys()]).toEqual([
      ...parsed.progress.keys(),
    ]);
  });
});

/** What judges the code of an exercise. */
const HARNESSES: Record<string, string> = {
  'key-value-store/delete': 'src/chapters/memory/key-value-store/exercises/delete-harness.ts',
  'key-value-store/expire': 'src/chapters/memory/key-value-store/exercises/expire-harness.ts',
  'key-value-store/fold-case': 'src/chapters/memory/key-value-store/exercises/fold-case-harness.ts',
  'key-value-store/prefix-scan':
    'src/chapters/memory/key-value-store/exercises/prefix-scan-harness.ts',
  'order/scan-reverse': 'src/chapters/memory/order/exercises/harness.ts',
  'recovery/replay-twice': 'src/chapters/durability/recovery/exercises/harness.ts',
};

/** The program, on a disk that holds the files of a directory already. */
function onDisk(directory: string, program: Program): Program {
  return (environment) => {
    const { files } = environment;
    for (const name of fixtureNames(directory))
      addFile(files, name, readFileSync(join(directory, name)));
    return program(environment);
  };
}

function addFile(files: Files, name: string, bytes: Uint8Array): void {
  const file = files.create(name);
  file.append(bytes);
  file.close();
}
