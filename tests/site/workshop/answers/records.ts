import type { StepAnswers } from '../answers.extended.test.ts';
import { changed, solutionOf } from './solution.ts';

const SOLUTION = solutionOf(2);

/** A store whose log is text, from how a record is written and how all are read. */
export const inText = (write: string, read: string) => `
  export function open(files) {
    const log = files.exists('log') ? files.open('log') : files.create('log');
    function text() {
      const bytes = new Uint8Array(log.size);
      log.read(0, bytes);
      return new TextDecoder().decode(bytes);
    }
    return {
      put(key, value) { log.append(new TextEncoder().encode(${write})); },
      get(key) {
        let found;
        ${read}
        return found;
      },
    };
  }`;

const LINES = "for (const line of text().split('\\n').slice(0, -1))";

export const records: StepAnswers = {
  step: 2,
  right: {
    'a line of JSON each': inText(
      "JSON.stringify([key, value]) + '\\n'",
      `${LINES} { const [k, v] = JSON.parse(line); if (k === key) found = v; }`,
    ),
    'escaped as in an address': inText(
      "encodeURIComponent(key) + '=' + encodeURIComponent(value) + '\\n'",
      `${LINES} {
         const [k, v] = line.split('=').map(decodeURIComponent);
         if (k === key) found = v;
       }`,
    ),
    'a backslash before what has a meaning': inText(
      "[key, value].map((text) => text.replace(/[\\\\=\\n]/g, '\\\\$&')).join('=') + '\\n'",
      `for (const [, k, v] of text().matchAll(/((?:[^\\\\=\\n]|\\\\[^])*)=((?:[^\\\\\\n]|\\\\[^])*)\\n/g))
         if (k.replace(/\\\\([^])/g, '$1') === key) found = v.replace(/\\\\([^])/g, '$1');`,
    ),
    'lengths as text, in characters': inText(
      "key.length + ':' + value.length + ':' + key + value",
      `const all = text();
       for (let at = 0; at < all.length; ) {
         const [k, v] = all.slice(at, at + 30).split(':').map(Number);
         at += String(k).length + String(v).length + 2;
         if (all.slice(at, at + k) === key) found = all.slice(at + k, at + k + v);
         at += k + v;
       }`,
    ),
    'an object without a prototype': inText(
      "JSON.stringify({ key, value }) + '\\n'",
      `const all = Object.create(null);
       ${LINES} { const entry = JSON.parse(line); all[entry.key] = entry.value; }
       found = all[key];`,
    ),
    'keys in one file, values in another': `
      export const open = (files) => {
        const [keys, values] = ['keys', 'values'].map((name) => files.exists(name) ? files.open(name) : files.create(name));
        const all = (file) => {
          const view = new Uint8Array(file.size), found = [];
          file.read(0, view);
          for (let at = 0; at < view.length; ) {
            const size = view[at] + view[at + 1] * 256 + view[at + 2] * 65536;
            found.push(new TextDecoder().decode(view.slice(at + 3, at + 3 + size)));
            at += 3 + size;
          }
          return found;
        };
        const add = (file, text) => {
          const bytes = new TextEncoder().encode(text), n = bytes.length;
          file.append(new Uint8Array([n & 255, (n >> 8) & 255, n >> 16, ...bytes]));
        };
        return {
          put(key, value) { add(keys, key); add(values, value); },
          get: (key) => all(values)[all(keys).lastIndexOf(key)],
        };
      };`,
  },
  wrong: {
    'as before': [
      solutionOf(1),
      'get("two\\nlines") returns undefined, but should return "one\\r\\ntwo\\n".',
    ],
    'an = in the key': [
      inText(
        "key + '=' + JSON.stringify(value) + '\\n'",
        `${LINES} {
        const [k, ...v] = line.split('=');
        if (k === key) found = JSON.parse(v.join('='));
      }`,
      ),
      'get("ada=") returns undefined, but should return "x=y".',
    ],
    'a separator that is only unlikely': [
      inText(
        "key + '\\u0000' + value + '\\u0001'",
        `for (const record of text().split('\\u0001').slice(0, -1)) {
        const [k, v] = record.split('\\u0000');
        if (k === key) found = v;
      }`,
      ),
      'get("\\u0000") returns',
    ],
    'lengths in characters, places in bytes': [
      changed(SOLUTION, ['setUint32(0, k.length)', 'setUint32(0, key.length)']),
      /get\(".*"\) returns undefined, but should return|throws/,
    ],
    'two bytes for a length': [
      changed(
        SOLUTION,
        ['setUint32(4, v.length)', 'setUint16(4, v.length)'],
        ['view.getUint32(at + 4)', 'view.getUint16(at + 4)'],
      ),
      /get\("long"\) returns .* \(9,464 characters\), but should return .* \(75,000 characters\)/,
    ],
    'an object, which has names of its own': [
      inText(
        "JSON.stringify([key, value]) + '\\n'",
        `const all = {};
        ${LINES} { const [k, v] = JSON.parse(line); all[k] = v; }
        found = all[key];`,
      ),
      'get("__proto__") returns',
    ],
    'a dot that should match any character': [
      inText(
        "'put ' + JSON.stringify([key, value]) + '\\n'",
        `${LINES} {
        const [k, v] = JSON.parse(/^put (.*)$/.exec(line)?.[1] ?? '[]');
        if (k === key) found = v;
      }`,
      ),
      'get("line") returns undefined, but should return "a line\\u2028and one more".',
    ],
    'an empty value taken for none': [
      changed(SOLUTION, ['return found;', 'return found || undefined;']),
      'get("empty") returns undefined, but should return "".',
    ],
    'each character as a byte': [
      changed(SOLUTION, [
        /const \[k, v\] = .*/,
        'const [k, v] = [key, value].map((text) => Uint8Array.from(text, (c) => c.charCodeAt(0)));',
      ]),
      /get\("Zoë .*"\) returns undefined, but should return/,
    ],
  },
};
