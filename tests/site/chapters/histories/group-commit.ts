// The figure's loads with group commit, the import, a power cut, and the rules that the page's cues set.

import { LOADS, loadUnder } from '../../../../src/chapters/durability/group-commit/scenario.ts';

export default () => [
  ...LOADS.map((load) => loadUnder({}, load)),
  loadUnder({}, { everyTicks: 0, isImport: true }),
  [...loadUnder({}), { do: 'cut', after: 75 }],
  ...[{ waitTicks: 40 }, { logBytes: 512 }, { groupMax: 2 }].map((rules) => loadUnder(rules)),
];
