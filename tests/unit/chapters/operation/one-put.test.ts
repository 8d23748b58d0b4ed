import { describe, expect, test } from 'vitest';
import { transfer } from '../../../../src/chapters/distribution/commit/transfer-scenario.ts';
import { messages } from '../../../../src/chapters/distribution/messages/scenario.ts';
import { replication } from '../../../../src/chapters/distribution/replication/scenario.ts';
import { promise } from '../../../../src/chapters/durability/acknowledged-writes/scenario.ts';
import { groupCommit } from '../../../../src/chapters/durability/group-commit/scenario.ts';
import { logBytes } from '../../../../src/chapters/durability/log-bytes/scenario.ts';
import { order } from '../../../../src/chapters/memory/order/scenario.ts';
import { keyedLink } from '../../../../src/chapters/operation/one-put/keyed-link.ts';
import { PIECES } from '../../../../src/chapters/operation/one-put/pieces.ts';
import { onePut } from '../../../../src/chapters/operation/one-put/scenario.ts';
import { compaction } from '../../../../src/chapters/tree/compaction/scenario.ts';
import { memtable } from '../../../../src/chapters/tree/memtable/scenario.ts';
import { tableLookup } from '../../../../src/chapters/tree/table/scenario.ts';
import { madeBy } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { decodeLink } from '../../../../src/kit/play/link.ts';
import type { AnyScenario } from '../../../../src/kit/play/scenario.ts';
import { LINKS } from '../../../../src/site/one-put-links.ts';

const SCENARIOS: readonly AnyScenario[] = [
  ...[transfer, compaction, groupCommit, logBytes, memtable, messages, order, promise],
  ...[replication, tableLookup],
];

describe('one put', () => {
  test('rewinds', () => checkRewind(onePut));

  test.each(['crab', 'a', 'other', '00000000'])(
    '%s passes through all components in order',
    (key) => {
      const { entries, state } = madeBy(onePut, [{ do: 'put', key }]);
      const began = PIECES.map(({ id }) => state.began[id] ?? -1);
      expect(began).toEqual(began.toSorted((a, b) => a - b));
      expect(began[0]).toBe(0);
      expect(state.began.done).toBeLessThan(10_000);
      // What the disks hold is what the events say of it.
      const counted = entries.findLast(({ event }) => event.type === 'put.count')?.event;
      expect(counted).toEqual({ type: 'put.count', files: state.files });
      expect(state).toMatchObject({ files: 6, written: 12 });
    },
  );

  test.each(PIECES)('$id leads to a moment of its figure', ({ id }) => {
    const link = keyedLink(LINKS[id], 'shrimp');
    const scenario = SCENARIOS.find((one) => one.id === LINKS[id].figure) as AnyScenario;
    const opened = decodeLink(link.slice(link.indexOf('#')), scenario);
    expect(opened).toMatchObject({ ok: true });
    if (opened.ok) expect(madeBy(scenario, opened.shared.history.actions).error).toBeUndefined();
  });
});
