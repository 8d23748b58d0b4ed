// The merge function of the databases here: it appends, with a dot between.

import { concatBytes, type UserMerge, utf8 } from '../../engine/index.ts';

export const ownMerge: UserMerge = (_key, base, operand) =>
  concatBytes(base ?? utf8(''), utf8('.'), operand);
