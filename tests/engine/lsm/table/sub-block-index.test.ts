import { expect, test } from 'vitest';
import { compareBytes, concatBytes, utf8 } from '../../../../engine/base/bytes.ts';
import { Random } from '../../../../engine/base/random.ts';
import { MemoryFiles } from '../../../../engine/env/files-memory.ts';
import { KIND_PUT, LookupResult, SEQUENCE_MAX } from '../../../../engine/lsm/entry.ts';
import { BlockCache } from '../../../../engine/lsm/table/block-cache.ts';
import { useDeflate } from '../../../../engine/lsm/table/deflate.ts';
import { Table } from '../../../../engine/lsm/table/table.ts';
import { TableWriter } from '../../../../engine/lsm/table/writer.ts';
import { sampleSize } from '../../../support/tiers.ts';

const CACHE_BYTES = 1 << 20;
const KEYS = 30_000;
const SECTION_BYTES_MAX = 1024;

const numbered = (i: number) => utf8(`user:${String(i).padStart(8, '0')}`);
const keys = Array.from({ length: KEYS }, (_, i) => numbered(i));
const valueFor = (key: Uint8Array, sequence: number) =>
  concatBytes(key, new Uint8Array(100).fill(sequence));

/** A table of several times the cache, on a disk that tells what is read, and may flip a bit of it. */
function tableOf(sorted: Uint8Array[], options = {}, versionsOf = (_key: Uint8Array) => 1) {
  const files = new MemoryFiles();
  const writer = new TableWriter(files, 'table', 1, options);
  for (const key of sorted)
    for (let sequence = versionsOf(key); sequence > 0; sequence--)
      writer.add(key, sequence, KIND_PUT, valueFor(key, sequence));
  writer.finish();
  const disk = { reads: [] as number[], readsToDamage: 0 };
  const file = files.open('table');
  const read = file.read.bind(file);
  file.read = (offset, into) => {
    const count = read(offset, into);
    disk.reads.push(count);
    if (disk.readsToDamage-- > 0) into[count >> 1] = (into[count >> 1] as number) ^ 1;
    return count;
  };
  files.open = () => file;
  const cache = new BlockCache(CACHE_BYTES);
  const part = cache.part(1);
  const table = Table.open(files, 'table', 1, undefined, part);
  const get = (key: Uint8Array, sequence = SEQUENCE_MAX) => {
    const found = new LookupResult();
    return table.find(key, sequence, found) ? found.value : undefined;
  };
  return { get, disk, cache, part };
}

/** The same after every block was read once. */
function outlined(options = {}) {
  const made = tableOf(keys, options);
  for (const key of keys) made.get(key);
  made.disk.reads = [];
  return made;
}

const SEEDS = Array.from({ length: sampleSize(3, 6) }, (_, i) => i + 1);

test.each(SEEDS)(
  'lookups by section agree with the entries, seed %i',
  { tags: 'extended' },
  (seed) => {
    const random = new Random(seed);
    // Zeros look like the end of a key in a head, and long stems make heads alike.
    const stems = [[], [0], [1, 0, 0, 0, 0, 0], [255, 255], Array(70).fill(7)];
    const letters = [0, 1, 255, 128, 2].slice(0, 3 + (seed % 3));
    const draw = () =>
      Uint8Array.from([
        ...random.pick(stems),
        ...Array.from({ length: random.below(12) }, () => random.pick(letters)),
      ]);
    const stored = new Map(Array.from({ length: KEYS }, draw).map((key) => [key.toHex(), key]));
    const versions = new Map(
      [...stored.keys()].map((name) => [name, random.below(200) === 0 ? 60 : 1 + random.below(2)]),
    );
    const versionsOf = (key: Uint8Array) => versions.get(key.toHex()) ?? 0;
    const sorted = [...stored.values()].sort((a, b) => compareBytes(a, b));
    // With such a filter most keys that are missing are looked for.
    const { get, disk, cache } = tableOf(sorted, { bloomBitsPerKey: 1 }, versionsOf);
    const answers = Array.from({ length: 20_000 }, (_, i) => {
      const key = i % 2 === 0 ? random.pick(sorted) : draw();
      const upTo = random.pick([0, 1, 2, 30, SEQUENCE_MAX]);
      return { key, sequence: Math.min(upTo, versionsOf(key)), value: get(key, upTo) };
    });
    // Compared at the end: a value has to outlive the reads after it.
    const wrong = answers.filter(
      ({ key, sequence, value }) =>
        value?.toHex() !== (sequence === 0 ? undefined : valueFor(key, sequence).toHex()),
    );
    expect(wrong.slice(0, 1)).toEqual([]);
    expect(disk.reads.filter((size) => size < SECTION_BYTES_MAX).length).toBeGreaterThan(2000);
    expect(cache.stats.bytes).toBeLessThanOrEqual(CACHE_BYTES);
  },
);

test('a block that was read once is then read by section, without evicting anything', {
  tags: 'extended',
}, () => {
  const { get, disk, cache } = outlined();
  const { evictions } = cache.stats;
  for (let i = 10_000; i < 20_000; i += 100)
    expect(get(numbered(i))).toEqual(valueFor(numbered(i), 1));
  expect(disk.reads).toHaveLength(100);
  expect(disk.reads.reduce((sum, size) => sum + size) / 100).toBeLessThan(4096 / 6);
  expect(cache.stats.evictions).toBe(evictions);
});

test('frequently read blocks are admitted to a full cache', { tags: 'extended' }, () => {
  const { get, disk } = outlined();
  for (let round = 0; round < 60; round++) {
    disk.reads = [];
    for (let i = 10_000; i < 20_000; i += 100) get(numbered(i));
  }
  expect(disk.reads).toEqual([]);
});

test('a block that is read twice in a row is admitted immediately', { tags: 'extended' }, () => {
  const { get, disk } = outlined();
  for (let i = 0; i < 5; i++) get(numbered(15_000));
  expect(disk.reads.map((size) => size < SECTION_BYTES_MAX)).toEqual([true, false]);
});

test('a corrupt section never produces a result', { tags: 'extended' }, () => {
  const { get, disk } = outlined();
  disk.readsToDamage = 1;
  expect(get(numbered(15_000))).toEqual(valueFor(numbered(15_000), 1));
  expect(disk.reads).toHaveLength(2);
  disk.readsToDamage = 2;
  expect(() => get(numbered(16_000))).toThrow(/FERRIS_CORRUPTION.*checksum/);
});

test('sub-block indexes count toward the cache capacity and are dropped with their table', () => {
  const { cache, part } = outlined();
  expect(cache.subBlockIndexBytes).toBeGreaterThan(0);
  expect(cache.stats.blocks * 4096 + cache.subBlockIndexBytes).toBeLessThan(cache.stats.bytes);
  expect(cache.newSubBlockIndex(2000)).toBeUndefined();
  part.clear();
  expect(cache.stats.bytes).toBe(0);
});

test('compressed blocks have no sub-block index', { tags: 'extended' }, () => {
  useDeflate();
  expect(outlined({ codec: 'deflate', blockBytes: 1 << 16 }).cache.subBlockIndexBytes).toBe(0);
});

test('blocks with large sections are read whole', () => {
  const { get, disk } = outlined({ blockBytes: 1 << 18 });
  expect(get(numbered(15_000))).toEqual(valueFor(numbered(15_000), 1));
  expect(disk.reads.map((size) => size > 1 << 17)).toEqual([true]);
});

test('after many hits, a missing key costs one read until the filter is used again', () => {
  const { get, disk } = outlined({ bloomBitsPerKey: 30 });
  for (let i = 0; i < 1100; i++) get(numbered(i % 200));
  disk.reads = [];
  for (let i = 10_000; i < 20_000; i += 100)
    expect(get(concatBytes(numbered(i), utf8('!')))).toBeUndefined();
  expect(disk.reads).toHaveLength(1);
});
