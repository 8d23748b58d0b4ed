// The identity that the API gives to each database that it creates, restores or rebuilds.

import { databaseIdentity } from '../../lsm/manifest/identity.ts';

export function newIdentity(): number {
  return databaseIdentity(crypto.getRandomValues(new Uint32Array(1))[0] as number);
}
