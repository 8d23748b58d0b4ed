// The functions that describe a value or the connection, and those that generate values.

import { unsupported } from '../../errors.ts';
import { toInteger } from '../../values/convert.ts';
import { checkBlobLength } from '../../values/text.ts';
import { type SqlValue, typeOf } from '../../values/value.ts';
import type { Environment } from '../scope.ts';
import { eager, type FunctionTable, nondeterministic } from './define.ts';

/** The release of SQLite whose functions this layer reproduces. ORMs select their syntax by it. */
const SQLITE_VERSION = '3.53.4';

export const SYSTEM_FUNCTIONS: FunctionTable = {
  changes: nondeterministic(0, ({ session }) => BigInt(session.changes)),
  last_insert_rowid: nondeterministic(0, lastInsertId),
  random: nondeterministic(0, random),
  randomblob: nondeterministic(1, (environment, [length]) =>
    allocate(length!, 1).map(() => environment.random()),
  ),
  sqlite_version: nondeterministic(0, () => SQLITE_VERSION),
  typeof: eager(1, 1, ([value]) => typeOf(value!).toLowerCase()),
  zeroblob: eager(1, 1, ([length]) => allocate(length!, 0)),
};

function lastInsertId({ session }: Environment): bigint {
  if (session.lastInsertId !== undefined) return session.lastInsertId;
  const feature = 'last_insert_rowid() for a table whose primary key is not an INTEGER PRIMARY KEY';
  throw unsupported(feature, undefined, 'use RETURNING');
}

/** Never returns the smallest integer, for which `abs(random())` would overflow. */
function random(environment: Environment): bigint {
  const bits = (BigInt(environment.random()) << 32n) | BigInt(environment.random());
  return bits & 1n ? -(bits >> 1n) : bits >> 1n;
}

function allocate(requested: SqlValue, lengthMin: number): Uint8Array {
  const length = Math.max(lengthMin, Number(toInteger(requested ?? 0n)));
  checkBlobLength(length);
  return new Uint8Array(length);
}
