import type { StepAnswers } from '../answers.extended.test.ts';
import { changed, solutionOf } from './solution.ts';

const SOLUTION = solutionOf(4);

/** Lines with a sum before them, and a store that is written in four ways. */
const IN_LINES = `
  const [encoder, decoder] = [new TextEncoder(), new TextDecoder()];
  const sumOf = (text) => [...text].reduce((sum, c) => (sum * 31 + c.codePointAt(0)) % 1000000007, 7);
  const lineOf = (key, value) => {
    const text = JSON.stringify([key, value]);
    return encoder.encode(sumOf(text) + ' ' + text + '\\n');
  };
  function linesOf(file) {
    const bytes = new Uint8Array(file.size);
    file.read(0, bytes);
    return decoder.decode(bytes).split('\\n');
  }
  function entryOf(line) {
    const at = line.indexOf(' ');
    const text = line.slice(at + 1);
    return line.slice(0, at) === String(sumOf(text)) ? JSON.parse(text) : undefined;
  }
`;

/** One log, which is given a new line when it is opened, so that a torn one ends there. */
export const skipping = `${IN_LINES}
  export function open(files) {
    const log = files.exists('log') ? files.open('log') : files.create('log');
    files.syncDirectory();
    log.append(encoder.encode('\\n'));
    return {
      put(key, value) { log.append(lineOf(key, value)); log.sync(); },
      get: (key) => linesOf(log).map(entryOf).findLast((entry) => entry?.[0] === key)?.[1],
    };
  }`;

/** Copies the intact records to a new file, and deletes the old file once the copy is durable. */
export const copying = `${IN_LINES}
  export const open = (files) => {
    const entries = new Map();
    const old = files.list();
    for (const name of old)
      for (const line of linesOf(files.open(name))) {
        const entry = entryOf(line);
        if (!entry) break;
        entries.set(...entry);
      }
    const log = files.create(String(Number(old.at(-1) ?? 1e9) + 1));
    for (const [key, value] of entries) log.append(lineOf(key, value));
    log.sync();
    files.syncDirectory();
    for (const name of old) files.delete(name);
    return {
      put(key, value) {
        log.append(lineOf(key, value));
        log.sync();
        entries.set(key, value);
      },
      get: (key) => entries.get(key),
    };
  };`;

/** Each put creates a separate file. */
export const filePerPut = `${IN_LINES}
  export function open(files) {
    let count = files.list().length;
    return {
      put(key, value) {
        while (files.exists(String(count).padStart(8, '0'))) count++;
        const file = files.create(String(count).padStart(8, '0'));
        file.append(lineOf(key, value));
        file.sync();
        files.syncDirectory();
      },
      get(key) {
        for (const name of files.list().reverse()) {
          const entry = entryOf(linesOf(files.open(name))[0]);
          if (entry?.[0] === key) return entry[1];
        }
        return null;
      },
    };
  }`;

export const recovery: StepAnswers = {
  step: 4,
  right: {
    'one log, in which damaged lines are skipped': skipping,
    'what is whole is copied to a new log': copying,
    'a file for each put': filePerPut,
    'the directory is synced with the first put': changed(
      SOLUTION,
      ['files.syncDirectory();', 'this.files = files;'],
      ['logs: File[];', 'logs: File[]; files: Files;'],
      ['log.sync();', 'log.sync(); this.files.syncDirectory();'],
    ),
  },
  wrong: {
    'as before': [
      solutionOf(3),
      'The name of the file "log" had not been synced with syncDirectory.',
    ],
    'no sync': [
      changed(SOLUTION, ['log.sync();', '']),
      /The put was acknowledged, so the value should be "5"\. The last \d+ bytes of the file "000001\.log" had not been synced\./,
    ],
    'the sync comes before the append': [
      changed(SOLUTION, [
        /log\.append.*\n\s*log\.sync\(\);/,
        'log.sync(); log.append(frame(encode(key, value)));',
      ]),
      /The last \d+ bytes of the file "000001\.log" had not been synced\./,
    ],
    'without the name': [
      changed(SOLUTION, ['files.syncDirectory();', '']),
      'The name of the file "000001.log" had not been synced with syncDirectory.',
    ],
    'behind a torn tail': [
      changed(
        solutionOf(3),
        [/(?<=put.*\n.*);/, '; this.log.sync();'],
        [
          /(this\.log = files.*)/,
          "this.log = files.exists('log') ? files.open('log') : files.create('log'); files.syncDirectory();",
        ],
      ),
      'After the power cut, get("ada") returns undefined. The put was acknowledged, so the value should be "8".',
    ],
    'a line break before each record, and none behind it': [
      changed(skipping, [
        "return encoder.encode(sumOf(text) + ' ' + text + '\\n');",
        "return encoder.encode('\\n' + sumOf(text) + ' ' + text);",
      ]),
      /The put was acknowledged, so the value should be "5"\. The value was durable earlier, but the last \d+ bytes of the file "log", written later, had not been synced\./,
    ],
    'the old log is deleted before the new one is durable': [
      changed(copying, [
        /(log\.sync\(\);\s*files\.syncDirectory\(\);)\s*(for .*)/,
        'for (const name of old) files.delete(name); files.syncDirectory(); log.sync();',
      ]),
      /The put was acknowledged, so the value should be/,
    ],
    'numbers that are sorted as text': [
      changed(SOLUTION, [".padStart(6, '0')", '']),
      /get\("bo"\) returns "\d+", an old value\./,
      'long histories',
    ],
    'a sync of the directory alone': [
      changed(
        SOLUTION,
        ['log.sync();', ''],
        ['files.syncDirectory();', 'files.syncDirectory(); this.logs.at(-1)!.sync();'],
      ),
      'had not been synced',
    ],
  },
};
