import { readFileSync } from 'node:fs';
import type { StepAnswers } from '../answers.extended.test.ts';
import { changed, solutionOf } from './solution.ts';

const START = readFileSync('src/workshop/start.ts', 'utf8');
const SOLUTION = solutionOf(1);

/** A store of which only `get` differs. */
const find = (get: string) => changed(START, [/return lines\.find\(.*\n/, get]);

export const appendAndFind: StepAnswers = {
  step: 1,
  right: {
    'backwards, with an index': find(`
      for (let i = lines.length - 1; i >= 0; i--)
        if (lines[i].indexOf(key + '=') === 0) return lines[i].substring(key.length + 1);
      return undefined;`),
    'filter and pop, null for nothing': find(`
      const own = lines.filter((line) => line.split('=')[0] === key);
      return own.length > 0 ? own.pop()!.split('=')[1] : null;`),
    'into an object': find(
      'return Object.fromEntries(lines.filter(Boolean).map((line) => line.split("=")))[key];',
    ),
    'a regular expression': find(
      "return [...lines.join('\\n').matchAll(new RegExp('^' + key + '=(.*)$', 'gm'))].at(-1)?.[1];",
    ),
    'lines of JSON in a closure': `
      export const open = (files) => {
        const file = files.exists('db.jsonl') ? files.open('db.jsonl') : files.create('db.jsonl');
        const all = () => {
          const bytes = new Uint8Array(file.size);
          file.read(0, bytes);
          return new TextDecoder().decode(bytes).split('\\n').slice(0, -1).map((line) => JSON.parse(line));
        };
        return {
          put: (key, value) => file.append(new TextEncoder().encode(JSON.stringify({ key, value }) + '\\n')),
          get: (key) => all().reverse().find((entry) => entry.key === key)?.value,
        };
      };`,
    'a Map that is filled when it starts': `
      const encoder = new TextEncoder();
      export default class {
        #map = new Map<string, string>();
        #file;
        constructor(files) {
          if (!files.exists('log')) files.create('log').close();
          this.#file = files.open('log');
          const bytes = new Uint8Array(this.#file.size);
          this.#file.read(0, bytes);
          for (const line of new TextDecoder().decode(bytes).split('\\n')) {
            const [key, value] = line.split('=');
            if (value !== undefined) this.#map.set(key, value);
          }
        }
        put(key: string, value: string): void {
          this.#map.set(key, value);
          this.#file.append(encoder.encode(key + '=' + value + '\\n'));
        }
        get(key: string) { return this.#map.get(key); }
      }`,
    'a file for each key, functions beside a global': `
      let disk;
      function put(key, value) {
        if (disk.exists(key)) disk.delete(key);
        disk.create(key).append(new TextEncoder().encode(value));
      }
      function get(key) {
        if (!disk.exists(key)) return;
        const file = disk.open(key), bytes = new Uint8Array(file.size);
        file.read(0, bytes);
        return new TextDecoder().decode(bytes);
      }
      export function open(files) { disk = files; return { put, get }; }`,
    'one byte after the other': `
      export function open(files) {
        const log = files.exists('log') ? files.open('log') : files.create('log');
        const byte = new Uint8Array(1);
        return {
          put(key, value) { for (const c of key + '=' + value + '\\n') log.append(Uint8Array.of(c.charCodeAt(0))); },
          get(key) {
            let line = '', found;
            for (let at = 0; log.read(at, byte) === 1; at++) {
              const c = String.fromCharCode(byte[0]);
              if (c !== '\\n') { line += c; continue; }
              if (line.startsWith(key + '=')) found = line.slice(key.length + 1);
              line = '';
            }
            return found;
          },
        };
      }`,
  },
  wrong: {
    'what is there': [START, 'get("ada") returns "ada=5", but should return "5".'],
    'the first line, not the last': [
      changed(SOLUTION, ['findLast', 'find']),
      'get("ada") returns "5", but should return "7".',
    ],
    'a key that only begins like it': [
      changed(SOLUTION, [/startsWith\(.*?\)/, 'startsWith(key)']),
      'get("ada") returns "=1", but should return undefined.',
    ],
    'only in memory': [
      `export function open() {
         const map = new Map();
         return { put: (key, value) => { map.set(key, value); }, get: (key) => map.get(key) };
       }`,
      'After a restart, get("ada") returns undefined. The put was acknowledged, so the value should be "5".',
    ],
    'a new file at each start': [
      changed(SOLUTION, [/this\.log = files.*/, "this.log = files.create('log');"]),
      'After a restart, open(files) throws: FerrisError: FERRIS_EXISTS: "log" already exists',
    ],
    'a file that nothing has created': [
      changed(SOLUTION, [/this\.log = files.*/, "this.log = files.open('log');"]),
      'there is no file "log"; create it first',
    ],
    'an empty text for nothing': [
      changed(SOLUTION, [
        'return line?.slice(key.length + 1)',
        "return line?.slice(key.length + 1) ?? ''",
      ]),
      'get("ada") returns "", but should return undefined.',
    ],
    'text is appended': [
      changed(SOLUTION, [/new TextEncoder.*?(`.*`)\)/, "key + '=' + value + '\\n'"]),
      'append takes a Uint8Array, not "ada=5\\n". Convert a string with new TextEncoder().encode(text).',
    ],
    'length for size': [
      changed(SOLUTION, ['this.log.size', 'this.log.length']),
      'get("ada") throws: TypeError: A file has no property length. Use size.',
    ],
    'a file that is flushed': [
      changed(SOLUTION, ['this.log = files', 'files.sync();\n this.log = files']),
      'open(files) throws: TypeError: files has no property sync. Use syncDirectory().',
    ],
    'read as Node does it': [
      changed(SOLUTION, ['this.log.read(0, bytes)', 'this.log.read()']),
      'read(offset, bytes) fills the Uint8Array that you pass',
    ],
    'an offset that is null': [
      changed(SOLUTION, ['this.log.read(0, bytes)', 'this.log.read(null, bytes)']),
      'The offset of a read must be a non-negative integer, not null.',
    ],
    'an offset that is NaN': [
      changed(SOLUTION, ['this.log.read(0, bytes)', 'this.log.read(NaN, bytes)']),
      'The offset of a read must be a non-negative integer, not NaN.',
    ],
    'put is async': [changed(SOLUTION, ['put(', 'async put(']), 'remove async and await'],
    'get is async': [changed(SOLUTION, ['get(', 'async get(']), 'remove async and await'],
    'open is async': [
      changed(SOLUTION, ['function open', 'async function open']),
      'remove async and await',
    ],
    'open returns nothing': [
      changed(SOLUTION, ['return new Store', 'new Store']),
      'open(files) returns undefined, not an object with methods.',
    ],
    'get has another name': [
      changed(SOLUTION, ['get(', 'find(']),
      'The store that open returns has no method get.',
    ],
    'a loop that never ends': [
      find('let at = 0; while (at < lines.length) if (lines[at].startsWith(key)) at++;'),
      /The loop on line \d+ is still running after/,
    ],
    'a file that is read for ever': [
      find('let at = 0; while (lines.length > 0) this.log.read(at++, bytes);'),
      /The loop on line \d+ is still running after/,
    ],
    'Node’s own files': [
      `import { appendFileSync } from 'node:fs';\n${SOLUTION}`,
      'Imports are not supported here',
    ],
  },
};
