import { describe, expect, test } from 'vitest';
import { PHASES } from '../../../../src/chapters/operation/one-put/phases.ts';
import { onePut } from '../../../../src/chapters/operation/one-put/scenario.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';

describe('one put', () => {
  test.each(['crab', 'a', 'other', '00000000'])(
    '%s passes through all components in order',
    (key) => {
      const { entries, state } = resultOfRun(onePut, [{ do: 'put', key }]);
      const began = PHASES.map((phase) => state.began[phase] ?? -1);
      expect(began).toEqual(began.toSorted((a, b) => a - b));
      expect(began[0]).toBe(0);
      expect(state.began.done).toBeLessThan(10_000);
      // What the disks hold is what the events say of it.
      const counted = entries.findLast(({ event }) => event.type === 'put.count')?.event;
      expect(counted).toEqual({ type: 'put.count', files: state.files });
      expect(state).toMatchObject({ files: 6, written: 12 });
    },
  );
});
