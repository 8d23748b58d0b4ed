// The SQL lab's replays: joining saved work with the current run, and the report of the result.

import { describe, expect, test } from 'vitest';
import { run, scriptOf } from '../../../src/kit/play/history.ts';
import { type LabAction, runAction } from '../../../src/labs/sql/actions.ts';
import { endingWith, joined, reportOf } from '../../../src/labs/sql/replay.ts';
import { Simulator } from '../../../src/labs/sql/run/simulator.ts';
import { Recording, sqlLab } from '../../../src/labs/sql/scenario.ts';

/** A capital letter opens that file, `-` opens the sample, and a small letter is a statement. */
const history = (letters: string): LabAction[] =>
  [...letters].map((name) => {
    if (name === '-') return { do: 'sample' };
    if (/[a-z]/.test(name)) return runAction(name);
    return { do: 'open', name, checksum: name.charCodeAt(0), timeMs: 1, isOnStore: true };
  });

test.each([
  ['', 'Ax', 'Ax'],
  ['ab', '', 'ab'],
  ['ab', 'x', 'abx'],
  // The current run came from a link that was made during the saved work.
  ['abc', 'ab', 'abc'],
  ['abc', 'abx', 'abcx'],
  ['Aab', 'Aax', 'Aabx'],
  // A statement on the sample must not run on the reader's file.
  ['Aa', 'x', 'Aa-x'],
  ['a', 'Bx', 'aBx'],
  ['AaBb', 'Aax', 'AaBbAax'],
])('saved work "%s" and the run "%s" join as "%s"', (earlier, later, expected) => {
  expect(joined(history(earlier), history(later))).toEqual(history(expected));
});

test.each([
  ['Aab', 0, 'Aab'],
  ['Aa-x', 1, '-xAa'],
  ['aBx', 0, 'Bx-a'],
  ['AaBbCc', 2, 'CcAaBb'],
])('"%s" ends with the database of action %i as "%s"', (actions, index, expected) => {
  expect(endingWith(history(actions), index)).toEqual(history(expected));
});

describe('the report', { tags: 'extended' }, () => {
  const update = runAction('UPDATE pets SET age = 4; SELECT * FROM pets');
  const work: LabAction[] = [{ do: 'import', table: 'pets', checksum: 1 }, update];

  async function report(actions: LabAction[], csv?: string, changed: string[] = []) {
    const files = new Map(csv ? [[1, Buffer.from(csv)]] : []);
    const recording = new Recording([]);
    recording.add(actions, (await new Simulator(files).run(actions)).events);
    const scenario = sqlLab(recording);
    return reportOf(run(scenario, { ...scriptOf(scenario), actions }), changed);
  }

  test('asks for a missing file, and blames no link', async () => {
    const { text, errors } = await report(work);
    expect(text).toMatch(/^0 of 2 .* open the CSV file of the table pets\.$/);
    expect(errors.join()).not.toContain('link');
  });

  test('names a changed file, and the statement that no longer runs', async () => {
    const { text, errors } = await report(work, 'name,years\nRex,3\n', ['pets.csv']);
    expect(text).toMatch(/^1 of 2 .* pets\.csv had changed\.$/);
    expect(errors).toEqual([undefined, expect.stringContaining('age')]);
  });

  test('counts every step that waits for a database', async () => {
    const { text } = await report([...history('A'), ...work], 'name,age\nRex,3\n');
    expect(text).toMatch(/^0 of 3 .* open the file A\.$/);
  });
});
