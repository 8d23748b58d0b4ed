import type { StepAnswers } from '../answers.extended.test.ts';
import { inText } from './records.ts';
import { changed, solutionOf } from './solution.ts';

const SOLUTION = solutionOf(3);

/** The sum of a text, over which each character has a say. */
const SUM = `const sumOf = (text) => {
  let sum = 7;
  for (const c of text) sum = (sum * 31 + c.codePointAt(0)) % 1000000007;
  return sum;
};`;
const LINES = "for (const line of text().split('\\n'))";

export const checksums: StepAnswers = {
  step: 3,
  right: {
    'a sum before each line of JSON':
      SUM +
      inText(
        "sumOf(JSON.stringify([key, value])) + ' ' + JSON.stringify([key, value]) + '\\n'",
        `${LINES} {
         const at = line.indexOf(' ');
         if (line.slice(0, at) !== String(sumOf(line.slice(at + 1)))) break;
         const [k, v] = JSON.parse(line.slice(at + 1));
         if (k === key) found = v;
       }`,
      ),
    'each record twice': inText(
      "(JSON.stringify([key, value]) + '\\n').repeat(2)",
      `const lines = text().split('\\n');
       for (let at = 0; at + 2 < lines.length && lines[at] === lines[at + 1]; at += 2) {
         const [k, v] = JSON.parse(lines[at]);
         if (k === key) found = v;
       }`,
    ),
    'a table of CRC-32, and a Map that is filled when it starts': changed(SOLUTION, [
      /\/\*\* FNV-1a[\s\S]*?\n\}\n/,
      `
        const TABLE = Uint32Array.from({ length: 256 }, (_, n) => {
          for (let bit = 0; bit < 8; bit++) n = n & 1 ? (n >>> 1) ^ 0xedb88320 : n >>> 1;
          return n;
        });
        function checksum(bytes: Uint8Array): number {
          let crc = -1;
          for (const byte of bytes) crc = (crc >>> 8) ^ TABLE[(crc ^ byte) & 255];
          return ~crc >>> 0 || 1;
        }
      `,
    ]),
    'the whole file is refused when it is damaged, but for its end':
      SUM +
      inText(
        "JSON.stringify({ key, value, sum: sumOf(key + '=' + value) }) + '\\n'",
        `const lines = text().split('\\n');
       for (const [at, line] of lines.entries()) {
         let entry;
         try { entry = JSON.parse(line); } catch { break; }
         if (sumOf(entry.key + '=' + entry.value) !== entry.sum) throw new Error('damaged in line ' + at);
         if (entry.key === key) found = entry.value;
       }`,
      ),
  },
  wrong: {
    'as before': [solutionOf(2), /Byte \d+ of the file "log" is corrupt\. Then get\("a"\) returns/],
    'a sum of the value alone': [
      changed(
        SOLUTION,
        [
          'setUint32(0, checksum(bytes))',
          'setUint32(0, checksum(bytes.slice(8 + new DataView(bytes.buffer).getUint32(0))))',
        ],
        [
          'checksum(inside)',
          'checksum(inside.slice(8 + new DataView(inside.slice().buffer).getUint32(0)))',
        ],
      ),
      /is corrupt\. Then get\("\w"\) returns ".*", which was never written to that key/,
    ],
    'a damaged record is skipped, not the end': [
      SUM +
        inText(
          "sumOf(JSON.stringify([key, value])) + ' ' + JSON.stringify([key, value]) + '\\n'",
          `${LINES} {
           const at = line.indexOf(' ');
           if (line.slice(0, at) !== String(sumOf(line.slice(at + 1)))) continue;
           const [k, v] = JSON.parse(line.slice(at + 1));
           if (k === key) found = v;
         }`,
        ),
      'an earlier write was lost, but a later one survived',
    ],
    'zeros have the sum zero': [
      `export function open(files) {
         const log = files.exists('log') ? files.open('log') : files.create('log');
         const sumOf = (bytes) => bytes.reduce((sum, byte) => (sum + byte) % 251, 0);
         return {
           put(key, value) {
             const [k, v] = [key, value].map((text) => new TextEncoder().encode(text));
             const head = new Uint32Array([k.length, v.length]);
             const rest = [...new Uint8Array(head.buffer), ...k, ...v];
             log.append(Uint8Array.from([sumOf(rest), ...rest]));
           },
           get(key) {
             const bytes = new Uint8Array(log.size);
             log.read(0, bytes);
             const text = (from, to) => new TextDecoder().decode(bytes.slice(from, to));
             let found;
             for (let at = 0; at + 9 <= bytes.length; ) {
               const [k, v] = new Uint32Array(bytes.slice(at + 1, at + 9).buffer);
               const [middle, end] = [at + 9 + k, at + 9 + k + v];
               if (end > bytes.length || sumOf(bytes.slice(at + 1, end)) !== bytes[at]) break;
               if (text(at + 9, middle) === key) found = text(middle, end);
               at = end;
             }
             return found;
           },
         };
       }`,
      'After the power cut, get("") returns "", which was never written to that key.',
    ],
    'a length that is believed before it is checked': [
      changed(
        SOLUTION,
        ['end > bytes.length || ', ''],
        ['bytes.subarray(at + 8, end)', 'bytes.slice(at + 8).subarray(0, end - at - 8)'],
        ['checksum(inside)', 'checksum(new Uint8Array(bytes.buffer, at + 8, end - at - 8))'],
      ),
      'throws: RangeError',
    ],
    'whole lines, without a sum': [
      inText(
        "JSON.stringify([key, value]) + '\\n'",
        `${LINES} try {
        const [k, v] = JSON.parse(line); if (k === key) found = v;
      } catch { break; }`,
      ),
      'is corrupt. Then get("b") returns',
    ],
  },
};
