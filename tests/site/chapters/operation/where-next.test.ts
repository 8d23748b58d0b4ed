import { describe, expect, test } from 'vitest';
import {
  closest,
  DECISIONS,
  FERRIS,
  nearest,
  PRODUCTS,
} from '../../../../src/chapters/operation/where-next/products.ts';
import { decide, decisions } from '../../../../src/chapters/operation/where-next/scenario.ts';
import { tryOut } from '../../../../src/chapters/operation/where-next/trials.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { sentencesAfter } from '../sentences.ts';

describe('seven decisions', () => {
  test('every product has a choice and a source for each decision', () => {
    for (const { name, choices, docs } of PRODUCTS) {
      for (const { id, options } of DECISIONS) expect(options, name).toHaveProperty(choices[id]);
      expect(docs.length, name).toBeGreaterThan(0);
    }
  });

  test('a few changes lead to another database', () => {
    const names = (choices = FERRIS.choices) => nearest(choices).map(({ product }) => product.name);
    expect(names()[0]).toBe('FerrisDB');
    expect(names({ ...FERRIS.choices, tree: 'btree', files: 'server' })[0]).toBe('FoundationDB');
    expect(names({ ...FERRIS.choices, language: 'sql', files: 'server' })[0]).toBe('CockroachDB');
    const { state } = resultOfRun(decisions, decisions.script);
    expect(state.choices).toEqual(FERRIS.choices);
  });

  test('of equally close databases, the one that shares the change is named', () => {
    expect(closest({ ...FERRIS.choices, log: 'later' }).product.name).toBe('RocksDB');
  });

  test('after a change to SQL, the button suggests the change that gives CockroachDB', () => {
    const { state } = resultOfRun(decisions, [...decisions.script, decide('language', 'sql')]);
    expect(decisions.buttons(state)).toMatchObject([{ action: decide('files', 'server') }]);
  });

  test('the effect of a decision comes from the engine', () => {
    expect(tryOut('log', 'synced')).toContain('200 survive');
    expect(tryOut('log', 'later')).toContain(': 0 survive');
    expect(tryOut('isolation', 'serializable')).toContain('one of them is on call');
    expect(tryOut('isolation', 'committed')).toContain('no doctor is on call');
    const times = (tree: 'lsm' | 'btree') =>
      Number(/writes (\d+) bytes/.exec(tryOut('tree', tree))?.[1]);
    expect(times('btree')).toBeGreaterThan(times('lsm'));
  });
});

test('switching to a B-tree names the closest database and the cost', { tags: 'extended' }, () => {
  const action = { do: 'decide', decision: 'tree', option: 'btree' } as const;
  expect(sentencesAfter(decisions, (player) => player.act(action))).toMatchInlineSnapshot(`
    [
      "Apart from FerrisDB, no database is closer than FoundationDB, which differs in deployment.",
      "In 200 separate puts, this B-tree writes 116 bytes per byte of data, because each small put copies whole pages. The LSM tree writes 2.",
    ]
  `);
});
