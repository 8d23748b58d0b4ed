// Tests the session behind the "Try your store" panel: statements, errors, restarts and files.

import { expect, test } from 'vitest';
import { programOf } from '../../../src/tools/runner/program-in-node.ts';
import { solutionOf } from '../../../src/workshop/solutions.ts';
import { piecesOf, statusOf } from '../../../src/workshop/try/file-text.ts';
import type { Action, Line } from '../../../src/workshop/try/protocol.ts';
import { Session } from '../../../src/workshop/try/session.ts';

const format = ({ kind, text, line }: Line) => `${kind}: ${text}${line ? ` (line ${line})` : ''}`;

function panel(initialCode: string) {
  const session = new Session(programOf);
  const run = (action: Action, code = initialCode) => session.run({ ...action, code });
  const press = async (action: Action, code?: string) =>
    (await run(action, code)).lines.map(format);
  const type = (input: string, code?: string) => press({ do: 'evaluate', input }, code);
  return { run, press, type };
}

test('variables last from one statement to the next, until the store is reopened', async () => {
  const { press, type } = panel(solutionOf(12));
  expect(await type('const t = store.begin()')).toEqual([]);
  expect(await type('t.put("a", "1"); t.commit() // done')).toEqual(['result: true']);
  expect(await type('const t = store.begin(), [[key]] = t.scan()')).toEqual([]);
  expect(await type('t.get(key as string);')).toEqual(['result: "1"']);
  expect(await press({ do: 'reopen' })).toEqual(['note: The store was reopened.']);
  expect(await type('t')).toEqual(['error: ReferenceError: t is not defined']);
  expect(await type('store.scan()')).toEqual(['result: [["a", "1"]]']);
  await press({ do: 'erase' });
  expect(await type('store.get("a")')).toEqual(['result: undefined']);
});

const FAULTY = `export const open = () => ({
  get(key) { console.log('get', { key }); return key.a.b; },
  spin() { for (;;); },
  work() { for (let n = 0; n < 1e6; n++); },
});`;

test.each([
  ['store.get("x")', /^log: get { key: "x" }\nerror: TypeError: .* \(line 2\)$/],
  ['store.spin()', /^error: The loop on line 3 is still running .* \(line 3\)$/],
  ['while (true);', /^error: The loop that you typed is still running [^(]*$/],
  ['for (let n = 0; n < 6; n++) store.work(); "done"', /^result: "done"$/],
  ['store.put("a", "1")', /^error: TypeError: store.put is not a function$/],
  ['store.get("a"', /^error: SyntaxError: (?!.*\(line \d)/],
  ['for (let n = 0; n < 99; n++) console.log(n)', /log: 49\nnote: Further console output[^\n]*$/],
])('only errors in the store have a line: %s', async (input, expected) => {
  expect((await panel(FAULTY).type(input)).join('\n')).toMatch(expected);
});

test('a frozen store can be called', async () => {
  const { type } = panel('export const open = () => Object.freeze({ get: () => 1 });');
  expect(await type('store.get()')).toEqual(['result: 1']);
});

test('changed code is opened on the same files, also after a syntax error', async () => {
  const { type } = panel(solutionOf(4));
  await type('store.put("a", "1")');
  expect(await type('store.get("a")', '\nfunction (')).toEqual([
    'note: Your code has changed, so the store is reopened.',
    'error: SyntaxError: Unexpected ( (line 2)',
  ]);
  expect(await type('store.get("a")', `${solutionOf(4)}\n`)).toEqual(['result: "1"']);
});

test('a power cut loses whatever was not synced', async () => {
  const { run, press } = panel('export const open = () => ({});');
  const input = `const log = files.create("log"); files.create("old"); files.syncDirectory();
    log.append(Uint8Array.of(0, 10, 104, 105)); log.sync(); log.append(Uint8Array.of(1, 2));
    files.create("new"); files.delete("old")`;
  const { files } = await run({ do: 'evaluate', input });
  expect(files.map(statusOf)).toEqual(['6 bytes, 2 not synced', '0 bytes, directory not synced']);
  expect((await press({ do: 'cut' }))[0]).toBe(
    'note: The power failed. The file log lost 2 unsynced bytes. ' +
      'The file new was lost, because the directory was not synced. ' +
      'The deleted file old is back, because the directory was not synced.',
  );
  const after = (await run({ do: 'reopen' })).files;
  expect(after.map(statusOf)).toEqual(['4 bytes, synced', '0 bytes, synced']);
  expect(after.flatMap(({ head }) => piecesOf(head))).toEqual([
    { text: '00 0a', isHex: true },
    { text: 'hi', isHex: false },
  ]);
});
