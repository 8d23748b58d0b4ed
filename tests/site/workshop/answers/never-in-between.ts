import type { StepAnswers } from '../answers.extended.test.ts';
import { changed, solutionOf } from './solution.ts';
import { binarySearchStore, denseIndexStore, multiVersionStore } from './stores.ts';

const SOLUTION = solutionOf(10);
const SYNC_NAMES = 'this.files.syncDirectory();\n';

/** Looks at every line of a file, also behind a torn one. */
const WHOLE_LINES = `
  function wholeLines(name: string) {
    const file = files.open(name);
    const bytes = new Uint8Array(file.size);
    file.read(0, bytes);
    return new TextDecoder()
      .decode(bytes)
      .split('\\n')
      .map((text) => [text.slice(0, text.indexOf(' ')), text.slice(text.indexOf(' ') + 1)])
      .filter(([sum, json]) => sum === sumOf(json))
      .map(([, json]) => JSON.parse(json));
  }
  function remember() {`;
const NEW_LIST = /const list = files\.create\(.*\);/;

export const neverInBetween: StepAnswers = {
  step: 10,
  right: {
    'each manifest in a new file': denseIndexStore,
    'the list comes last in the numbers of all files': binarySearchStore,
    'no list: the names say what replaces what': multiVersionStore,
  },
  variants: {
    'one list that grows': changed(
      denseIndexStore,
      ['const [found] = linesOf(files, list);', 'const found = wholeLines(list).at(-1);'],
      ['function remember() {', WHOLE_LINES],
      [
        NEW_LIST,
        `const list = files.exists('list-0') ? files.open('list-0') : files.create('list-0');
         list.append(new TextEncoder().encode('\\n'));`,
      ],
    ),
    'two lists that are written in turn': changed(
      denseIndexStore,
      [
        'for (const list of lists) {',
        `let turn = 0;
         const newest = lists
           .flatMap((list) => linesOf(files, list))
           .sort((a, b) => b.turn - a.turn)
           .slice(0, 1);
         for (const found of newest) {
           turn = found.turn;`,
      ],
      [/const \[found\] = linesOf.*\n.*if \(!found\) continue;/, ''],
      [
        NEW_LIST,
        `const own = 'list-' + (++turn % 2);
         if (files.exists(own)) files.delete(own);
         const list = files.create(own);`,
      ],
      ['line({ tableIds', 'line({ turn, tableIds'],
      ['new Set([list.name,', "new Set(['list-0', 'list-1',"],
    ),
  },
  wrong: {
    'as before': [
      solutionOf(9),
      /After the power cut, get\("ada"\) returns "5", although the key was deleted/,
    ],
    'old files are deleted before the list is durable': [
      changed(SOLUTION, [`list.sync();\n    ${SYNC_NAMES}`, 'list.sync();\n']),
      /After the power cut, get\("\w+"\) returns undefined\. The put was acknowledged, so the value should be/,
    ],
    'a list of files whose names are not durable': [
      changed(SOLUTION, [`${SYNC_NAMES}    const list`, 'const list']),
      /After the power cut, open\(files\) throws: .*there is no file .* until you call syncDirectory/,
    ],
    'the list is not synced': [
      changed(SOLUTION, ['list.sync();', '']),
      /After the power cut, get\("\w+"\) returns undefined/,
    ],
    'the only list is deleted and made again': [
      changed(denseIndexStore, [
        NEW_LIST,
        `if (files.exists('list-0')) files.delete('list-0');
         const list = files.create('list-0');`,
      ]),
      /After the power cut, get\("\w+"\) returns undefined/,
    ],
    'a table is listed before its bytes are durable': [
      changed(SOLUTION, [/(?<=ending\.buffer\)\);\n) *file\.sync\(\);/, '']),
      /After the power cut, /,
    ],
    'of two neighbors, the old ones are deleted first': [
      changed(
        multiVersionStore,
        [/\n *for \(const \{ file \} of two\).*/, ''],
        [
          'this.tables.splice(-2, 2,',
          'for (const { file } of two) this.files.delete(file.name);\n this.tables.splice(-2, 2,',
        ],
      ),
      /After the power cut, get\("\w+"\) returns/,
    ],
  },
};
