// The cues and the other controls of the read path chapter.

import { WEAK_FILTERS } from '../../../../src/chapters/tree/read-path/facts.ts';
import { get, KEYS, remove, scanOne } from '../../../../src/chapters/tree/read-path/scenario.ts';
import { OPEN } from '../../../../src/systems/store/reads/members.ts';
import type { ReadAction } from '../../../../src/systems/store/reads/world.ts';

export default (): (readonly ReadAction[])[] => [
  [OPEN, get(KEYS.counter), scanOne(KEYS.deep)],
  [OPEN, remove(KEYS.deep), get(KEYS.deep), get('maria'), get('zebra')],
  [WEAK_FILTERS, get(KEYS.missing), get(KEYS.deep)],
];
