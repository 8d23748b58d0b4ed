// Parses the leading options that select a cluster: `--cluster ADDRESS[,ADDRESS] [--secret FILE]`.

import { FerrisError } from '../engine/base/errors.ts';
import { emptyArgument } from './arguments.ts';
import type { Session } from './session.ts';

/** Returns undefined if there are none. @throws FERRIS_INVALID_ARGUMENT, FERRIS_NOT_FOUND */
export async function clusterIn(
  words: readonly string[],
): Promise<{ readonly session: Session; readonly rest: readonly string[] } | undefined> {
  const given: Record<string, string> = {};
  let at = 0;
  while (at < words.length) {
    const [, name, value] = /^--(cluster|secret)(?:=(.*))?$/.exec(words[at]!) ?? [];
    if (name === undefined) break;
    given[name] = value ?? words[++at] ?? '';
    at++;
  }
  if (at === 0) return undefined;
  const { cluster, secret } = given;
  if (!cluster) {
    const message = '--cluster requires a server address: ferrisdb --cluster 127.0.0.1:4501 ...';
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  if (secret === '') throw emptyArgument('--secret');
  const { ClusterSession } = await import('./cluster-session.ts');
  return { session: new ClusterSession(cluster, secret), rest: words.slice(at) };
}
