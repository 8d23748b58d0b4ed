// The merge function of the databases here: it appends, with a dot between.

import { concatBytes } from '../../engine/base/bytes.ts';
import { utf8 } from '../../engine/index.ts';
import type { UserMerge } from '../../engine/lsm/operators.ts';

export const ownMerge: UserMerge = (_key, base, operand) =>
  concatBytes(base ?? utf8(''), utf8('.'), operand);
