import type { StepAnswers } from '../answers.extended.test.ts';
import { changed, flushEvery, solutionOf } from './solution.ts';
import { binarySearchStore, denseIndexStore, multiVersionStore } from './stores.ts';

const SOLUTION = solutionOf(7);

export const anIndex: StepAnswers = {
  step: 7,
  right: {
    'a dense index in a separate file': denseIndexStore,
    'an index at the end, of blocks in JSON': multiVersionStore,
    'no index: the file is searched by halves': binarySearchStore,
  },
  variants: {
    'the index is read when the store is opened': changed(SOLUTION, [
      'this.file = file;',
      'this.file = file; this.index = this.readIndex();',
    ]),
    'the index is read for each get': changed(SOLUTION, ['this.index ??=', 'this.index =']),
    'an automatic flush every 100 writes': changed(SOLUTION, flushEvery(100)),
    'blocks of 4 KB': changed(SOLUTION, ['ENTRIES_IN_BLOCK = 16', 'ENTRIES_IN_BLOCK = 60']),
    'a bloom filter before the index': changed(
      SOLUTION,
      [
        'get(key: string): string | undefined {\n    this.index',
        `get(key: string): string | undefined {
           this.bits ??= this.bitsOfAll();
           if (!this.bits.has(checksum(new TextEncoder().encode(key)) % 65536)) return undefined;
           this.index`,
      ],
      [
        'readIndex() {',
        `bits: Set<number> | undefined;
         bitsOfAll() {
           return new Set(this.entries().map(([k]) => checksum(new TextEncoder().encode(k)) % 65536));
         }
         readIndex() {`,
      ],
    ),
  },
  wrong: {
    'as before': [
      solutionOf(6),
      /1,500 × put, 1 × flush, get\(".*"\) reads [\d,]+ of the .* The limit is 10,000: use an index/,
    ],
    'automatic flushes, but no index': [
      changed(solutionOf(6), flushEvery(100)),
      /get\(".*"\) reads ([\d,]+) of the \1 bytes in the file .* use an index/,
    ],
    'block offsets are counted in characters': [
      changed(
        SOLUTION,
        ['const index: [string, string][] = [];', 'const index = []; let offset = 0;'],
        [
          'String(file.size)]);',
          `String(offset)]);
          offset += 8 + block.reduce((sum, [key, value]) => sum + 8 + key.length + value.length, 0);`,
        ],
      ),
      /returns undefined|omits the key/,
      'random',
    ],
    'a full last block is followed by an empty one': [
      changed(SOLUTION, ['at < entries.length', 'at <= entries.length']),
      /returns undefined, but should return/,
      'exactly the keys',
    ],
    'the first key of a block is not found': [
      changed(SOLUTION, ['first <= key', 'first < key']),
      /get\(".*"\) returns undefined, but should return "/,
    ],
    'some keys are in no block': [
      changed(SOLUTION, ['at += ENTRIES_IN_BLOCK', 'at += ENTRIES_IN_BLOCK + 1']),
      /scan\("user-00040", "user-00060"\) omits the key "user-000\d\d", whose value is /,
      'exactly the keys',
    ],
    'the index is made from the whole table': [
      changed(SOLUTION, [
        'this.file = file;',
        'this.file = file; this.index = this.readIndex(); this.entries();',
      ]),
      /open reads [\d,]+ of the .* The limit is 30,000: store the index in a file/,
    ],
    'a search that does not get over a damaged line break': [
      changed(binarySearchStore, [
        'const isAll = bytes.length === file.size;',
        `const isAll = bytes.length === file.size;
         for (let next = at; isAll && bytes[next] !== 10; ) next++;`,
      ]),
      /Byte \d+ of the file "000003\.table" is corrupt\. The loop on line \d+ is still running/,
      'corrupt byte in a table',
    ],
    'the index is durable before its blocks are': [
      changed(multiVersionStore, [/file\.sync\(\); \/\/ a table.*/, '']),
      /After the power cut, .*throws/,
      'power cut during a flush',
    ],
  },
};
