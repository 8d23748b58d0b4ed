// The estimated times of the learning paths and the tour.

import { expect, test } from 'vitest';
import { PATHS } from '../../../src/site/learning-paths.ts';
import {
  durationOf,
  durationOfSource,
  durationText,
  MINUTES,
  TOUR_MINUTES,
  WORDS_PER_MINUTE,
} from '../../../src/site/reading-time.ts';
import { raftSteps } from '../../../src/workshop/raft/steps.ts';

const MINUTE_OF_TEXT = 'word '.repeat(WORDS_PER_MINUTE);

test('front matter, imports, tags and link targets take no time', () => {
  const source = `---\ntitle: A page\n---\n\nimport A from './a.ts';\n
<Cue of={a} play={[{ do: 'b' }]}>[${MINUTE_OF_TEXT}](/x/ "y z")</Cue>.`;
  expect(durationOfSource(source)).toEqual({ minutes: 1, fullMinutes: 1 });
});

test('figures always count, and exercises and collapsed sections only in the full time', () => {
  const source = [
    '<Drawing client:use />',
    '<Prediction {...a} client:use />',
    '<Listing path="a.ts" symbol="b" />',
    '<Short client:use label="Exercise" />',
    MINUTE_OF_TEXT,
    `<Task client:use label="Exercise">\n\n${MINUTE_OF_TEXT}\n\n</Task>`,
    `<details class="deep-dive">\n${MINUTE_OF_TEXT}\n<Drawing client:use />\n</details>`,
  ].join('\n\n');
  const minutes = 1 + MINUTES.figure + 2 * MINUTES.shortTask;
  const fullMinutes = minutes + 2 + 2 * MINUTES.exercise + MINUTES.figure;
  expect(durationOfSource(source)).toEqual({ minutes, fullMinutes });
});

test('a workshop includes its steps', () => {
  const { minutes } = durationOf(['workshop/raft/index']);
  expect(minutes).toBeGreaterThan(raftSteps.length * MINUTES.workshopStep);
});

test('each of the five evenings takes less than an hour of reading', () => {
  const minutes = PATHS[0]!.evenings!.map(({ pages }) => durationOf(pages).minutes);
  expect(minutes).toHaveLength(5);
  expect(Math.max(...minutes)).toBeLessThan(60);
});

test('the short path takes the hour that its title promises', () => {
  const { pages } = PATHS.find(({ title }) => title.includes('an hour'))!;
  expect(Math.abs(durationOf(pages).minutes - 60)).toBeLessThan(10);
});

test('longer times are rounded more coarsely', () => {
  const texts = ['5 minutes', '60 minutes', '1.5 hours', '3 hours', '15 hours'];
  expect([1, 61, 95, 170, 886].map(durationText)).toEqual(texts);
});

test('the tour takes about ten minutes', () => {
  expect(durationText(TOUR_MINUTES)).toBe('10 minutes');
});
