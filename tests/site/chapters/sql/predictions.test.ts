// Tests that each prediction of the SQL chapters has the expected answer, and that its link opens
// a run whose caption shows that answer.

import { expect, test } from 'vitest';
import { columnOrder } from '../../../../src/chapters/sql/indexes/predictions.ts';
import { indexes } from '../../../../src/chapters/sql/indexes/scenario.ts';
import { batchTrips } from '../../../../src/chapters/sql/joins/predictions.ts';
import { roundTrips } from '../../../../src/chapters/sql/joins/scenario.ts';
import { sameOrder } from '../../../../src/chapters/sql/locks/predictions.ts';
import { deadlock } from '../../../../src/chapters/sql/locks/scenario.ts';
import { indexBuild } from '../../../../src/chapters/sql/migrations/build-scenario.ts';
import { slowWriter } from '../../../../src/chapters/sql/migrations/predictions.ts';
import { deletedOrder } from '../../../../src/chapters/sql/pagination/predictions.ts';
import { pagination } from '../../../../src/chapters/sql/pagination/scenario.ts';
import { groupMemory } from '../../../../src/chapters/sql/queries/predictions.ts';
import { memory } from '../../../../src/chapters/sql/queries/scenario.ts';
import { tornInsert } from '../../../../src/chapters/sql/rows/predictions.ts';
import { rows } from '../../../../src/chapters/sql/rows/scenario.ts';
import { concurrentInsert } from '../../../../src/chapters/transactions/serializable/predictions.ts';
import { ownOrders } from '../../../../src/chapters/transactions/serializable/sql/scenario.ts';
import type { PredictionDeclaration } from '../../../../src/kit/exercise/prediction.ts';
import { decodeLink } from '../../../../src/kit/play/link.ts';
import { Player } from '../../../../src/kit/play/player.svelte.ts';
import type { AnyScenario } from '../../../../src/kit/play/scenario.ts';
import { captionText } from '../../../../src/kit/text/caption.ts';

/** Checks the answer of a prediction, and returns the caption at which its link opens. */
function evidenceOf(prediction: PredictionDeclaration, scenario: AnyScenario, answer: string) {
  expect(prediction.answer).toBe(answer);
  expect(prediction.choices.filter(({ id }) => id === answer)).toHaveLength(1);
  const opened = decodeLink(prediction.see as string, scenario);
  if (!opened.ok) throw new Error('The figure rejects the link.');
  const { history, cursor } = opened.shared;
  const player = new Player(scenario);
  player.visit(history, cursor);
  return captionText(player.caption);
}

test('sql/rows: the figure answers the prediction', () => {
  expect(evidenceOf(tornInsert, rows, 'lost')).toMatchInlineSnapshot(
    `"Recovery discards the torn record, so the row and its index entries are all lost. The INSERT never returned."`,
  );
});

test('sql/indexes: the figure answers the prediction', () => {
  expect(evidenceOf(columnOrder, indexes, 'status')).toMatchInlineSnapshot(
    `"With the index, the query reads 12 keys instead of 18, for 2 rows. The other column order reads fewer."`,
  );
});

test('sql/queries: the figure answers the prediction', () => {
  expect(evidenceOf(groupMemory, memory, '3')).toMatchInlineSnapshot(
    `"The query read 8 orders, but held only 3 sums, one for each group."`,
  );
});

test('sql/joins: the figure answers the prediction', () => {
  expect(evidenceOf(batchTrips, roundTrips, '2')).toMatchInlineSnapshot(
    `"The batch loads the same page in 2 round trips instead of 101, and in 4 ms instead of 202 ms."`,
  );
});

test('sql/pagination: the figure answers the prediction', () => {
  expect(evidenceOf(deletedOrder, pagination, '11')).toMatchInlineSnapshot(
    `"OFFSET never returned order 12, because the delete shifted the positions. The cursor continues from a key, which does not move."`,
  );
});

test('transactions/serializable: the figure answers the prediction', () => {
  expect(evidenceOf(concurrentInsert, ownOrders, 'own')).toMatchInlineSnapshot(
    `"Ann aborts, because Bob wrote order 13 inside the range of the index that she read."`,
  );
});

test('sql/locks: the figure answers the prediction', () => {
  expect(evidenceOf(sameOrder, deadlock, 'waits')).toMatchInlineSnapshot(
    `"T1 is committed and releases its locks, so T2 gets Ann’s row."`,
  );
});

test('sql/migrations: the figure answers the prediction', () => {
  expect(evidenceOf(slowWriter, indexBuild, 'aborts')).toMatchInlineSnapshot(
    `"The slow writer aborts, because the table’s definition has changed since the writer read it. Order 2 keeps its total."`,
  );
});
