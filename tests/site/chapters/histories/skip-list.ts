import { searchWith } from '../../../../src/chapters/tree/skip-list/facts.ts';
import { skipList } from '../../../../src/chapters/tree/skip-list/scenario.ts';

export default () =>
  [
    ['a', 'p', 'z'].map((key) => ({ do: 'search', key })),
    ['m', 'Zoë', '', 'zz', 'q1'].map((key) => ({ do: 'insert', key, height: 4 })),
    [
      { do: 'build', heights: [] },
      { do: 'search', key: 'a b' },
      { do: 'insert', key: 'a b', height: 2 },
    ],
    ...[1, 2].map(searchWith).map(({ given, play }) => [...given, play]),
  ].map((actions) => [...skipList.script, ...actions]);
