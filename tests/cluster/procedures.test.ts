// One procedure of the manual; procedures.long.test.ts follows the others.

import { expect, test } from 'vitest';
import { Operator } from './operator.ts';

test('a single server grows to three voters, and a warning leaves the JSON output intact', async () => {
  const operator = await Operator.create();
  await operator.follow('From one voter to three', (code) =>
    code.replace(/.* serve .*/g, '$& --election-timeout 300'),
  );
  await operator.expectSettled({ voters: [1, 22, 23], servers: 3, tolerance: 1 });
  expect(operator.warnings).toEqual([]);

  const { stdout, stderr } = await operator.attempt('drain', '11', '--json');
  expect(JSON.parse(stdout)).toEqual({ server: 11, isDraining: true });
  expect(stderr).toContain('warning: the server of storage node 11 also runs voter 1');
  const refused = await operator.attempt('remove', '11', '--json');
  expect(JSON.parse(refused.stderr).error.code).toBe('FERRIS_INVALID_ARGUMENT');
});
