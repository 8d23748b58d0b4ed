// The cues of the memtable chapter.

import {
  DELETE_RANGE,
  ONLY_DELETE,
  WITH_SNAPSHOT,
} from '../../../../src/chapters/tree/memtable/facts.ts';
import { DELETE, FLUSH, FULL } from '../../../../src/chapters/tree/memtable/scenario.ts';
import type { MemtableAction } from '../../../../src/chapters/tree/memtable/world.ts';

export default (): (readonly MemtableAction[])[] => [
  [...FULL, { do: 'put', key: 'squid' }, { do: 'get', key: 'ray' }, { do: 'get', key: 'tuna' }],
  [...FULL, FLUSH, DELETE, { do: 'get', key: 'eel' }, FLUSH],
  [...FULL, FLUSH, DELETE_RANGE, { do: 'get', key: 'ray' }, FLUSH],
  [...WITH_SNAPSHOT, { do: 'release' }, { do: 'cut' }, { do: 'restart', survive: 'nothing' }],
  ONLY_DELETE,
  [...FULL, ...FULL, ...FULL],
];
