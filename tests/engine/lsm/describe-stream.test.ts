// Backups and exports, intact or damaged, are described completely, and agree with their readers.

import { describe, expect, test, vi } from 'vitest';
import { concatBytes, utf8 } from '../../../engine/base/bytes.ts';
import type { Span } from '../../../engine/base/layout.ts';
import { Random } from '../../../engine/base/random.ts';
import { describeAnyFile } from '../../../engine/console/describe-any-file.ts';
import { BACKUP_FORMAT, BackupWriter } from '../../../engine/lsm/backup-stream.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import { ChunkWriter } from '../../../engine/lsm/chunk-stream.ts';
import { dumpLines, partsOf } from '../../../engine/lsm/dump-file.ts';
import { EXPORT_FORMAT, ExportWriter } from '../../../engine/lsm/export-stream.ts';
import { expectTiled } from './table/tables.ts';

function backupOf(...chunks: Uint8Array[]): Uint8Array {
  const writer = new BackupWriter();
  const size = chunks.reduce((sum, { length }) => sum + length, 0);
  const start = [writer.header(7), writer.file('000004.sst', size)];
  return concatBytes(...start, ...chunks.map((chunk) => writer.bytes(chunk)), writer.trailer());
}

function exportOf(...batches: Batch[]): Uint8Array {
  const writer = new ExportWriter();
  const header = writer.header(7);
  const chunks = batches.map(({ bytes }) => writer.batch(bytes));
  return concatBytes(header, ...chunks, writer.trailer());
}

const BACKUP = backupOf(utf8('first'), utf8('second'));
const EXPORT = exportOf(
  new Batch().put(utf8('ant'), utf8('hill')).put(utf8('bee'), utf8('')),
  new Batch().putExpiring(utf8('cod'), utf8('sea'), 99),
  new Batch(),
);

const described = (bytes: Uint8Array): Span => describeAnyFile('download', bytes);
const flat = (span: Span): Span[] => [span, ...(span.children ?? []).flatMap(flat)];
const damageIn = (span: Span): Span[] => flat(span).filter(({ kind }) => kind === 'corrupt');
const valuesOf = (bytes: Uint8Array, field: string): unknown[] =>
  flat(described(bytes)).flatMap(({ name, value }) => (name === field ? [value] : []));

/** A missing trailer is the only empty span. */
function expectComplete(bytes: Uint8Array): void {
  const whole = described(bytes);
  const children = whole.children!.filter(({ name, size }) => size || name !== 'incomplete stream');
  expectTiled({ ...whole, children }, 0, bytes.length);
}

test('the fields of a backup have the values that were written', () => {
  expect(valuesOf(BACKUP, 'createdMs')).toEqual([7]);
  expect(valuesOf(BACKUP, 'name')).toEqual(['"000004.sst"']);
  expect(valuesOf(BACKUP, 'sizeBytes')).toEqual([11]);
  expect(valuesOf(BACKUP, 'contents')).toEqual(['"first"', '"second"']);
  expect(valuesOf(BACKUP, 'count')).toEqual([1]);
});

test('the fields of an export have the values that were written', () => {
  expect(valuesOf(EXPORT, 'key')).toEqual(['"ant"', '"bee"', '"cod"']);
  expect(valuesOf(EXPORT, 'expires')).toEqual([99]);
  expect(valuesOf(EXPORT, 'count')).toEqual([2, 1, 0, 3]);
});

describe.for([
  { format: BACKUP_FORMAT, bytes: BACKUP },
  { format: EXPORT_FORMAT, bytes: EXPORT },
])('$format.noun', ({ format, bytes }) => {
  test('is tiled by its spans, whatever its name', () => {
    for (const name of ['download', '000001.wal']) {
      const whole = describeAnyFile(name, bytes);
      expect(whole.name).toBe(format.noun);
      expectTiled(whole, 0, bytes.length);
      expect(damageIn(whole)).toEqual([]);
    }
  });

  test('is recognized and reported as damaged after a change to any byte', () => {
    for (let at = 0; at < bytes.length; at++) {
      const changed = bytes.with(at, bytes[at]! ^ (1 << (at % 8)));
      const whole = described(changed);
      expect(whole.name).toBe(format.noun);
      const part = whole.children!.find(({ offset, size }) => at < offset + size);
      expect(part?.kind, `byte ${at}`).toBe('corrupt');
      expectComplete(changed);
    }
  });

  test('is still decoded after a damaged payload', () => {
    const { children } = described(bytes.with(42, 0xff));
    expect(children!.filter(({ kind }) => kind === 'corrupt')).toHaveLength(1);
    expect(children!.slice(2)).toEqual(described(bytes).children!.slice(2));
  });

  test('is reported as truncated at every length, also between two chunks', () => {
    for (let length = format.magic.length; length < bytes.length; length++) {
      const cut = bytes.subarray(0, length);
      expectComplete(cut);
      const lines = [...dumpLines('download', cut, true, describeAnyFile)];
      expect(lines.at(-1)).toMatch(/^1 damaged place: .*truncated/);
    }
  });

  test('has no bytes after its trailer', () => {
    const longer = concatBytes(bytes, bytes);
    expectComplete(longer);
    expect(damageIn(described(longer))).toMatchObject([{ offset: bytes.length }]);
  });

  test('has the same parts in every window', () => {
    for (const file of [bytes, bytes.subarray(0, -3), concatBytes(bytes, utf8('more'))])
      for (let from = 0; from < file.length; from += 5) {
        const window = { from, to: Math.min(from + 7, file.length) };
        expect(describeAnyFile('', file, { window }).children).toEqual(
          described(file).children!.filter(
            ({ offset, size }) => offset < window.to && offset + size > from,
          ),
        );
      }
  });

  test('is tiled even if a malformed payload has a valid checksum', () => {
    const random = new Random(1);
    const { offset, size } = described(bytes).children![1]!;
    for (let run = 0; run < 300; run++) {
      const payload = bytes.slice(offset + 8, offset + size).slice(0, 1 + random.below(2 * size));
      payload[random.below(payload.length)] = random.pick([0, 1, 2, 3, 0x80, 0xff]);
      const writer = new ChunkWriter(format);
      expectComplete(concatBytes(writer.header(0), writer.chunk(payload), writer.trailer(0)));
    }
  });
});

describe('a large backup', () => {
  const chunks = Array.from({ length: 12 }, () => new Uint8Array(256 << 10));

  test('is dumped with each part once', () => {
    const bytes = backupOf(...chunks);
    const parts = [...partsOf('', bytes, describeAnyFile)].map(({ span }) => span);
    expect(parts).toEqual(described(bytes).children);
  });

  test('is decoded only in the window', () => {
    const bytes = backupOf(...chunks);
    const subarray = vi.spyOn(bytes, 'subarray');
    const { children } = describeAnyFile('', bytes, { window: { from: 2e6, to: 2e6 + 1024 } });
    expect(children).toHaveLength(1);
    const readBytes = subarray.mock.results.reduce((sum, { value }) => sum + value.length, 0);
    expect(readBytes).toBeLessThan(300_000);
  });
});
