// The conformance suite in Node: memory, the simulated disk, the decorator, a real disk.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { FerrisError } from '../../../engine/base/errors.ts';
import { Random } from '../../../engine/base/random.ts';
import { survivesFullDisk } from '../../../engine/conformance/full-disk.ts';
import { type ConformanceCase, filesConformance } from '../../../engine/conformance/index.ts';
import type { FilesSource, FileWrapper } from '../../../engine/env/files.ts';
import { memoryFiles } from '../../../engine/env/files-memory.ts';
import { tracedFiles } from '../../../engine/env/files-traced.ts';
import { wrapFiles } from '../../../engine/env/files-wrapped.ts';
import { nodeFiles } from '../../../engine/env/node/files-node.ts';
import { faultyFiles } from '../../../engine/env/simulated/faulty-source.ts';
import { oneIn } from '../../support/tiers.ts';
import { scrambled } from '../../support/wrappers.ts';

function traced(inner: FilesSource): FilesSource {
  return {
    ...inner,
    mount: async () => {
      const volume = await inner.mount();
      const files = tracedFiles(volume.files, () => {});
      return {
        kind: volume.kind,
        name: volume.name,
        files,
        get upkeepDue() {
          return volume.upkeepDue;
        },
        upkeep: () => volume.upkeep(),
        close: () => volume.close(),
      };
    },
  };
}

/** A simulated disk on which every sync takes a moment. */
function lateFiles(): FilesSource {
  const source = faultyFiles('late', { random: new Random(1), durability: 'manual' });
  const timer = setInterval(() => {
    if (source.disk.syncsPending > 0) source.disk.completeSync(1);
  }, 0);
  onTestFinished(() => clearInterval(timer));
  return source;
}

function directoryFiles(syncs?: 'later'): FilesSource {
  const parent = mkdtempSync(join(tmpdir(), 'ferrisdb-'));
  onTestFinished(() => rmSync(parent, { recursive: true, force: true }));
  return nodeFiles(join(parent, 'new', 'database'), { syncs });
}

const sources: Record<string, () => FilesSource> = {
  memory: () => memoryFiles(),
  faulty: () => faultyFiles('faulty', { random: new Random(1) }),
  'faulty, durable later': lateFiles,
  'traced memory': () => traced(memoryFiles()),
  'traced, durable later': () => traced(lateFiles()),
  node: () => directoryFiles(),
  'node, durable later': () => directoryFiles('later'),
  'wrapped, durable later': () => scrambled(lateFiles()),
};

describe.each(oneIn(5, Object.entries(sources)))('%s', (_name, make) => {
  test.each(filesConformance(make))('$name', ({ run }) => run());
});

test.each([
  ['memory', memoryFiles('small', { capacityBytes: 300_000 })],
  ['faulty', faultyFiles('small', { capacityBytes: 300_000 })],
  ['traced memory', traced(memoryFiles('small', { capacityBytes: 300_000 }))],
])('%s: a full disk refuses whole appends and loses nothing', (_name, source) =>
  survivesFullDisk(source, 300_000),
);

describe('the suite itself', () => {
  /** Returns the cases for a wrapper on a small disk that can lose power. */
  function casesOf(wrapper: FileWrapper, alter = (source: FilesSource) => source) {
    const capacityBytes = 1 << 20;
    const machine = faultyFiles('small', { capacityBytes, random: new Random(1) });
    const crash = () => {
      machine.disk.powerCut();
      machine.restart();
    };
    return filesConformance(() => alter(wrapFiles(machine, wrapper)), { capacityBytes, crash });
  }

  const runCase = (cases: ConformanceCase[], part: string) =>
    cases.find(({ name }) => name.includes(part))!.run();

  test('passes on one reused disk of the smallest capacity', { tags: 'extended' }, async () => {
    const cases = casesOf(() => ({}));
    expect(cases.map(({ name }) => name).join()).toMatch(/full disk.*power cut/);
    for (const { run } of cases) await run();
  });

  test.each<[string, FileWrapper]>([
    [
      'does not modify its argument',
      (file) => ({ append: (bytes) => file.append(bytes.reverse()) }),
    ],
    [
      'readable after close',
      (file) => ({
        get size() {
          return file.read(0, new Uint8Array(9));
        },
      }),
    ],
    [
      'survives a power cut',
      (file) => ({
        sync() {},
        get durableBytes() {
          return file.size;
        },
      }),
    ],
  ])('detects a violation of "%s"', async (part, wrapper) => {
    await expect(runCase(casesOf(wrapper), part)).rejects.toThrow();
  });

  test.each(['syncs of several files', 'file and directory syncs'])(
    'detects a small sync that overtakes a large one in "%s"',
    async (part) => {
      const cases = casesOf((file) => ({ sync: () => void (file.size < 50_000 && file.sync()) }));
      await expect(runCase(cases, part)).rejects.toThrow(/earlier syncs/);
    },
  );

  test('detects a directory sync that stores nothing', async () => {
    const cases = casesOf(
      () => ({}),
      (source) => ({
        ...source,
        async mount() {
          const volume = await source.mount();
          volume.files.syncDirectory = () => {};
          return volume;
        },
      }),
    );
    await expect(runCase(cases, 'directory sync survives')).rejects.toThrow(/after the power cut/);
  });

  test('detects a mount that awaits between checking its lock and taking it', async () => {
    let mounts = 0;
    const source: FilesSource = {
      ...memoryFiles(),
      async mount() {
        if (mounts > 0) throw new FerrisError('FERRIS_LOCKED', 'it is open');
        const volume = await memoryFiles().mount();
        mounts++;
        return { ...volume, close: async () => void mounts-- };
      },
    };
    const cases = filesConformance(() => source);
    await expect(runCase(cases, 'overlapping mounts')).rejects.toThrow(/at most one/);
    expect(mounts).toBe(0);
  });

  test('accepts a wrapper that shifts offsets', async () => {
    const cases = casesOf((file) => ({ read: (offset, into) => file.read(offset + 12, into) }));
    await expect(runCase(cases, 'invalid offset')).resolves.toBeUndefined();
  });

  test('leaves existing data alone', async () => {
    const source = memoryFiles();
    const volume = await source.mount();
    volume.files.create('precious');
    await volume.close();
    await expect(filesConformance(() => source)[0]!.run()).rejects.toThrow('is not empty');
    expect((await source.mount()).files.list()).toEqual(['precious']);
  });
});
