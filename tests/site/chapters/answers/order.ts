import { SOLUTION, START } from '../../../../src/chapters/memory/order/exercises/answers.ts';
import { harness } from '../../../../src/chapters/memory/order/exercises/harness.ts';
import { answers, byCode } from './table.ts';

const change = (from: string, to: string) => SOLUTION.replace(from, to);

export const scansReverse = answers({
  id: 'order/scan-reverse',
  judge: byCode(harness),
  right: {
    'the solution': SOLUTION,
    'a generator, with types': `
      function* scanReverse(cursor: any, start: string, end: string, limit: number): Generator<[string, string]> {
        cursor.seekBefore(end);
        for (; limit-- > 0 && cursor.valid && cursor.key >= start; cursor.prev())
          yield [cursor.key, cursor.value];
      }`,
    'a seek for each': `function scanReverse(cursor, start, end, limit) {
      if (limit === 0) return [];
      cursor.seekBefore(end);
      if (!cursor.valid || cursor.key < start) return [];
      const { key, value } = cursor;
      return [[key, value], ...scanReverse(cursor, start, key, limit - 1)];
    }`,
    'to the end, or to the last': change(
      'cursor.seekBefore(end);',
      'cursor.seek(end); if (cursor.valid) cursor.prev(); else cursor.seekBefore(end);',
    ),
  },
  wrong: {
    'what is there': [
      START,
      'is correct, but took 5001 cursor steps for 10 entries. The limit is 13',
    ],
    'seeks the end and steps back where nothing is': [
      change('cursor.seekBefore(end);', 'cursor.seek(end); cursor.prev();'),
      'cannot use prev on an invalid cursor',
    ],
    'the end included': [
      change(
        'cursor.seekBefore(end);',
        'cursor.seek(end); if (!cursor.valid) cursor.seekBefore(end);',
      ),
      '["gus","3"]',
    ],
    'the start left out': [change('cursor.key >= start', 'cursor.key > start'), '["dee","4"]'],
    'no start': [change('cursor.key >= start && ', ''), 'not ['],
    'no limit': [change(' && found.length < limit', ''), 'not [['],
    'one too many': [change('found.length < limit', 'found.length <= limit'), 'not [['],
    'the limit is checked after the first entry': [
      change('found.length < limit', '(found.length === 0 || found.length < limit)'),
      ', 0) returns [[',
    ],
    'valid forgotten': [change('cursor.valid && ', ''), 'check cursor.valid first'],
    forward: [change('cursor.prev()', 'cursor.next()'), 'not [['],
    'the last one first, forgotten': [
      change('found.push(', 'found.unshift('),
      'returns [["dee","4"]',
    ],
    'it is async': [SOLUTION.replace('function', 'async function'), 'returns a promise'],
  },
});
